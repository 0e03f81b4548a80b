/** Replays a decision: play, pause, one step forward or back, to the start, to the end. */
import { reducedMotion } from '../../settings/settings.svelte';
import { store } from '../../state/store.svelte';
import type { Decided } from './matrix';
import { lengthOf, placeAt, seenAt, startOf, stepsOf, type Seen, type Step, type StepName } from './replay';

export class Player {
  private decision = $state.raw<Decided | null>(null);
  private ms = $state(0);
  /** Where playback pauses automatically. */
  private until = Infinity;
  playing = $state(false);
  readonly steps: Step[] = $derived(this.decision ? stepsOf(this.decision) : []);
  readonly index: number = $derived(this.steps.length > 0 ? placeAt(this.steps, this.ms).index : 0);
  /** Changes only if the picture changes, so that not every tick redraws it. */
  private readonly seenText: string = $derived(this.decision ? JSON.stringify(seenAt(this.decision, this.steps, placeAt(this.steps, this.ms))) : '');
  readonly seen: Seen | null = $derived(this.seenText ? (JSON.parse(this.seenText) as Seen) : null);

  /** Shows a decision: replayed from its start, or its result. */
  open(decision: Decided, play: boolean): void {
    this.decision = decision;
    if (play && !reducedMotion()) this.replay();
    else this.skip();
  }

  start(): () => void {
    return store.onFrame((_, wallMs) => {
      if (this.playing) this.advance(wallMs);
      return this.playing ? 0 : undefined;
    });
  }

  advance(wallMs: number): void {
    const end = Math.min(this.until, lengthOf(this.steps));
    this.ms = Math.min(end, this.ms + wallMs);
    if (this.ms >= end) this.playing = false;
  }

  toggle(): void {
    this.until = Infinity;
    if (this.playing) this.playing = false;
    else if (this.seen?.over) this.replay();
    else this.playing = true;
  }

  replay(): void {
    this.until = Infinity;
    this.ms = 0;
    this.playing = true;
  }

  skip(): void {
    this.ms = lengthOf(this.steps);
    this.playing = false;
  }

  /** Plays forward or back to the end of that step and pauses. */
  playTo(name: StepName): void {
    const index = this.steps.findIndex((step) => step.name === name);
    if (index === -1) return;
    this.until = startOf(this.steps, index + 1) - 1;
    if (this.ms > this.until || reducedMotion()) this.ms = this.until;
    this.playing = this.ms < this.until;
  }

  /** Forward: to the end of this step, or of the next one if this one has ended. Back: to the end of the previous one. */
  step(by: 1 | -1): void {
    const over = this.ms >= startOf(this.steps, this.index + 1) - 1;
    if (by === -1 && this.index === 0) this.ms = 0;
    else this.goTo(by === -1 ? this.index - 1 : over ? this.index + 1 : this.index);
    this.playing = false;
  }

  /** To the end of that step. */
  goTo(index: number): void {
    this.playing = false;
    const bounded = Math.min(Math.max(index, 0), this.steps.length - 1);
    this.ms = bounded === this.steps.length - 1 ? lengthOf(this.steps) : startOf(this.steps, bounded + 1) - 1;
  }
}
