/** The diagram by role at the instant on the screen. It fetches the flows that it shows. */
import { SvelteMap } from 'svelte/reactivity';
import { untrack } from 'svelte';
import { stepAt } from '../../model/stories';
import { upperBound } from '../../model/timeline';
import { store } from '../../state/store.svelte';
import { localize, t } from '../../text/index.svelte';
import type { FlowRecord, StepView, StoryRecord } from '../../wire';
import { lanesOf, type OutlineRow, rowsOf } from './outline';
import { entriesOf } from './outlineEntries';
import { SequenceSource } from './source.svelte';

/** The rows of one step. */
export interface Band {
  /** Undefined: there is no story, or the step that these rows lead to has not begun. */
  step: StepView | undefined;
  title: string;
  /** The time since the previous step. */
  afterNs: number;
  rows: OutlineRow[];
}

export interface Subject {
  flows: readonly number[];
  story: StoryRecord | undefined;
}

export class OutlineState {
  private readonly sources = new SvelteMap<number, SequenceSource>();
  /** By flow: the run and the instant for which it was last fetched. */
  private readonly asked: Record<number, string> = {};
  private subject = $state.raw<Subject>({ flows: [], story: undefined });
  readonly story = $derived(this.subject.story);
  readonly failed = $derived([...this.sources.values()].find(({ failed }) => failed)?.failed ?? '');
  readonly isLoaded = $derived([...this.sources.values()].every(({ value }) => value?.upto));
  private readonly entries = $derived(
    entriesOf(
      this.subject.flows.flatMap((flow) => this.sources.get(flow)?.value ?? []),
      (number) => t(`sequence.step.${number}` as 'sequence.step.1'),
    ),
  );
  /** Also those of later messages, so that the lanes keep their places while a story is played. */
  readonly lanes = $derived(lanesOf(this.entries));
  private readonly times = $derived(this.entries.map(({ shown_ns }) => shown_ns));
  private readonly sent = $derived(upperBound(this.times, store.ns));
  /** The instants of the first and the latest message on the screen. */
  readonly span = $derived([this.times[0] ?? 0, this.times[this.sent - 1] ?? 0] as const);
  /** The index of the story's step at this instant. */
  readonly index = $derived(this.story ? stepAt(this.story, store.ns) : -1);
  readonly bands = $derived.by((): Band[] => {
    const rows = rowsOf(this.entries.slice(0, this.sent), this.lanes, this.story);
    const steps = this.story?.steps.slice(0, this.index + 1) ?? [];
    const bands = steps.map((step, index) => ({
      step: index === this.index && store.story?.whole.id === this.story!.id ? store.story.step : step,
      title: localize(step.title),
      afterNs: step.time_ns - (steps[index - 1] ?? step).time_ns,
      rows: rows.get(index) ?? [],
    }));
    const ahead = rows.get(steps.length);
    return ahead ? [...bands, { step: undefined, title: '', afterNs: 0, rows: ahead }] : bands;
  });

  /** Call it in an effect. The run may be ahead of the screen, so its latest records decide when to ask again. */
  show(subject: Subject): void {
    const run = store.runId;
    void store.endNs;
    untrack(() => {
      const { flows, story } = subject;
      if (story !== this.story || flows.join() !== this.subject.flows.join()) this.subject = subject;
      this.keepOnly(flows);
      for (const flow of run ? flows : []) {
        if (!this.sources.has(flow)) this.sources.set(flow, new SequenceSource());
        const record = store.recording.live.at(`flow/${flow}`, Infinity) as FlowRecord | null;
        const version = `${run} ${record?.last_ns}`;
        if (this.asked[flow] !== version) this.sources.get(flow)!.show(run!, flow, record ?? undefined);
        this.asked[flow] = version;
      }
    });
  }

  keepOnly(flows: readonly number[]): void {
    for (const [flow, source] of this.sources) {
      if (flows.includes(flow)) continue;
      source.stop();
      this.sources.delete(flow);
      this.asked[flow] = '';
    }
  }
}
