/** The map at the instant on the screen: its layout, and what stands where. Its parts read it with `useMap`. */
import { getContext, setContext } from 'svelte';
import { teaching } from '../../actions/teaching.svelte';
import { groupBy } from '../../model/groupBy';
import { titlerOf } from '../../parts/workerTitles';
import type { Rect } from '../../pictures/figure/geometry';
import { player } from '../../player/player.svelte';
import { settings } from '../../settings/settings.svelte';
import { access } from '../../state/access.svelte';
import { store, type Tables } from '../../state/store.svelte';
import type { HostRecord, PodRecord, RecordOf, RecordType } from '../../wire';
import { Played } from './animation/played.svelte';
import { detailsOf, widthOfCard } from './details';
import type { Plan } from './layout/courses';
import { ALL_DETAILS, type Details, heightFor, insideForStep, insideOf } from './layout/inside';
import { layoutOf, type Shape } from './layout/layout';
import { API, CLOUD } from './layout/plane';
import { rect, scaled, within } from './layout/rects';
import { type Form, formsOf, MOST_SEATS, NOBODY, seatingOf, slotRect, slotsOf } from './layout/seats';
import { workersOnly } from './layout/workersOnly';
import { memoryOf } from './memory';
import { rowOf } from './services/row';
import type { Focus } from './subject/focus';
import type * as SubjectParts from './subject/parts';
import { Subjects } from './subjects';
import { detailsOfTask, type Task, taskBox } from './task';
import { machinesOf } from './troubles';
import { applicationsByAge, byAge, initialsOf, isAddon, ownWordsOf, paintAt } from './workers/pods';
import { versionsOf } from './workers/versions';

export interface Seats {
  pods: readonly PodRecord[];
  form: Form;
  slots: readonly string[];
}

/** In the place of a worker's name: all machines that are not drawn as workers. */
export const GUESTS = '*';
const PLANE_TAINT = 'node-role.kubernetes.io/control-plane';
const MOST_ZONES = 8;
const MOST_GHOSTS = 4;
const TALLEST_NOTES_REM = 16.5;

export const all = <T extends RecordType>(type: T, tables: Tables = store): RecordOf<T>[] => [
  ...tables.table(type).values(),
];

/** Records change all the time, but seldom in what is drawn. The result is a new object only when it differs. */
export function steady<T>(make: () => T): () => T {
  const text = $derived(JSON.stringify([make()]));
  const value = $derived((JSON.parse(text) as [T])[0]);
  return () => value;
}

export class ClusterMap {
  width = $state(0);
  height = $state(0);
  isChapter = $state(false);
  task = $state.raw<Task>();
  private readonly marks = steady(() => player.focus?.marks ?? []);
  readonly subjects = $derived(new Subjects(this.marks()));
  /** The code that draws a subject, once it is loaded. */
  parts = $state.raw<typeof SubjectParts>();
  private readonly currentFocus = $derived(this.parts?.currentFocus());
  /** What a story or the selection is about. Lessons have their `subjects` instead. */
  readonly focus: Focus | null = $derived.by(() => (this.shape().hasServices ? (this.currentFocus?.() ?? null) : null));
  readonly played: Played = new Played(
    () => (this.task ? null : this.subjects),
    () => this.focus,
  );
  readonly isLesson = $derived(player.on || this.isChapter || !!this.task);
  /** A lesson builds the picture up. What is left out keeps its place. */
  readonly builds = $derived(this.subjects.marks.includes('part:only'));
  readonly hasWorkers = $derived(
    !this.builds || this.subjects.marks.some((mark) => /^(host|pod):|\/kubelet/.test(mark)),
  );
  /** The steps of a lesson's section are one run. */
  readonly memory = $derived(memoryOf(store.run?.id.split('/')[0] ?? ''));
  readonly machines = $derived(machinesOf(all('host'), all('component'), all('link'), store.table('fault')));

  private readonly podsIn = (tables: Tables) => all('pod', tables).filter((pod) => !isAddon(pod, this.subjects));
  readonly pods = $derived(this.podsIn(store).sort(byAge));
  readonly versions = $derived(versionsOf(this.pods, store.table('app')));
  private readonly changedNs = $derived(this.task?.changedNs);
  private readonly before = $derived(
    this.changedNs === undefined ? this.played.before : store.tablesAt(this.changedNs),
  );
  /** Pods that are gone, but were there when what is shown began. */
  private readonly ghosts = $derived.by(() => {
    const gone = this.podsIn(this.before).filter(({ id, node }) => node && !store.table('pod').has(id));
    return gone.length <= MOST_GHOSTS ? gone : [];
  });
  /** The Pods by their nodes, at the later instants that are known already. */
  private readonly coming = $derived(
    this.played.instants.map((each) => groupBy(this.podsIn(each), ({ node }) => node ?? '')),
  );
  private readonly podsOn = $derived(groupBy([...this.ghosts, ...this.pods], ({ node }) => node ?? ''));

  /** A machine of the control plane stands among the workers if it is open to all Pods, or matters to a lesson or task. */
  private standsAmongWorkers({ name, role }: HostRecord): boolean {
    const node = store.table('node').get(`node/${name}`);
    if (role === 'worker' || !node) return role === 'worker';
    if (!this.isLesson) return !node.taints.some((taint) => taint.startsWith(PLANE_TAINT));
    return [this.podsOn, ...this.coming].some((each) => each.has(name)) || (!!this.task && node.ready !== 'True');
  }

  private readonly shape = steady((): Shape => {
    const { zones } = this.memory;
    const hosts = all('host')
      .filter((host) => this.standsAmongWorkers(host))
      .sort((a, b) => b.role.localeCompare(a.role) || a.order - b.order);
    for (const { name } of hosts)
      zones.set(name, store.table('node').get(`node/${name}`)?.zone ?? zones.get(name) ?? '');
    const names = hosts.map(({ name }) => name);
    const groups = [...groupBy(names, (name) => zones.get(name)!)].map(([name, workers]) => ({ name, workers }));
    return {
      zones:
        groups.length > MOST_ZONES || (this.isLesson && groups.length > 0) ? [{ name: '', workers: names }] : groups,
      hasCloud: all('component').some(({ name }) => name === CLOUD),
      hasServices: !this.isLesson && access.may('why'),
      isLesson: this.isLesson,
    };
  });
  readonly details = steady((): Details => {
    if (!this.isLesson) return ALL_DETAILS;
    if (this.task) return detailsOfTask(this.task, this.pods);
    return detailsOf(this.subjects, store.prepared ? store.stepTables : [store], this.played.ofStep);
  });
  private readonly isStudied = $derived(!!teaching.playing?.alone && !teaching.playing.lesson.scene);
  private readonly fullest = $derived(Math.max(0, ...[...this.podsOn].map(([node, pods]) => (node ? pods.length : 0))));
  private readonly layout = $derived.by(() => {
    const space = {
      width: this.width,
      height: this.height,
      rem: settings.rem,
      leastHeight: this.isStudied ? settings.height - TALLEST_NOTES_REM * settings.rem : Infinity,
      isUpright: settings.upright || (!this.isLesson && settings.height > settings.width),
    };
    return this.task
      ? workersOnly(space, this.shape().zones[0]?.workers ?? [], this.details(), this.fullest)
      : layoutOf(space, { ...this.shape(), workerHeight: heightFor(this.details()) });
  });
  readonly plan: Plan = $derived.by(() => {
    const [{ layout }, [frame = rect(0, 0, 20, 20)]] = [this, this.layout.workers.values()];
    const inside =
      this.isLesson && !this.task
        ? insideForStep(frame, this.details(), layout.em, settings.rem)
        : insideOf(frame, this.details());
    return { ...layout, inside };
  });
  readonly titleOf = $derived(titlerOf(all('host').filter(({ name }) => this.layout.workers.has(name))));

  /** Of the Pods without a node, and of the others. */
  private readonly forms = $derived.by(() => {
    const [{ task }, { card }, fewest] = [this, this.details(), this.isLesson ? 1 : 2];
    const { pods, cardLines } = this.plan.inside;
    const waiting = task ? (this.podsOn.get('') ?? []).map((pod) => widthOfCard(taskBox(pod, task))) : [card];
    return [
      formsOf(
        this.layout.queue,
        Math.max(ALL_DETAILS.card, Math.min(Math.max(...waiting), this.layout.queue.w / waiting.length - 0.2)),
        fewest,
      ),
      // Requests come from below. A lesson has none, and its tools appear there.
      formsOf(pods, card, fewest, cardLines).map((form) => (this.isLesson ? form : { ...form, bottom: pods.h })),
    ];
  });
  private readonly seats = $derived(
    Object.fromEntries(['', GUESTS, ...this.layout.workers.keys()].map((name) => [name, this.seat(name)])),
  );
  private readonly applications = steady(() => {
    const { memory } = this;
    const present = applicationsByAge([...this.pods, ...this.ghosts], all('app'));
    return (memory.applications = slotsOf(memory.applications, present));
  });

  readonly serviceRow = steady(() => rowOf(this.layout, this.memory, this.pods, store));

  readonly ownWords = $derived(ownWordsOf(this.applications()));
  readonly initials = $derived(initialsOf(this.applications()));

  private seat(name: string): Seats {
    const here =
      name === GUESTS ? this.pods.filter(({ node }) => node && !this.layout.workers.has(node)) : this.podsOn.get(name);
    const forms = name === GUESTS ? formsOf(this.layout.guests, ALL_DETAILS.card) : this.forms[Number(name !== '')]!;
    const pods = (here ?? []).slice(0, MOST_SEATS);
    const [before, room] = [
      this.memory.seatings.get(name),
      forms.map(({ capacity }) => capacity).join() + store.prepared,
    ];
    const { card } = this.played;
    const arriving = name && card?.node === name && !pods.some(({ uid }) => uid === card.pod) ? [card.pod] : [];
    const seating = seatingOf(
      before?.room === room ? before : { ...(before ?? NOBODY), form: 0 },
      [...pods.map(({ uid }) => uid), ...arriving],
      forms,
      Math.max(0, ...this.coming.map((each) => each.get(name)?.length ?? 0)),
    );
    this.memory.seatings.set(name, { ...seating, room });
    return { pods, form: forms[seating.form]!, slots: seating.slots };
  }

  /** Of a worker; "": of the Pods without one. */
  seatsOf(name: string): Seats {
    return this.seats[name] ?? { pods: [], form: this.forms[0]![0]!, slots: [] };
  }

  slotOf(pod: string, worker: string): Rect | undefined {
    const [frame, { form, slots }] = [this.layout.workers.get(worker), this.seatsOf(worker)];
    const { pods, scale } = this.plan.inside;
    return frame && slots.includes(pod)
      ? within(frame, scaled(within(pods, slotRect(form, slots.indexOf(pod))), scale))
      : (frame ?? this.layout.guests);
  }

  paintOf(application: string): string {
    return paintAt(this.applications().indexOf(application));
  }

  /** Whether the step of a story is about other roles than this one. */
  isAside(role: string): boolean {
    const isOnTheWay = role === API && this.played.exchanges.length > 0;
    return !!this.focus?.isStory && !this.focus.roles.includes(role) && !isOnTheWay;
  }

  isLeftOut(role: string): boolean {
    return this.builds && !this.subjects.hasRole(role);
  }
}

export const provideMap = (map: ClusterMap): ClusterMap => setContext(ClusterMap, map);
export const useMap = (): ClusterMap => getContext(ClusterMap);
