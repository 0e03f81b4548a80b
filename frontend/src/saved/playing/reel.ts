/** Sends the recording of a lesson's section as a server would: batch by batch, at the recorded pace. */
import type { Batch, Pace, RecordSnapshot, ServerFrame } from '../../wire';
import type { Take } from '../contents';
import { stateAfter } from '../recordings';

const TICK_MS = 25;
const LONGEST_MS = 200; // of a tick, so that a hidden page does not jump ahead
const HURRIED_MS = 400;

export class Reel {
  private sent = 0;
  private until = 0;
  private seq = 0;
  private loaded = 0;
  private dueMs = 0;
  private paused = false;
  /** No step is shown: only a cluster, without a caption. */
  private isIdle = true;
  private timer: ReturnType<typeof setInterval> | undefined;

  /** `onEnd`: a caption is reached. */
  constructor(
    public take: Take,
    private readonly send: (frame: ServerFrame) => void,
    private readonly onEnd: () => void,
  ) {}

  get isPlaying(): boolean {
    return this.sent < this.until;
  }

  get nowNs(): number {
    return this.take.batches[this.sent - 1]?.stretch.to_ns ?? this.take.snapshot.now_ns;
  }

  /** Each jump is another run, so that the page drops what it knows of later instants. */
  snapshot(): RecordSnapshot {
    const state = stateAfter(this.take.snapshot, this.take.batches.slice(0, this.sent));
    const records = state.records.filter(({ type }) => type !== 'scene' || !this.isIdle);
    return { ...state, records, seq: this.seq, pace: { ...state.pace, paused: this.paused || this.isIdle }, run: { ...state.run, id: `take-${this.loaded}` } };
  }

  /** Plays up to a caption of a take, from the one before it; `finished`: shows its end at once. */
  show(take: Take, caption: number, finished: boolean): void {
    const from = take.ends[finished ? caption : caption - 1] ?? 0;
    const continues = !this.isIdle && take === this.take && from === this.sent;
    this.isIdle = false;
    [this.take, this.sent, this.until, this.dueMs] = [take, from, take.ends[caption]!, 0];
    if (this.paused) this.pause(false);
    if (!continues) {
      this.loaded += 1;
      this.send(this.snapshot());
    }
    clearInterval(this.timer);
    let last = performance.now();
    if (this.isPlaying) this.timer = setInterval(() => this.advance(Math.min(LONGEST_MS, -last + (last = performance.now()))), TICK_MS);
  }

  stop(): void {
    clearInterval(this.timer);
    [this.isIdle, this.until] = [true, this.sent];
    this.loaded += 1;
    this.send(this.snapshot());
  }

  hurry(): void {
    if (this.paused) this.pause(false);
    const leftMs = this.take.batches.slice(this.sent, this.until).reduce((sum, { stretch }) => sum + stretch.wall_ms, 0);
    this.advance(Infinity, Math.min(1, HURRIED_MS / leftMs));
  }

  pause(paused: boolean): Pace {
    this.paused = paused;
    const { pace, now_ns } = this.snapshot();
    this.tell({ type: 'batch', seq: 0, stretch: { from_ns: now_ns, to_ns: now_ns, wall_ms: 0 }, changes: [], messages: [], outcomes: [], marks: [], pace, digest: null, branches: null });
    return pace;
  }

  private advance(wallMs: number, scale = 1): void {
    if (this.paused) return;
    for (this.dueMs += wallMs; this.isPlaying && this.dueMs >= 0; this.sent += 1) {
      const batch = this.take.batches[this.sent]!;
      this.dueMs -= batch.stretch.wall_ms;
      this.tell({ ...batch, stretch: { ...batch.stretch, wall_ms: batch.stretch.wall_ms * scale } });
    }
    if (this.isPlaying) return;
    clearInterval(this.timer);
    this.onEnd();
  }

  private tell(batch: Batch): void {
    this.send({ ...batch, seq: (this.seq += 1) });
  }
}
