/** Plays a story at a pace that people can read. The run does not wait for that, so the screen falls behind it. */
import type { MomentRecord, StepView, StoryRecord } from '../wire';
import { momentAt, type Walk, walkMoments } from './moments';
import { beginOf, endOf, momentsOf, stepAt } from './stories';

/** Once a sentence has been read, the wait for the next step passes twice as fast after this time. */
const DOUBLES_MS = 600;
/** A step may end so much later than the recording, because its moments take virtual time. */
const BEYOND_NS = 1e6;

/** What the player needs to know about the screen. */
export interface Screen {
  /** Empty if the picture plays none. */
  moments: readonly MomentRecord[];
  /** The instant that is so many milliseconds later at the recorded pace. */
  recorded: Walk;
  readingMs: (step: StepView) => number;
}

export class StoryPlayer {
  /** The instant on the screen while it is behind the live run; null: it is not. */
  ns: number | null = null;
  /** The id of the story that is being played, held or replayed; empty if the screen shows whichever is the latest. */
  story = '';
  /** The index of the step at whose end the screen will hold. Meanwhile, no sentence waits to be read. */
  goal: number | null = null;
  /** The ending of an older story that is replayed in the past. The screen holds there, and no newer story takes over before. */
  replayEndNs: number | null = null;
  /** In a class: the presenter's step, which replaces the reading time. */
  lead: { story: string; index: number } | null = null;
  private index = 0;
  private readMs = 0;
  private overMs = 0;
  /** The newest story that was begun; undefined until the first frame. */
  private newest: string | undefined;
  private shownNs = 0;

  /** Goes on with a story from an instant. A step that is entered in the middle counts as read. */
  enter(story: StoryRecord, ns: number): void {
    const index = stepAt(story, ns);
    const isAtStart = ns <= story.steps[index]!.from_ns + 1;
    [this.story, this.index, this.readMs, this.overMs, this.shownNs] = [
      story.id,
      index,
      isAtStart ? 0 : Infinity,
      0,
      ns,
    ];
  }

  /** Plays a story behind the live run. */
  play(story: StoryRecord, ns = beginOf(story) + 1): void {
    this.enter(story, ns);
    [this.ns, this.goal] = [ns, null];
  }

  /** Shows the present, and waits for no further sentence of the story. */
  stop(): void {
    [this.ns, this.story, this.goal, this.replayEndNs] = [null, '', null, null];
  }

  /** For another run. Its story is played only from here on. */
  reset(): void {
    this.stop();
    this.newest = undefined;
  }

  /** Notes the latest story while none is played, so that it is not begun later. */
  pass(latest: StoryRecord | undefined, ns: number): void {
    [this.newest, this.shownNs, this.ns] = [latest?.id ?? '', ns, null];
  }

  /** One frame of the live view. A newer story than the one that is being played takes over. */
  advance(
    stories: ReadonlyMap<string, StoryRecord>,
    latest: StoryRecord | undefined,
    liveNs: number,
    wallMs: number,
    screen: Screen,
  ): void {
    if (latest && this.newest === undefined) this.enter(latest, liveNs);
    else if (latest && latest.id !== this.newest) {
      this.play(latest);
      // Without moments, slow motion may have shown the beginning already.
      const limit = (latest.steps[1]?.from_ns ?? Infinity) - 1;
      if (screen.moments.length === 0) this.ns = Math.max(this.ns!, Math.min(this.shownNs, limit));
    }
    this.newest = latest?.id ?? '';
    const story = stories.get(this.story);
    if (!story) return this.pass(latest, liveNs);
    const from = this.ns ?? this.shownNs;
    const walked = this.walk(story, from, wallMs, screen);
    const step = story.steps[this.index]!;
    // A replay stays at its ending, or it would run into the stories that followed.
    const staysNs = story !== latest && step === story.steps.at(-1) ? Math.max(from, endOf(step) ?? from) : Infinity;
    const to = Math.min(walked, staysNs);
    const hasMore =
      this.index < story.steps.length - 1 || momentsOf(story, screen.moments).some(({ to_ns }) => to_ns > to + 1);
    const isOver = (story.state !== 'running' || story !== latest) && this.isRead(step, true, screen);
    const isLive = !hasMore && (isOver || (story === latest && (this.ns === null || to >= liveNs)));
    [this.ns, this.shownNs] = isLive ? [null, liveNs] : [to, to];
    if (isLive && story !== latest) this.story = '';
  }

  /** The instant `wallMs` later. It never skips a step, and leaves one only when its sentence has been read. */
  walk(story: StoryRecord, ns: number, wallMs: number, screen: Screen): number {
    if (story.id !== this.story) this.enter(story, ns);
    this.index = Math.min(this.index, story.steps.length - 1);
    const [step, next, afterNext] = story.steps.slice(this.index) as [StepView, StepView?, StepView?];
    const moments = momentsOf(story, screen.moments);
    const isRead = this.isRead(step, !next, screen);
    this.readMs += wallMs;
    const hasNext = next !== undefined || story.state === 'running';
    this.overMs = isRead && hasNext && !momentAt(moments, ns) ? this.overMs + wallMs : 0;
    const speed = Math.min(1e6, 2 ** (this.overMs / DOUBLES_MS));
    let to = walkMoments(moments, ns, wallMs, (at, ms) => screen.recorded(at, ms * speed));
    const border = next?.from_ns ?? endOf(step) ?? ns;
    if (to <= ns && wallMs > 0) to = border > ns && border - ns < BEYOND_NS ? border : ns;
    if (this.goal === this.index) return Math.min(to, Math.max(ns, endOf(step) ?? Infinity));
    if (!next || to < next.from_ns) return to;
    if (!isRead) return next.from_ns - 1;
    [this.index, this.readMs, this.overMs] = [this.index + 1, 0, 0];
    const shown = screen.moments.length === 0 ? Math.min(ns, (afterNext?.from_ns ?? Infinity) - 1) : 0;
    return Math.max(next.from_ns + 1, shown);
  }

  /** Whether the screen is at the end of the step or replay that it was to play, or no such step will come. */
  hasArrived(story: StoryRecord, ns: number): boolean {
    if (this.goal === null) return ns >= (this.replayEndNs ?? Infinity);
    const goal = story.state === 'running' ? this.goal : Math.min(this.goal, story.steps.length - 1);
    return this.index >= goal && ns >= (endOf(story.steps[goal]) ?? Infinity);
  }

  private isRead(step: StepView, isLast: boolean, screen: Screen): boolean {
    if (this.goal !== null) return true;
    const isLed = this.lead !== null && !isLast;
    return isLed
      ? this.lead!.story === this.story && this.lead!.index > this.index
      : this.readMs >= screen.readingMs(step);
  }
}
