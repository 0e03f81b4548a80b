/** Whether a lesson is at a part's opening, at its summary, or in one of its own detours. Pure functions. */
import type { PlayingLesson, Words } from '../wire';

export const isAtOpening = ({ lesson: { parts }, part, step, away }: PlayingLesson): boolean =>
  !away && parts[part]!.has_opening && parts[part]!.first === step;

/** Its statements; none at any other step. */
export const summaryAt = ({ lesson: { parts, steps }, part, step }: PlayingLesson): Words[] =>
  step + 1 === (parts[part + 1]?.first ?? steps) ? parts[part]!.summary : [];

/** The desk then has the detour's notes. */
export const isInOwnDetour = ({ away, desk }: PlayingLesson): boolean =>
  !!desk?.detours.some(({ scene, title }) => !scene && title.en === away?.en);
