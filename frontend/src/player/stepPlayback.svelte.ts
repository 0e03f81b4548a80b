/** Plays one prepared step: it gives the store the recording up to the step's end, and moves its clock. */
import { currentBranch, PREPARED } from '../state/currentBranch.svelte';
import { store } from '../state/store.svelte';
import type { PreparedStep, SceneFocus, StepAddress } from '../wire';
import type { Answers } from './answers';
import { detailsUpTo } from './preparedSteps';
import { instantAt, msAt } from './stepTimes';

export class StepPlayback {
  /** From the step's beginning. */
  ms = $state(0);
  plays = $state(false);
  readonly step: PreparedStep;
  readonly isAtEnd = $derived.by(() => this.ms >= this.step.duration_ms);
  /** The version of its figure; -1: there is none yet. On the timeline the user may have gone back within the step. */
  private readonly version = $derived.by(() => {
    const ms = store.live ? this.ms : msAt(this.step, store.ns);
    return this.step.figures.findLastIndex(({ at_ms }) => at_ms <= ms);
  });
  readonly show: SceneFocus = $derived.by(() => ({
    ...this.step.show,
    figure: this.step.figures[this.version]?.figure ?? null,
  }));
  private details: Promise<Answers> | undefined;

  /** `steps`: of its section, up to this one. */
  constructor(
    readonly address: StepAddress,
    private readonly steps: readonly PreparedStep[],
  ) {
    this.step = steps.at(-1)!;
  }

  /** Puts it on the screen. `ms`: null for its end. */
  seek(ms: number | null, plays: boolean): void {
    const name = `${this.address.key}/${this.address.step}`;
    if (store.prepared !== name || currentBranch.id !== PREPARED)
      store.showPrepared(
        name,
        this.steps[0]!.snapshot!,
        this.steps.flatMap(({ batches }) => batches),
        this.step.from_ns,
      );
    [this.ms, this.plays] = [Math.min(ms ?? Infinity, this.step.duration_ms), plays];
    store.jumpWith((wallMs) => this.advance(wallMs));
  }

  answers(): Promise<Answers> {
    this.details ??= detailsUpTo(this.address);
    this.details.catch(() => (this.details = undefined));
    return this.details;
  }

  private advance(wallMs: number): { ns: number; paused: boolean } {
    if (this.plays && !this.isAtEnd) this.ms = Math.min(this.step.duration_ms, this.ms + wallMs);
    return { ns: instantAt(this.step, this.ms), paused: !this.plays && !this.isAtEnd };
  }
}
