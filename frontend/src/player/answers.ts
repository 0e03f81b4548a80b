/** Answers the page's questions from what was collected with a recording (`orrery.runner.api.details`). */
import { searchable } from '../text/search';
import type { DisplayText, EventPage, EventRow, LogPage, LogRow, ObjectList, ObjectReply, SequenceReply, Story } from '../wire';

export type Answer = [status: number, body: unknown];
/** `path`: below /api; a saved file's own parts are below /contents. */
export type Entry = [path: string, ...answer: Answer];

const LEVELS = ['debug', 'info', 'warning', 'error', 'fatal'];
/** Their queries are answered from all rows, or with all there is. */
const WHOLE = ['/events', '/logs', '/metrics', '/pictures'];

type Version = { atNs: number; answer: Answer };

export const pathOf = (path: string, query: Record<string, string | number>): string => `${path}?${new URLSearchParams(query as Record<string, string>)}`;
const instantOf = (address: string) => Number(/[?&]at_ns=([^&]+)/.exec(address)?.[1] ?? NaN);

/** The same for all requests that differ only in their instant. */
function keyOf(address: string): string {
  const [path = '', text] = address.split('?');
  const kept = [...new URLSearchParams(text)].filter(([name, value]) => value !== '' && !['at_ns', 'near', 'branch'].includes(name));
  return WHOLE.includes(path) ? path : JSON.stringify([path, ...kept.sort()]);
}

const contains = (wanted: string | null, ...texts: DisplayText[]) => !wanted || searchable(...texts).includes(searchable(wanted));

/** A page of rows, as the server's lists have it. */
function paged<Row extends EventRow | LogRow>(rows: Row[], query: URLSearchParams): { rows: Row[]; older: number | null; newer: number } {
  const number = (name: string) => Number(query.get(name) ?? Infinity);
  const limit = Number(query.get('limit') ?? 200);
  if (query.has('after')) {
    const later = rows.filter(({ event }) => event > number('after')).slice(0, limit);
    return { rows: later, older: number('after') + 1, newer: later.at(-1)?.event ?? number('after') };
  }
  const earlier = rows.filter(({ event, t_ns }) => event < number('before') && t_ns <= number('at_ns'));
  return { rows: earlier.slice(-limit), older: earlier.length > limit ? earlier.at(-limit)!.event : null, newer: earlier.at(-1)?.event ?? 0 };
}

function isWantedEvent(row: EventRow, query: URLSearchParams): boolean {
  const isAmong = (name: string, value: unknown) => !query.has(name) || query.getAll(name).includes(String(value));
  const component = query.get('component');
  return (
    isAmong('protocol', row.protocol) && isAmong('type', row.type) && [0, row.flow].includes(Number(query.get('flow'))) &&
    row.t_ns >= Number(query.get('from_ns')) && row.t_ns <= Number(query.get('to_ns') ?? Infinity) &&
    (!component || [row.source, row.target].some((end) => `${end}/`.startsWith(`${component}/`))) &&
    contains(query.get('object')?.split('/').at(-1) ?? null, row.title) && contains(query.get('text'), row.title, row.type, row.source, row.target)
  );
}

function isWantedLine(row: LogRow, query: URLSearchParams): boolean {
  const fits = row.kind === 'line' ? LEVELS.indexOf(row.level) >= LEVELS.indexOf(query.get('level') ?? '') : query.get('states') !== 'false';
  return fits && `${query.get('component') ?? row.source}/`.startsWith(`${row.source}/`) && contains(query.get('text'), row.source, row.text);
}

export class Answers {
  private readonly versions = new Map<string, Version[]>();

  constructor(entries: readonly Entry[]) {
    for (const [path, ...answer] of entries) {
      const [key, version] = [keyOf(path), { atNs: instantOf(path) || 0, answer }];
      if (!this.versions.get(key)?.push(version)) this.versions.set(key, [version]);
    }
    for (const versions of this.versions.values()) versions.sort((a, b) => a.atNs - b.atNs);
  }

  /** A part that belongs to no instant. */
  part<T>(path: string): T | undefined {
    return this.all(path).at(-1)?.answer[1] as T | undefined;
  }

  /** Undefined: it was not collected. `endNs`: what comes later has not happened yet. */
  answer(address: string, endNs: number): Answer | undefined {
    const [path = '', text] = address.split('?');
    const query = new URLSearchParams(text);
    const atNs = Number.isNaN(instantOf(address)) ? endNs : instantOf(address);
    if (path === '/events' || path === '/logs') return this.list(path, query, endNs);
    if (path === '/object') return this.object(query, atNs);
    if (path === '/story/why' || path.startsWith('/story/flow/')) return this.story(address, query.get('subject') ?? '', atNs);
    const found = this.at(address, atNs);
    const sequence = !found && path.startsWith('/sequence/') && this.part<SequenceReply>(`${path}?after=0`);
    return sequence ? [200, { ...sequence, steps: [], more: false, upto: Number(query.get('after')) }] : found;
  }

  private all(address: string): Version[] {
    return this.versions.get(keyOf(address)) ?? [];
  }

  private at(address: string, atNs: number): Answer | undefined {
    const versions = this.all(address);
    return (versions.findLast((version) => version.atNs <= atNs) ?? versions[0])?.answer;
  }

  private row(id: string, atNs: number) {
    return (this.at('/objects', atNs)?.[1] as ObjectList | undefined)?.rows.find((row) => row.id === id);
  }

  private story(address: string, subject: string, atNs: number): Answer | undefined {
    const row = subject.startsWith('object:') ? this.row(subject.slice('object:'.length), atNs) : undefined;
    const other = row?.kind === 'Pod' ? `pod:${row.uid}` : row?.kind === 'Node' ? `host:${row.name}` : '';
    const found = this.at(other ? pathOf('/story/why', { subject: other }) : address, atNs);
    if (found?.[0] !== 200) return found;
    const story = found[1] as Story;
    return [200, { ...story, lines: story.lines.map((line) => (line.running ? { ...line, end_ns: Math.max(line.start_ns, atNs) } : line)) }];
  }

  private object(query: URLSearchParams, atNs: number): Answer | undefined {
    const [resource = '', namespace = '', name = ''] = ['resource', 'namespace', 'name'].map((each) => query.get(each) ?? '');
    const address = pathOf('/object', { resource, namespace, name });
    const revisionOf = (answer?: Answer) => (answer?.[1] as Partial<ObjectReply> | undefined)?.revision ?? Infinity;
    if (query.has('revision')) return this.all(address).find(({ answer }) => revisionOf(answer) === Number(query.get('revision')))?.answer;
    const found = this.all(address).findLast((version) => version.atNs <= atNs)?.answer;
    // An older version must not stand in for one that was left out.
    return revisionOf(found) < (this.row(`object/${resource}/${namespace}/${name}`, atNs)?.revision ?? 0) ? undefined : found;
  }

  private list(path: '/events' | '/logs', query: URLSearchParams, endNs: number): Answer | undefined {
    const pages = this.all(path).filter(({ answer }) => answer[0] === 200).map(({ answer }) => answer[1] as EventPage | LogPage);
    if (pages.length === 0) return undefined;
    const all = [...new Map(pages.flatMap((page): (EventRow | LogRow)[] => page.rows).map((row) => [row.event, row])).values()].filter(({ t_ns }) => t_ns <= endNs);
    const rows = all.filter((row) => ('kind' in row ? isWantedLine(row, query) : isWantedEvent(row, query)));
    return [200, { ...pages[0], ...paged(rows, query), last: rows.at(-1)?.event ?? 0, quiet_from_ns: endNs }];
  }
}
