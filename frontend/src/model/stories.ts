/** Which step of a story belongs to an instant, and how long it stays on the screen. Pure functions. */
import type { MomentRecord, StepView, StoryRecord } from '../wire';

const LEAST_MS = 2000;
/** The limits of subtitles: 20 characters a second in English, and 12 in Korean. */
const CHARACTER_MS = { en: 1000 / 20, ko: 1000 / 12 };

export const beginOf = (story: StoryRecord): number => story.steps[0]!.from_ns;

/** The story of the latest action up to an instant. */
export function storyAt(stories: Iterable<StoryRecord>, ns: number): StoryRecord | undefined {
  let found: StoryRecord | undefined;
  for (const story of stories) if (beginOf(story) <= ns && (!found || beginOf(story) >= beginOf(found))) found = story;
  return found;
}

/** The index of the step at an instant. */
export const stepAt = (story: StoryRecord, ns: number): number =>
  Math.max(
    0,
    story.steps.findLastIndex(({ from_ns }) => from_ns <= ns),
  );

/** The last instant of a step's animation; null if the step has not ended, or does not exist yet. */
export const endOf = (step: StepView | undefined): number | null => (step?.to_ns == null ? null : step.to_ns - 1);

export const readingTimeMs = (sentence: string, language: keyof typeof CHARACTER_MS): number =>
  Math.max(LEAST_MS, sentence.length * CHARACTER_MS[language]);

/** The moments that are played. Those between two steps take no time: the story is not about them. */
export function momentsOf(story: StoryRecord, moments: readonly MomentRecord[]): MomentRecord[] {
  const isInStep = (moment: MomentRecord) =>
    story.steps.some(({ from_ns, to_ns }) => from_ns <= moment.from_ns && moment.to_ns <= (to_ns ?? Infinity));
  return moments.filter((each) => each.ms > 0 && story.flows.includes(each.flow) && isInStep(each));
}
