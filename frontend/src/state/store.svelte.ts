/**
 * The page's store: the recording, fed by the websocket, a playback clock, and the records at the instant on the screen.
 *
 * Each animation frame moves the clock, asks the cursor which records differ at the new instant, and replaces only their
 * tables. Live view, pause, scrubbing and replay use the same code. While a past instant is being fetched, the screen does
 * not change.
 */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import { type Band, bandsOf, type FirstLeader, firstLeaderOf } from '../model/bands';
import { momentAt, walkMoments } from '../model/moments';
import { FRAME_MS, Playback } from '../model/playback';
import { Recording, ShownMessages } from '../model/recording';
import { type ConnectionState, FrameSocket } from '../model/socket';
import { beginOf, endOf, momentsOf, readingTimeMs, storyAt } from '../model/stories';
import type { Screen } from '../model/storyPlayer';
import { Table as Records } from '../model/table';
import { type Cursor, Timeline } from '../model/timeline';
import { api } from './api';
import { currentBranch, PREPARED } from './currentBranch.svelte';
import { CALM_MS } from './frames';
import { type RunChange, runChange } from './runChange';
import { type ShownStory, shownStory } from './shownStory';
import { settings } from '../settings/settings.svelte';
import { localize } from '../text/index.svelte';
import type { AnyRecord, Batch, BranchView, Mark, MomentRecord, Pace, PlayingLesson, PresenterView, RecordOf, RecordType, RunInfo, ServerFrame, RecordSnapshot, StoryRecord } from '../wire';
import { backend } from '../backends/current';

export type Table<T extends RecordType> = ReadonlyMap<string, RecordOf<T>>;
export type Tables = Pick<Store, 'table'>;
/** May return how many milliseconds its next frame can wait; what moves returns 0. */
export type FrameListener = (ns: number, wallMs: number) => number | void;

/** Moves the time of a prepared step on. */
export type PreparedClock = (wallMs: number) => { ns: number; paused: boolean };

const TYPES: RecordType[] = [
  'host',
  'component',
  'link',
  'raft',
  'node',
  'pod',
  'object',
  'app',
  'traffic',
  'needs',
  'availability',
  'downtime',
  'consequence',
  'problem',
  'watches',
  'waiting-writes',
  'decision',
  'binding',
  'placement',
  'preemption',
  'queue',
  'scheduler',
  'flow',
  'hop',
  'moment',
  'story',
  'progress',
  'wait',
  'reconciliation',
  'usage',
  'autoscaler',
  'budget',
  'volume',
  'scene',
  'timer',
  'quorum',
  'safety',
  'timing',
  'interior',
  'chaos',
  'fault',
  'settings',
  'outage',
  'load',
  'exercise',
  'chapter-step',
  'details',
];
const NO_PACE: Pace = { mode: 'cinematic', paused: false, factor: 1, rate: 0, focus: null, waiting_requests: 0, every_message: false, frame_ms: FRAME_MS, most_rate: null };

const DRAWN: RecordType[] = ['host', 'component', 'link', 'node', 'pod', 'app', 'traffic', 'wait', 'quorum'];
const MOST_INSTANTS = 40;
const RETRY_MS = 1500;
const FAST_FORWARD = 100;

export class Store {
  readonly recording = new Recording({ index: () => api.chapters(), chapter: (number) => api.chapter(number) });
  /** The messages of the part of the recording that is on the screen. */
  readonly messages = new ShownMessages(() => this.recording.shown.messages);
  readonly playback = new Playback();
  run = $state.raw<RunInfo | null>(null);
  /** Use this in effects that start afresh for another run, since `run` itself changes with every new digest. */
  readonly runId = $derived(this.run?.id);
  pace = $state.raw<Pace>(NO_PACE);
  connection = $state<ConnectionState>('connecting');
  live = $state(true);
  /** Direction in the past: paused (0), forward (1), backward (-1). */
  direction = $state<-1 | 0 | 1>(0);
  /** A past instant is being fetched. */
  fetching = $state(false);
  branches = $state.raw<readonly BranchView[]>([]);
  /** In a class: what the presenter looks at. */
  presented = $state.raw<PresenterView | null>(null);
  /** The lesson that the server teaches. */
  lesson = $state.raw<PlayingLesson | null>(null);
  /** The prepared step on the screen, as "KEY/STEP"; "": a branch is. */
  prepared = $state('');
  /** The records at the instants of the prepared step, so that a picture can be laid out for all of them. */
  stepTables = $state.raw<readonly Tables[]>([]);
  /** The branches whose processes do not answer now. */
  silent = $state.raw<readonly string[]>([]);
  /** The rules of an exam apply to this person, so the server answers only for the exam's tasks. */
  inExam = $state(false);
  /** The last change of the run on the screen that the user has not asked for. */
  change = $state.raw<RunChange | null>(null);
  /** Instants from here on can be shown. */
  horizonNs = $state(0);
  /** The instant on the screen, updated every frame. */
  ns = $state(0);
  /** The same in whole seconds, for durations that need no update in every frame. */
  second = $state(0);
  /** The latest known instant, updated a few times a second. */
  endNs = $state(0);
  marks = $state.raw<readonly Mark[]>([]);
  bands = $state.raw<readonly Band[]>([]);
  /** Virtual seconds per second of real time, measured on this screen a few times a second. */
  rate = $state(0);
  /** The moment that is being played. */
  moment = $state.raw<MomentRecord | null>(null);
  /** The step of a story at the instant on the screen. */
  story = $state.raw<ShownStory | null>(null);
  /** The run's stories up to the present, oldest first. */
  stories = $state.raw<readonly StoryRecord[]>([]);
  /** The live view plays a story that has already happened. */
  isBehind = $state(false);
  /** While a story is played or held, the records at its last known step, so that a picture can be laid out for them. */
  endTables = $state.raw<readonly Tables[]>([]);
  /** The page shows the narrating line, and no lesson or exercise. */
  tellsStories = $state(false);
  /** How many pictures on the screen can play moments. */
  private momentPlayers = $state(0);
  private readonly playsMoments = $derived(this.momentPlayers > 0);
  private showsNoMessages = false;
  readonly isCinematic = $derived(!this.prepared && this.pace.mode === 'cinematic' && !this.pace.every_message);
  private readonly animates = $derived(this.playsMoments && this.isCinematic);
  /** No story is being played or held. */
  readonly isAtRest = $derived(this.live && !this.isBehind && this.story?.isEnding !== false);
  private readonly tables = new SvelteMap<RecordType, Records<AnyRecord>>(TYPES.map((type) => [type, new Records()]));
  private present: Pace = NO_PACE;
  private cursor: Cursor = this.recording.live.cursor();
  private seq: number | null = null;
  /** The connection was lost, and no live run has sent anything since. */
  private lost = false;
  /** A new connection tells of a lesson before anything else; otherwise there is none. */
  private awaitsLesson = false;
  /** What the server has said about locks: nothing on this connection, that they change with the next snapshot, or that they have. */
  private locks: 'none' | 'changing' | 'changed' = 'none';
  private socket: FrameSocket | null = null;
  private firstLeader: FirstLeader | null = null;
  private stale = true;
  private marksSeen = -1;
  private storiesSeen = -1;
  private onArrival: () => void = () => undefined;
  private slowTick = 0;
  private measured = 0;
  private retryMs = 0;
  private endTablesNs: number | null = null;
  private clock: PreparedClock | null = null;
  private readonly listeners = new Set<FrameListener>();
  private readonly resets = new Set<() => void>();

  constructor() {
    this.playback.walk = (ns, wallMs) => this.walk(ns, wallMs);
    this.playback.isStoryOver = () => !this.story || this.story.index === this.story.whole.steps.length - 1;
  }

  /** The part of the recording that contains the instant on the screen. */
  get timeline(): Timeline {
    return this.recording.shown;
  }

  /** The branch on the screen. */
  get branch(): BranchView | undefined {
    return this.branches.find((branch) => branch.id === this.run?.branch);
  }

  /** The run on the screen is being repeated after a crash: nobody can act in it. */
  get restoring(): boolean {
    return this.branch?.state === 'making';
  }

  table<T extends RecordType>(type: T): Table<T> {
    return this.tables.get(type) as unknown as Table<T>;
  }

  /** The records at an instant of the part on the screen. */
  tablesAt(ns: number): Tables {
    return tablesAt(this.timeline, ns);
  }

  /** Calls back in each frame, after the tables have been updated. */
  onFrame(listener: FrameListener): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Calls back when all messages must be redrawn: another run, or a jump in time. */
  onReset(listener: () => void): () => void {
    this.resets.add(listener);
    return () => this.resets.delete(listener);
  }

  connect(): void {
    this.socket = new FrameSocket({
      hello: () => {
        this.silent = []; // the server says it again
        const branch = currentBranch.id;
        this.awaitsLesson = !backend.runsHere(branch);
        const seq = this.locks === 'none' ? this.seq : null; // locks may have opened meanwhile
        this.locks = 'none';
        return { type: 'hello', run: this.run?.id ?? null, seq, branch, is_away: branch === PREPARED, packs: !backend.runsHere(branch) && typeof DecompressionStream !== 'undefined' };
      },
      frame: (frame) => this.take(frame),
      state: (state) => {
        if (this.connection !== state) this.connection = state;
        if (state === 'lost') this.lost = true;
      },
    }, () => backend.socket('/ws', currentBranch.id));
    this.socket.open();
    document.addEventListener('visibilitychange', this.tellSeen);
    this.tellSeen();
  }

  private readonly tellSeen = (): void => this.socket?.show({ seen: !document.hidden, animates: this.playsMoments || this.showsNoMessages });

  /** For a picture that plays moments. Returns a function to call when it does so no more. */
  playMoments(): () => void {
    const add = (players: number) => {
      this.momentPlayers += players;
      this.tellSeen();
    };
    add(1);
    return () => add(-1);
  }

  /** A view in which no message travels needs no slow motion either. */
  setShowsNoMessages(is: boolean): void {
    if (is === this.showsNoMessages) return;
    this.showsNoMessages = is;
    untrack(this.tellSeen);
  }

  /** Plays a story behind the live run, from its beginning or from an instant. At other paces, it is played as the past. */
  playStory(story: StoryRecord, ns = beginOf(story) + 1): void {
    if (this.isCinematic && backend.isLive) {
      this.playback.backToLive();
      this.playback.player.play(story, ns);
    } else {
      const last = story.steps.at(-1)!;
      const endNs = endOf(last) ?? last.time_ns;
      this.holdAt(story, ns);
      if (story.id !== this.stories.at(-1)?.id && ns < endNs) this.playback.player.replayEndNs = endNs;
      this.playback.play(1);
    }
    this.followPlayback();
    this.jumped();
  }

  /** Shows an instant of a story, even if a newer one had begun by then. */
  holdAt(story: StoryRecord, ns: number): void {
    this.playback.scrubTo(Math.max(ns, this.horizonNs));
    this.playback.player.enter(story, this.playback.displayNs);
    this.retryMs = 0;
    this.followPlayback();
    this.jumped();
    this.frame(0);
  }

  /** Plays up to the end of a step, which need not be recorded yet, and holds there. */
  playStep(story: StoryRecord, goal: number, onArrival: () => void): void {
    if (this.playback.player.goal === null) this.holdAt(story, this.playback.displayNs);
    [this.playback.player.goal, this.onArrival] = [goal, onArrival];
    this.playPast(1);
  }

  disconnect(): void {
    document.removeEventListener('visibilitychange', this.tellSeen);
    this.socket?.close();
  }

  take(frame: ServerFrame): void {
    if (frame.type === 'lesson' || (this.awaitsLesson && (frame.type === 'snapshot' || frame.type === 'batch'))) {
      [this.lesson, this.awaitsLesson] = [frame.type === 'lesson' ? frame.playing : null, false];
    }
    if (frame.type === 'snapshot' && this.locks === 'none') this.inExam = false;
    if (frame.type === 'presenter') this.presented = frame;
    else if (frame.type === 'locks') this.lock(frame.is_exam);
    else if (frame.type === 'silent') this.silent = frame.branches;
    else if (frame.type === 'branches') this.follow(frame.branches, false);
    else if (frame.type === 'snapshot') this.begin(frame);
    else if (frame.type === 'batch') this.goOn(frame);
  }

  private lock(isExam: boolean): void {
    [this.inExam, this.locks] = [isExam, 'changing'];
    if (isExam) [this.lesson, this.presented] = [null, null];
  }

  /** For a new role: the server knows a connection by the cookie with which it began. */
  reconnect(): void {
    this.socket?.restart();
  }

  /** Shows another branch. */
  goTo(branch: string): void {
    if (branch === currentBranch.id) return;
    currentBranch.go(branch);
    this.seq = null;
    this.socket?.restart();
  }

  /** Shows a recording instead of a branch, from an instant on. The websocket then tells only of the lesson and the branches. */
  showPrepared(name: string, snapshot: RecordSnapshot, batches: readonly Batch[], fromNs: number): void {
    const timeline = new Timeline(Infinity);
    timeline.load(snapshot, false);
    for (const batch of batches) timeline.extend(batch);
    this.goTo(PREPARED);
    this.recording.begin(snapshot.now_ns, timeline);
    [this.prepared, this.horizonNs, this.change, this.lost] = [name, fromNs, null, false];
    this.stepTables = instantsOf(batches, fromNs).map((ns) => tablesAt(timeline, ns));
    [this.run, this.present, this.cursor] = [{ ...snapshot.run, id: name, branch: PREPARED }, snapshot.pace, timeline.cursor()];
    [this.firstLeader, this.marksSeen, this.storiesSeen] = [firstLeaderOf(snapshot.records, snapshot.marks, snapshot.now_ns), NaN, NaN];
  }

  /** The prepared step goes on at another instant, at once. */
  jumpWith(clock: PreparedClock): void {
    this.clock = clock;
    this.playback.reset(clock(0).ns);
    this.jumped();
    this.frame(0);
  }

  scrubTo(ns: number): void {
    const wanted = Math.min(Math.max(ns, this.horizonNs), this.prepared ? this.playback.presentNs : this.recording.live.endNs);
    this.playback.scrubTo(wanted);
    this.retryMs = 0;
    this.followPlayback();
    this.jumped();
    // Fetches at once instead of with the next frame.
    if (!this.recording.find(wanted)) this.fetch(wanted, false);
  }

  /** Preloads an instant that will probably be needed soon. */
  preload(ns: number): void {
    if (!this.fetching && ns >= this.horizonNs && ns < this.recording.live.endNs) void this.recording.fetch(ns);
  }

  /** Plays the recording from the instant on the screen. */
  playPast(direction: -1 | 1, untilNs?: number): void {
    if (direction < 0) this.playback.player.stop();
    this.playback.play(direction, untilNs);
    this.followPlayback();
  }

  /** Pauses in the past. */
  stopPlayback(): void {
    [this.playback.direction, this.playback.player.goal] = [0, null];
    this.followPlayback();
  }

  backToLive(): void {
    this.playback.backToLive();
    this.followPlayback();
    this.jumped();
  }

  /** One animation frame. Returns how many milliseconds the next one can wait. */
  frame(wallMs: number): number {
    const before = this.playback.presentNs;
    if (this.clock) this.standAt(this.clock(wallMs));
    this.playback.paused = this.pace.paused;
    this.playback.advance(wallMs);
    const ns = this.playStories(wallMs);
    if (wallMs > 0) this.measure((this.playback.presentNs - before) / 1e6 / wallMs);
    this.retryMs -= wallMs;
    this.followPlayback();
    this.show(ns);
    this.showStory(ns);
    this.moment = this.prepared || (this.animates && (this.isBehind || !this.live)) ? momentAt(this.playedMoments(), ns) : null;
    const playsMoment = this.ns !== ns && this.moment !== null;
    if (this.ns !== ns) this.ns = ns;
    const second = Math.floor(ns / 1e9);
    if (this.second !== second) this.second = second;
    this.slowTick -= wallMs;
    if (this.slowTick <= 0) {
      this.slowTick = 100;
      if (this.rate !== this.measured) this.rate = this.measured;
      this.readMarks();
    }
    let waitMs = playsMoment ? 0 : CALM_MS;
    for (const listener of this.listeners) waitMs = Math.min(waitMs, listener(ns, wallMs) ?? CALM_MS);
    return waitMs;
  }

  /** The instant to show, after the time that the steps of a story take. */
  private playStories(wallMs: number): number {
    const { player, presentNs, live } = this.playback;
    const { stories } = this.recording.live;
    const latest = storyAt(stories.values(), presentNs);
    if (live && this.isCinematic && this.tellsStories) player.advance(stories, latest, presentNs, wallMs * this.pace.factor, this.screen());
    else player.pass(latest, presentNs);
    if (live && player.ns === null && !(this.isCinematic && this.tellsStories)) player.stop();
    this.isBehind = player.ns !== null;
    const held = live ? undefined : this.storyOnScreen(this.playback.displayNs);
    if (held && player.hasArrived(held, this.playback.displayNs)) {
      const wasStep = player.goal !== null;
      [player.goal, player.replayEndNs, this.playback.direction] = [null, null, 0];
      if (wasStep) this.onArrival();
    }
    return this.playback.displayNs;
  }

  private screen(): Screen {
    return {
      moments: this.animates ? this.timeline.moments : [],
      recorded: (ns, wallMs) => this.walkRecording(ns, wallMs),
      readingMs: ({ sentence }) => readingTimeMs(localize(sentence), settings.language),
    };
  }

  /** The latest version of the story that is played, or else of the one at an instant. A chapter of an earlier release has none. */
  private storyOnScreen(ns: number): StoryRecord | undefined {
    const { live, shown } = this.recording;
    const { story, goal, replayEndNs } = this.playback.player;
    const isChosen = this.playback.live || this.playback.direction === 0 || goal !== null || replayEndNs !== null;
    const found = (isChosen ? (live.stories.get(story) ?? shown.stories.get(story)) : undefined) ?? storyAt(shown.stories.values(), ns);
    return found && (live.stories.get(found.id) ?? found);
  }

  private showStory(ns: number): void {
    const { live } = this.recording;
    const whole = this.prepared ? undefined : this.storyOnScreen(ns);
    this.story = whole ? shownStory(whole, this.timeline, ns, this.story) : null;
    if (this.storiesSeen !== live.storyChanges) [this.storiesSeen, this.stories] = [live.storyChanges, [...live.stories.values()].sort((a, b) => beginOf(a) - beginOf(b))];
    const last = this.playback.player.story && (this.isBehind || !this.live) ? whole?.steps.at(-1) : undefined;
    const endNs = last && last.time_ns > live.horizonNs ? last.time_ns : null;
    if (endNs !== this.endTablesNs) [this.endTablesNs, this.endTables] = [endNs, endNs === null ? [] : [tablesAt(live, endNs)]];
  }

  /** Outside of lessons and stories, only the moments of an earlier release are played, which have sentences. */
  private playedMoments(): readonly MomentRecord[] {
    const { moments } = this.timeline;
    if (this.story) return momentsOf(this.story.whole, moments);
    return this.prepared || moments.some(({ sentence }) => sentence) ? moments : [];
  }

  private standAt({ ns, paused }: ReturnType<PreparedClock>): void {
    const focus = this.recording.live.focusAt(ns);
    this.playback.standAt(ns);
    if (focus !== this.present.focus || paused !== this.present.paused) this.present = { ...this.present, focus, paused };
  }

  private begin(snapshot: RecordSnapshot): void {
    if (this.prepared) this.recording.begin(0, new Timeline());
    [this.prepared, this.clock, this.stepTables] = ['', null, []];
    const change = runChange({ run: this.run, wanted: currentBranch.id, lost: this.lost }, snapshot);
    if (change && !(this.inExam && change.kind === 'closed')) this.change = change; // an exam only hides a branch
    const { live } = this.recording;
    const known = this.run?.id === snapshot.run.id;
    const pastNs = known && !this.playback.live ? this.playback.displayNs : Infinity;
    // After a crash of the server, a run may continue a little earlier.
    // With other locks, the past has other records too.
    const same = known && snapshot.now_ns >= live.endNs && this.locks !== 'changing';
    if (this.locks === 'changing') this.locks = 'changed';
    const hasEarlierMarks = (snapshot.marks[0]?.t_ns ?? Infinity) < (live.marks[0]?.t_ns ?? Infinity);
    live.load(snapshot, same);
    if (!same) this.recording.begin(snapshot.run.horizon_ns);
    if (!same) this.horizonNs = snapshot.run.horizon_ns;
    this.run = snapshot.run;
    currentBranch.go(snapshot.run.branch);
    this.follow(snapshot.branches);
    this.present = this.pace = snapshot.pace;
    this.playback.expectEvery(snapshot.pace.frame_ms ?? FRAME_MS); // recordings of earlier releases have none
    this.seq = snapshot.seq;
    if (!same || this.playback.live) {
      this.playback.reset(snapshot.now_ns);
      this.followPlayback();
    }
    if (!same || hasEarlierMarks) this.firstLeader = firstLeaderOf(snapshot.records, snapshot.marks, snapshot.now_ns);
    if (!same) this.cursor = this.recording.live.cursor();
    this.marksSeen = this.storiesSeen = NaN;
    this.jumped();
    if (!same && pastNs < snapshot.now_ns) this.scrubTo(pastNs);
  }

  private goOn(batch: Batch): void {
    if (this.seq === null || batch.seq <= this.seq) return;
    if (batch.seq !== this.seq + 1) {
      this.socket?.restart();
      return;
    }
    this.seq = batch.seq;
    this.recording.live.extend(batch);
    this.playback.push(batch.stretch);
    if (batch.pace) this.present = batch.pace;
    if (batch.pace) this.playback.expectEvery(batch.pace.frame_ms ?? FRAME_MS, globalThis.navigator?.userActivation?.isActive);
    if (batch.pace && this.live && !this.isBehind) this.pace = batch.pace;
    if (batch.branches) this.follow(batch.branches);
    if (batch.digest && this.run) this.run = { ...this.run, digest: batch.digest };
  }

  /** Takes the list of the server's branches or of those in this browser, and notices when the run on the screen continues. */
  follow(branches: readonly BranchView[], inBrowser = branches.some(({ id }) => backend.runsHere(id))): void {
    const before = this.branch;
    const others = this.branches.filter(({ id }) => backend.runsHere(id) !== inBrowser);
    this.branches = inBrowser ? [...others, ...branches] : [...branches, ...others];
    const { branch } = this;
    if (branch?.state !== 'ready') return;
    if (before?.state === 'making' && before.id === branch.id) this.change = { kind: 'continued', restarted: this.lost };
    this.lost = false;
  }

  /** Uses the clock's state from a response, which arrives before the batch with the same state. */
  setPace(pace: Pace): void {
    this.present = pace;
    this.pace = this.live ? pace : { ...pace, focus: this.pace.focus };
  }

  private jumped(): void {
    this.stale = true;
    for (const listener of this.resets) listener();
  }

  private followPlayback(): void {
    const { live, direction } = this.playback;
    if (this.live !== live) {
      this.live = live;
      this.jumped();
    }
    if (this.direction !== direction) this.direction = direction;
  }

  /** In the past, the flow in focus is the one of that time. */
  private lookAtFocus(ns: number): void {
    if (this.live && !this.isBehind) {
      if (this.pace !== this.present) this.pace = this.present;
      return;
    }
    const focus = this.timeline.focusAt(ns);
    if (this.pace.focus !== focus || this.pace.paused !== this.present.paused || this.pace.mode !== this.present.mode || this.pace.factor !== this.present.factor) {
      this.pace = { ...this.present, focus };
    }
  }

  /** The instant of the past that is `wallMs` later, or earlier if that is negative. */
  private walk(ns: number, wallMs: number): number {
    const { player } = this.playback;
    const { timeline } = this;
    if (wallMs > 0 && this.recording.find(ns)?.timeline !== timeline) return ns; // its chapter is not on the screen yet
    const tells = wallMs > 0 && (player.goal !== null || (this.isCinematic && this.tellsStories));
    const story = tells ? this.storyOnScreen(ns) : undefined;
    const moments = this.animates && wallMs > 0 && !story ? this.playedMoments().filter(({ pod, flow, from_ns }) => pod || flow === timeline.focusAt(from_ns)) : [];
    const next = story
      ? player.walk(story, ns, wallMs * (this.isCinematic ? this.pace.factor : 1), this.screen())
      : walkMoments(moments, ns, wallMs, (at, ms) => this.walkRecording(at, ms));
    // The next story is entered at its very beginning, so that its first sentence gets its time.
    const begins = tells && player.goal === null ? [...timeline.stories.values()].map((each) => beginOf(each) + 1) : [];
    return Math.min(next, player.replayEndNs ?? Infinity, ...begins.filter((each) => each > ns));
  }

  private walkRecording(ns: number, wallMs: number): number {
    const backward = wallMs < 0;
    const segment = this.recording.find(ns, backward);
    if (!segment) return ns; // not loaded yet
    const { mode, factor } = this.pace;
    const rate = mode === 'fastest' ? FAST_FORWARD : factor;
    const next = mode === 'cinematic' ? segment.timeline.paces.walk(ns, wallMs) : ns + wallMs * 1e6 * rate;
    if (backward) return Math.max(next === ns ? segment.fromNs : next, segment.fromNs, this.horizonNs);
    return Math.max(ns, Math.min(next === ns && wallMs > 0 ? segment.toNs : next, segment.toNs));
  }

  private fetch(ns: number, backward: boolean): void {
    if (this.fetching || this.retryMs > 0) return;
    this.fetching = true;
    void this.recording.fetch(ns, backward).then((well) => {
      this.fetching = false;
      this.horizonNs = this.recording.horizonNs;
      if (!well) this.retryMs = RETRY_MS;
    });
  }

  private show(ns: number): void {
    const segment = this.recording.find(ns, this.direction < 0);
    if (!segment) {
      this.fetch(ns, this.direction < 0);
      return;
    }
    if (segment.timeline !== this.recording.shown) {
      this.recording.shown = segment.timeline;
      this.cursor = segment.timeline.cursor();
      this.jumped();
    }
    this.lookAtFocus(ns);
    const changed = this.cursor.moveTo(ns);
    if (this.stale || changed === null) {
      this.stale = false;
      for (const [type, records] of byType(this.timeline.all(ns))) this.tables.set(type, new Records(records));
      return;
    }
    if (changed.size === 0) return;
    const changes = new Map<RecordType, [string, AnyRecord | null][]>();
    const change = (type: RecordType, id: string, record: AnyRecord | null) => {
      const list = changes.get(type);
      if (list) list.push([id, record]);
      else changes.set(type, [[id, record]]);
    };
    for (const id of changed) {
      const record = this.timeline.at(id, ns);
      if (record) change(record.type, id, record);
      else for (const type of TYPES) if (this.tables.get(type)!.has(id)) change(type, id, null);
    }
    // A page that is older than its server ignores unknown record types.
    for (const [type, list] of changes) {
      const table = this.tables.get(type);
      if (table) this.tables.set(type, table.with(list));
    }
  }

  private readMarks(): void {
    const { live } = this.recording;
    const endNs = this.prepared ? this.playback.presentNs : live.endNs;
    const marks = this.prepared ? live.marks.filter(({ t_ns }) => t_ns <= endNs) : live.marks;
    const last = marks.at(-1)?.id ?? -1;
    const seen = marks.length * 1e6 + last;
    if (seen !== this.marksSeen) {
      this.marksSeen = seen;
      this.marks = [...marks];
    }
    const present = this.playback.presentNs;
    if (this.endNs !== present) {
      this.endNs = present;
      this.bands = bandsOf(marks, endNs, this.firstLeader);
    }
  }

  private measure(rate: number): void {
    this.measured = this.pace.paused && !rate ? 0 : this.measured + (rate - this.measured) * 0.12;
  }
}

function byType(records: ReadonlyMap<string, AnyRecord>): Map<RecordType, Map<string, AnyRecord>> {
  const found = new Map<RecordType, Map<string, AnyRecord>>(TYPES.map((type) => [type, new Map()]));
  for (const [id, record] of records) found.get(record.type)?.set(id, record);
  return found;
}

/** The beginning of a step, some instants at which what pictures draw changes, and its end. */
function instantsOf(batches: readonly Batch[], fromNs: number): number[] {
  const changes = batches.flatMap((batch) => batch.changes).filter(({ t_ns, id, record }) => t_ns >= fromNs && (record ? DRAWN.includes(record.type) : !id.startsWith('hop/')));
  const all = [...new Set(changes.map(({ t_ns }) => t_ns))].sort((a, b) => a - b);
  return [fromNs, ...all.filter((_, at) => at % Math.ceil(all.length / MOST_INSTANTS) === 0), Infinity];
}

function tablesAt(timeline: Timeline, ns: number): Tables {
  let found: ReturnType<typeof byType> | undefined;
  return { table: <T extends RecordType>(type: T) => (found ??= byType(timeline.all(ns))).get(type) as unknown as Table<T> };
}

export const store = new Store();

/** The table of a type, sorted by id: for lists. */
export function sorted<T extends RecordType>(type: T): RecordOf<T>[] {
  return [...store.table(type).values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}
