/** Collects what the page may ask about a recording, the most important first, until the room is used up. */
import { MOST_EFFECTS, NEAR } from '../../inspector/steps';
import type { ChapterText } from '../../model/recording';
import type { AnyRecord, EventPage, EventView, LogPage, ObjectHistory, ObjectList, PictureView, RecordChange, SequenceReply, Story } from '../../wire';
import { type Answer, type Detail, type Entry, pathOf } from '../contents';
import { changesOf, thinned } from '../recordings';
import type { Draft } from './draft';

const AT_ONCE = 400;
const BUSY_MS = 100;
const PAGE_ROWS = 500;
const MOST_VERSIONS = 40; // of one story
const OFTEN = /^object\/(leases|events)\//;

export interface Scope {
  branch: string;
  section: number;
  recording: ChapterText;
  /** In bytes. */
  room: number;
  /** Also what does not change, background events and the live pictures. A lesson has too many clusters for that. */
  isThorough: boolean;
  progress(share: number): void;
}

const eventPath = (id: number) => `/event/${id}?near=${NEAR}`;
const objectPath = (path: string, id: string, more = {}) => {
  const [, resource = '', namespace = '', name = ''] = id.split('/');
  return pathOf(path, { resource, namespace, name, ...more });
};

/** The address for *Why?* about a record, and the fields with which the answer changes. */
function subjectOf(record: AnyRecord | null): [string, unknown] | null {
  if (record?.type === 'pod') return [`pod:${record.uid}`, record];
  if (record?.type === 'host') return [`host:${record.name}`, record.up];
  if (record?.type === 'node') return [`host:${record.name}`, [record.ready, record.taints]];
  if (record?.type === 'object' && record.resource === 'services') return [`object:${record.id}`, record.resource_version];
  if (record?.type === 'wait') return [record.address, record];
  return record?.type === 'story' && /^(pod|host):/.test(record.latest.address) ? [record.latest.address, record.steps] : null;
}

class Collector {
  private readonly changes: RecordChange[];
  private readonly fromNs: number;
  private readonly toNs: number;
  private readonly explained = new Set<number>();
  private room: number;
  /** The kind that is being collected, the bytes that it may still take, and its part of the progress. */
  private now = { detail: 'stories' as Detail, room: 0, from: 0, to: 0 };

  constructor(
    private readonly draft: Draft,
    private readonly scope: Scope,
  ) {
    const { snapshot, batches } = scope.recording;
    [this.changes, this.room] = [changesOf(scope.recording), scope.room];
    [this.fromNs, this.toNs] = [snapshot.now_ns, batches.at(-1)?.stretch.to_ns ?? snapshot.now_ns];
  }

  async collect(): Promise<void> {
    const { recording, isThorough } = this.scope;
    const messages = recording.batches.flatMap((batch) => batch.messages);
    this.begin('stories', 0.25, 0.15);
    const told = await this.stories();
    this.begin('flows', 0.2, 0.2);
    await this.flows();
    this.begin('objects', 0.25, 0.4);
    const renewals = await this.objects();
    this.begin('lists', 0.15, 0.45);
    const listed = await this.lists(messages[0]?.event ?? 0);
    this.begin('pictures', 0.1, 0.5);
    await this.pictures();
    this.begin('messages', 1, 0.7);
    // Of a busy run, those between etcd's members are left out first.
    const shown = messages.filter(({ quiet }) => !quiet).sort((a, b) => Number(a.protocol === 'raft') - Number(b.protocol === 'raft'));
    await this.events([...told, ...shown.map(({ event }) => event)]);
    this.begin('events', 1, isThorough ? 0.8 : 1);
    await this.events(listed);
    if (!isThorough) return;
    this.begin('heartbeats', 1, 0.95);
    await this.events(messages.map(({ event }) => event).reverse()); // the run keeps only the latest
    this.begin('heartbeats', 1, 1);
    await this.keep(renewals);
  }

  /** `share`: of all room, at most. `until`: the progress at its end. */
  private begin(detail: Detail, share: number, until: number): void {
    this.now = { detail, room: Math.min(this.room, share * this.scope.room), from: this.now.to, to: until };
    this.scope.progress(this.now.from);
  }

  private async stories(): Promise<number[]> {
    const instants = new Map<string, number[]>();
    const note = (path: string, t: number) => instants.get(path)?.push(t) ?? instants.set(path, [t]);
    const states = new Map<string, string>();
    const subjects = new Map<string, string>(); // those that exist, by record
    for (const { t_ns, id, record } of this.changes) {
      if (record?.type === 'story') note(`/story/flow/${record.flow}?`, t_ns);
      if (record?.type === 'flow' && (record.in_flight === 0 || !instants.has(`/story/flow/${record.flow}?`))) note(`/story/flow/${record.flow}?`, t_ns);
      const [subject, state] = subjectOf(record) ?? [subjects.get(id), null];
      // A fault changes the answer about things whose own records stay the same.
      if (id.startsWith('fault/')) for (const path of new Set(subjects.values())) note(`${pathOf('/story/why', { subject: path })}&`, t_ns);
      if (!subject || states.get(id) === JSON.stringify(state)) continue;
      states.set(id, JSON.stringify(state));
      if (!record) subjects.delete(id);
      else if (record.type !== 'story') subjects.set(id, subject);
      note(`${pathOf('/story/why', { subject })}&`, t_ns);
    }
    const paths = [...instants].flatMap(([path, times]) => thinned([...times, this.toNs], MOST_VERSIONS).map((t) => `${path}at_ns=${t}`));
    const lines = (await this.keep<Story>(paths)).flatMap((story) => story?.lines ?? []).filter(({ event }) => event > 0);
    const told = await this.keep<{ event: number }[]>(lines.map(({ event, after }) => pathOf('/story/messages', { event, after })));
    return told.flatMap((briefs) => briefs ?? []).map(({ event }) => event);
  }

  private async flows(): Promise<void> {
    const steps = new Map(this.changes.flatMap(({ record }) => (record?.type === 'flow' ? [[record.flow, record.steps] as const] : [])));
    // The smallest first, so that one large flow does not take the room of all others.
    let paths = [...steps].sort((a, b) => a[1] - b[1]).flatMap(([flow]) => [`/flow/${flow}`, `/sequence/${flow}?after=0`]);
    while (paths.length > 0) {
      const replies = await this.keep<Partial<SequenceReply>>(paths, 2);
      paths = replies.flatMap((reply) => (reply?.more ? [`/sequence/${reply.flow!.flow}?after=${reply.upto}`] : []));
    }
  }

  /** Returns the paths for Leases and Events, which change all the time. */
  private async objects(): Promise<string[]> {
    const { isThorough } = this.scope;
    const changed = this.changes.filter(({ id }) => /^(object|pod|app|scene)\b/.test(id)).map(({ t_ns }) => t_ns);
    const lists = await this.keep<ObjectList>(thinned([...changed, this.fromNs, this.toNs], isThorough ? 120 : 12).map((t) => `/objects?at_ns=${t}`), 20);
    const wanted = new Set(this.changes.flatMap(({ record }) => {
      if (record?.type === 'scene') return (record.show?.marks ?? []).filter((mark) => mark.startsWith('object:')).map((mark) => mark.slice('object:'.length));
      if (record?.type === 'pod') return [`object/pods/${record.namespace}/${record.name}`];
      return record?.type === 'node' ? [`object/nodes//${record.name}`] : record?.type === 'object' ? [record.id] : [];
    }));
    const rows = lists.flatMap((list) => list?.rows ?? []);
    for (const { id, changed_ns } of rows) if (!OFTEN.test(id) && (isThorough || changed_ns > this.fromNs)) wanted.add(id);
    const ids = [...wanted];
    const histories = await this.keep<ObjectHistory>(ids.map((id) => objectPath('/object/history', id)));
    await this.keep(ids.flatMap((id, at) => {
      const times = (histories[at]?.versions ?? []).filter(({ t_ns }) => t_ns <= this.toNs).map(({ t_ns }) => t_ns);
      const shown = times.filter((t, index) => isThorough || index === 0 || times[index - 1]! > this.fromNs);
      // What controllers report about a version comes after it.
      return [...shown, ...(times[0]! > this.fromNs ? [this.toNs] : [])].map((at_ns) => objectPath('/object', id, { at_ns }));
    }), 100);
    return rows.filter(({ id }) => !wanted.has(id)).map(({ id, changed_ns }) => objectPath('/object', id, { at_ns: changed_ns }));
  }

  /** Returns the events of the list. */
  private async lists(firstEvent: number): Promise<number[]> {
    const events: number[] = [];
    for (let after: number | null = 0; after !== null; ) {
      const [page]: (EventPage | undefined)[] = await this.keep<EventPage>([pathOf('/events', { after, from_ns: this.fromNs, to_ns: this.toNs, limit: PAGE_ROWS })]);
      events.push(...(page?.rows ?? []).map(({ event }) => event));
      after = page && page.newer < page.last ? page.newer : null;
    }
    for (let after: number | null = this.scope.isThorough ? 0 : firstEvent; after !== null; ) {
      const [page]: (LogPage | undefined)[] = await this.keep<LogPage>([pathOf('/logs', { after, limit: PAGE_ROWS })]);
      after = page?.rows.length === PAGE_ROWS && page.rows.at(-1)!.t_ns <= this.toNs ? page.newer : null;
    }
    return events;
  }

  private async pictures(): Promise<void> {
    await this.keep([pathOf('/metrics', { from_ns: this.fromNs, to_ns: this.toNs, points: 600 })]);
    if (!this.scope.isThorough) return;
    const [all = []] = await this.keep<PictureView[]>(['/pictures']);
    await this.keep(all.map(({ name }) => pathOf('/picture', { name })));
  }

  private async events(ids: number[]): Promise<void> {
    const fresh = ids.filter((id) => !this.explained.has(id));
    for (const id of fresh) this.explained.add(id);
    await this.keep(fresh.map(eventPath));
  }

  /** Saves the answers, `size` in a block, as long as they fit. Returns those that were saved and are no refusals, in the order
   * of the different paths. */
  private async keep<T>(all: string[], size = AT_ONCE): Promise<(T | undefined)[]> {
    const { draft, now, scope } = this;
    const paths = [...new Set(all)];
    const bodies: (T | undefined)[] = [];
    let forgotten = 0;
    while (bodies.length < paths.length && now.room > 0) {
      const entries = await this.ask(paths.slice(bodies.length, bodies.length + size));
      const useful = entries.filter(([, path, [status]]) => status === 200 || !path.startsWith('/event/'));
      const bytes = await draft.add(useful, now.room);
      now.room = bytes ? now.room - bytes : 0;
      this.room -= bytes;
      if (!bytes) break;
      forgotten += entries.length - useful.length;
      bodies.push(...entries.map(([, , [status, body]]) => (status === 200 ? (body as T) : undefined)));
      if (paths.length > size) scope.progress(now.from + ((now.to - now.from) * bodies.length) / paths.length);
    }
    draft.count(now.detail, paths.length, paths.length - bodies.length + forgotten);
    return bodies;
  }

  private async ask(paths: string[]): Promise<Entry[]> {
    const answers: Answer[] = [];
    while (answers.length < paths.length) {
      const more = await this.draft.ask<Answer[]>('/answers', this.scope.branch, { paths: paths.slice(answers.length) });
      if (more.length === 0) await new Promise((resolve) => setTimeout(resolve, BUSY_MS));
      answers.push(...more);
    }
    return paths.map((path, at) => {
      const [status, body] = answers[at]!;
      const event = status === 200 && path.startsWith('/event/') ? (body as EventView) : null;
      return [this.scope.section, path, [status, event ? { ...event, effects: event.effects.slice(0, MOST_EFFECTS) } : body]];
    });
  }
}

export const collectDetails = (draft: Draft, scope: Scope): Promise<void> => new Collector(draft, scope).collect();
