/**
 * The clock of the screen.
 *
 * The server sends segments of virtual time, each with the milliseconds in which to show it. They are played in order with
 * a delay of one frame of the server and a margin, slightly faster or slower when the delay changes, so that the picture
 * does not stutter. The server's frames are longer while nothing happens.
 * In the past the clock is paused, or plays the recording forward or backward.
 */
import type { PlaybackSegment } from '../wire';
import { StoryPlayer } from './storyPlayer';

const MARGIN_MS = 25;
export const FRAME_MS = 25;
/** How much faster it plays off a delay that is no longer needed. */
const HURRY = 2;
const LATE_MS = 1500;
/** Maximum delay while `patient` is set. */
const PATIENT_MS = 90_000;

export class Playback {
  private queue: PlaybackSegment[] = [];
  private spentMs = 0;
  private queuedMs = 0;
  private frameMs = FRAME_MS;
  private sinceSegmentMs = 0;
  private needlessMs = 0;
  private liveNs = 0;
  private untilNs = Infinity;
  private scrubbedNs: number | null = null;
  /** Direction in the past: paused (0), forward (1), backward (-1). */
  direction: -1 | 0 | 1 = 0;
  /** The instant of the recording `wallMs` later, or earlier if negative. */
  walk: (ns: number, wallMs: number) => number = (ns) => ns;
  /** Whether no further step of a story waits to be shown. */
  isStoryOver: () => boolean = () => true;
  /** The server's clock is paused: the remaining segments are played at normal speed. */
  paused = false;
  /** Does not catch up with the server, because the user follows the run message by message. */
  patient = false;
  /** Playback is paused on this screen; new segments are kept for later. */
  held = false;
  /** Keeps the live view behind the present while a story plays. */
  readonly player = new StoryPlayer();

  /** The instant on the screen. */
  get displayNs(): number {
    return this.scrubbedNs ?? this.player.ns ?? this.liveNs;
  }

  /** The instant of the live view, even while the past is shown. */
  get presentNs(): number {
    return this.liveNs;
  }

  get live(): boolean {
    return this.scrubbedNs === null;
  }

  /** Milliseconds left to play. */
  get backlogMs(): number {
    return this.queuedMs - this.spentMs;
  }

  reset(nowNs: number): void {
    this.queue = [];
    this.spentMs = 0;
    this.queuedMs = 0;
    this.liveNs = nowNs;
    this.player.reset();
    this.scrubbedNs = null;
    this.direction = 0;
  }

  /** For a clock that is moved from outside. */
  standAt(ns: number): void {
    this.liveNs = ns;
  }

  /** Sets the real time between the server's frames. `isAwaited`: a click has caused this, and should be seen at once. */
  expectEvery(frameMs: number, isAwaited = false): void {
    if (isAwaited) this.needlessMs = Math.max(0, this.needlessMs + this.frameMs - frameMs);
    this.frameMs = frameMs;
  }

  push(segment: PlaybackSegment): void {
    this.sinceSegmentMs = 0;
    this.queue.push(segment);
    this.queuedMs += segment.wall_ms;
    if (this.backlogMs > (this.patient ? PATIENT_MS : 2 * LATE_MS)) this.catchUp();
  }

  /** Shows a past instant, paused. */
  scrubTo(t: number): void {
    this.scrubbedNs = Math.max(0, Math.round(t));
    this.player.stop();
    this.direction = 0;
  }

  /** Plays the recording from the current instant; forward at most to `untilNs`. */
  play(direction: -1 | 1, untilNs = Infinity): void {
    this.scrubbedNs ??= this.displayNs;
    this.direction = direction;
    this.untilNs = untilNs;
  }

  backToLive(): void {
    this.player.stop();
    this.scrubbedNs = null;
    this.direction = 0;
  }

  /** Advances by `wallMs` and returns the instant to show. */
  advance(wallMs: number): number {
    if (this.backlogMs > LATE_MS && !this.patient) this.catchUp();
    const hurriedMs = Math.min(this.needlessMs, HURRY * wallMs);
    let left = this.held && this.live ? 0 : wallMs * this.speed() + hurriedMs;
    this.needlessMs -= hurriedMs;
    this.sinceSegmentMs += wallMs;
    while (this.queue.length > 0) {
      const piece = this.queue[0]!;
      const remaining = piece.wall_ms - this.spentMs;
      if (left < remaining) {
        this.spentMs += left;
        this.liveNs = Math.max(this.liveNs, piece.from_ns + (piece.to_ns - piece.from_ns) * (this.spentMs / piece.wall_ms));
        break;
      }
      left -= Math.max(0, remaining);
      this.queue.shift();
      this.queuedMs -= piece.wall_ms;
      this.spentMs = 0;
      this.liveNs = Math.max(this.liveNs, piece.to_ns);
    }
    if (!this.held) this.playRecording(wallMs);
    return this.displayNs;
  }

  /** Back in the present: the view is live again, and its story goes on. */
  private playRecording(wallMs: number): void {
    if (this.scrubbedNs === null || this.direction === 0) return;
    const before = this.scrubbedNs;
    this.scrubbedNs = Math.max(0, this.walk(before, wallMs * this.direction));
    if (this.direction > 0 && this.scrubbedNs >= this.untilNs) this.scrubTo(this.untilNs);
    else if (this.direction > 0 && this.scrubbedNs >= this.liveNs && this.player.goal === null && this.isStoryOver()) [this.scrubbedNs, this.direction] = [null, 0];
  }

  private speed(): number {
    const delayMs = this.backlogMs + Math.min(this.sinceSegmentMs, this.frameMs) - this.needlessMs;
    const off = delayMs - this.frameMs - MARGIN_MS;
    if (this.patient && off > 0) return 1;
    if (this.paused && off < 0) return 1;
    return Math.min(3, Math.max(0.6, 1 + off / 250));
  }

  /** Drops all but the last segments, so that a tab that was hidden is up to date at once. */
  private catchUp(): void {
    while (this.queue.length > 1 && this.backlogMs > this.frameMs + MARGIN_MS + 100) {
      const piece = this.queue.shift()!;
      this.queuedMs -= piece.wall_ms;
      this.spentMs = 0;
      this.liveNs = Math.max(this.liveNs, piece.to_ns);
    }
  }
}
