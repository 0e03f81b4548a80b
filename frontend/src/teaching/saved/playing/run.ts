/** Plays a saved run. For the store it is a run that has paused at its last instant, and all of it is the past. */
import type { Answer, Answers } from '../../../player/answers';
import { lastInstant } from '../../../player/passages';
import { runCaptions } from '../../../player/runCaptions.svelte';
import { readingMs } from '../../../model/reading';
import { store } from '../../../state/store.svelte';
import { localize } from '../../../text/index.svelte';
import type { ControlRequest, Pace, ServerFrame } from '../../../wire';
import type { SavedRun } from '../contents';

const LOOK_MS = 1500;

export class RunPlayer {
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
    store.onFrame((ns, wallMs) => this.holdCaptions(ns, wallMs));
  }

  begin(send: (frame: ServerFrame) => void): void {
    send({ ...this.run.end, pace: this.pace });
    store.scrubTo(0);
    store.playPast(1);
  }

  /** `address`: below /api. Undefined: a file cannot do this, or does not have it. */
  answer(address: string, body: unknown): Answer | undefined {
    const { end, chapters } = this.run;
    if (address === '/recording') return [200, { chapters, now_ns: end.now_ns }];
    if (address.startsWith('/scene/')) return [200, null]; // its scene goes no further
    if (address !== '/control') return body ? undefined : this.answers.answer(address, end.now_ns);
    const { mode, factor } = body as ControlRequest;
    return [200, (this.pace = { ...this.pace, mode: mode ?? this.pace.mode, factor: factor ?? this.pace.factor })];
  }

  /** Virtual time does not pass while a caption is read, so the recording would hurry past it. */
  private holdCaptions(ns: number, wallMs: number): void {
    const { playback } = store;
    const before = this.beforeNs;
    this.beforeNs = playback.direction === 1 ? ns : null;
    if (playback.direction !== 1) this.leftMs = 0;
    playback.held = playback.direction === 1 && (this.leftMs -= wallMs) > 0;
    if (playback.held || before === null || ns <= before) return;
    const passed = this.run.passages.find((passage) => passage.fromNs !== runCaptions.pinned?.fromNs && before < lastInstant(passage) && lastInstant(passage) <= ns);
    if (!passed) return;
    runCaptions.show(passed);
    store.playPast(1);
    [playback.held, this.beforeNs, this.leftMs] = [true, lastInstant(passed), LOOK_MS + readingMs(localize(passed.record.say!))];
  }
}
