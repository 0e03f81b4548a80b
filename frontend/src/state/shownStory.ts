/** The story on the screen, as far as it has come at an instant. */
import { stepAt } from '../model/stories';
import type { Timeline } from '../model/timeline';
import type { StepView, StoryRecord } from '../wire';

export interface ShownStory {
  /** Its latest version, which may have later steps. */
  whole: StoryRecord;
  index: number;
  /** With the counters of that instant. */
  step: StepView;
  /** The step is the story's result, or says what it is waiting for. */
  isEnding: boolean;
  explains: readonly string[];
}

/** Returns `before` if nothing differs. A step begins with the messages that lead to it, a little before its record. */
export function shownStory(whole: StoryRecord, timeline: Timeline, ns: number, before: ShownStory | null): ShownStory {
  const index = stepAt(whole, ns);
  const { from_ns, time_ns } = whole.steps[index]!;
  const hasStep = (record: unknown) => (record as StoryRecord | null)?.steps[index]?.from_ns === from_ns;
  const atInstant = timeline.at(whole.id, Math.max(ns, time_ns));
  const found = hasStep(atInstant)
    ? atInstant
    : timeline.history(whole.id).find(({ record }) => hasStep(record))?.record;
  const version = (found ?? whole) as StoryRecord;
  const step = version.steps[index]!;
  if (before?.whole === whole && before.step === step) return before;
  const isEnding = [version, whole].some(({ state, steps }) => state !== 'running' && index === steps.length - 1);
  return { whole, index, step, isEnding, explains: version.explains };
}
