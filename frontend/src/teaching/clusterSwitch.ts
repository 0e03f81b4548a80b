/** Whether a step shows a different cluster from the step before it. Pure functions. */
import type { PlayingLesson } from '../wire';

export type ClusterSwitch = 'fresh' | 'earlier';

const WITHOUT_CLUSTER = ['pictures/summary', 'pictures/keywords', 'pictures/table'];

/**
 * Each prepared section has its own cluster. Its first step says so without a `before` too, for pages that join there.
 * `before`: what this page showed last. `view`: of the step's picture.
 */
export function clusterSwitch(
  before: PlayingLesson | undefined,
  now: PlayingLesson,
  view: string,
): ClusterSwitch | null {
  if (WITHOUT_CLUSTER.includes(view) || (now.exercise && !now.away)) return null;
  if (before?.lesson.id !== now.lesson.id || (before.shown.key === now.shown.key && !before.is_live))
    return now.shown.step === 0 && (now.step > 0 || now.away) ? 'fresh' : null;
  const returns = now.away ? before.shown.key === now.shown.key : now.step <= before.step;
  return returns ? 'earlier' : 'fresh';
}
