/** Plays a saved run. For the store it is a run that has paused at its last instant, and all of it is the past. */
import { readingMs } from '../../shell/reading';
import { store } from '../../state/store.svelte';
import { localize } from '../../text/index.svelte';
import type { Passage } from '../../views/scenes/passages';
import { presenter } from '../../views/scenes/presenter.svelte';
import type { ControlRequest, Pace, ServerFrame } from '../../wire';
import type { Answer, SavedRun } from '../contents';
import type { Answers } from './answers';
import type { Player } from './file';

const LOOK_MS = 1500;

const lastInstant = ({ fromNs, toNs }: Passage) => Math.max(fromNs, toNs - 1);

export class RunPlayer implements Player {
  private pace: Pace;
  /** The instant of the previous frame, while the recording plays. */
  private beforeNs: number | null = null;
  /** How long the caption still stays. */
  private leftMs = 0;

  constructor(
    private readonly run: SavedRun,
    private readonly answers: Answers,
  ) {
    this.pace = { ...run.end.pace, mode: run.end.pace.mode === 'fastest' ? 'real-time' : 'cinematic', factor: 1, paused: true, every_message: false };
    presenter.stepper = (by) => this.step(by);
    store.onFrame((ns, wallMs) => this.holdCaptions(ns, wallMs));
  }

  watch(send: (frame: ServerFrame) => void): () => void {
    send({ ...this.run.end, pace: this.pace });
    store.scrubTo(0);
    store.playPast(1);
    return () => {};
  }

  answer(address: string, body: unknown): Answer | undefined {
    const { end, chapters } = this.run;
    if (address === '/recording') return [200, { chapters, now_ns: end.now_ns }];
    if (address !== '/control') return body ? undefined : this.answers.answer(address, end.now_ns);
    const { mode, factor } = body as ControlRequest;
    return [200, (this.pace = { ...this.pace, mode: mode ?? this.pace.mode, factor: factor ?? this.pace.factor })];
  }

  /** Plays the step before or after the one on the screen, and stops at its end. */
  private step(by: -1 | 1): void {
    const { passages } = this.run;
    const at = presenter.replay ? passages.indexOf(presenter.replay) : passages.findLastIndex(({ fromNs }) => fromNs <= store.ns);
    const [now, next] = [passages[at], passages[at + by]];
    const isUnfinished = now && by > 0 && store.ns < lastInstant(now);
    const isOver = now && by < 0 && store.ns >= now.toNs && !presenter.replay;
    if (isUnfinished || isOver) this.show(now);
    else if (next && by < 0) this.show(next);
    else if (next) presenter.replayStep(next);
    else if (by > 0) presenter.comeBack();
  }

  private show(passage: Passage): void {
    presenter.replay = passage;
    store.scrubTo(lastInstant(passage));
  }

  /** Virtual time does not pass while a caption is read, so the recording would hurry past it. */
  private holdCaptions(ns: number, wallMs: number): void {
    const { playback } = store;
    const before = this.beforeNs;
    this.beforeNs = playback.direction === 1 ? ns : null;
    if (playback.direction !== 1) this.leftMs = 0;
    playback.held = playback.direction === 1 && (this.leftMs -= wallMs) > 0;
    if (playback.held || before === null || ns <= before) return;
    const passed = this.run.passages.find((passage) => passage !== presenter.replay && before < lastInstant(passage) && lastInstant(passage) <= ns);
    if (!passed) return;
    this.show(passed);
    store.playPast(1);
    [playback.held, this.beforeNs, this.leftMs] = [true, lastInstant(passed), LOOK_MS + readingMs(localize(passed.record.say!))];
  }
}
