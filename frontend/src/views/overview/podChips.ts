/** Many Pods in little room. Pure functions. */
import { groupBy } from '../../model/groupBy';
import { line, podChip, podTitle } from '../../pictures/figure/make';
import { podLook } from '../../pictures/stage/pods';
import { middled } from '../../parts/ends';
import type { Line, PodRecord } from '../../wire';
import { DENSITY } from './density';

const MOST_NAMES = 8;
const MOST_SIGNS = 24;
/** Of Pods that are not healthy: a kubelet runs 110. */
const MOST_SHOWN = 110;
const MOST_LETTERS = 17;

export const isHealthy = (pod: PodRecord): boolean => ['running', 'done'].includes(podLook(pod));
const chipOf = (pod: PodRecord, named: boolean): Line => ({
  ...podChip(pod, false),
  text: named ? middled(podTitle(pod), MOST_LETTERS) : '',
});

/** Each has a chip, up to `most`; names only if there are at most `named`. */
export function listed(pods: readonly PodRecord[], named: number, most: number): Line[] {
  const chips = pods.slice(0, most).map((pod) => chipOf(pod, pods.length <= named));
  return pods.length > most ? [...chips, line(`+${pods.length - most}`)] : chips;
}

/** One chip for each look; a single Pod can still be opened. */
function counted(pods: readonly PodRecord[]): Line[] {
  return [...groupBy(pods, (pod) => chipOf(pod, false).tone)].map(([tone, all]) =>
    all.length > 1 ? line(`×${all.length}`, { tone }) : chipOf(all[0]!, false),
  );
}

/** The Pods of a node. Those that `matter` have a chip of their own as long as there is room. */
export function podChips(pods: readonly PodRecord[], matter: (pod: PodRecord) => boolean, density: number): Line[] {
  const own = pods.filter(matter);
  const rest = pods.length - own.length;
  const named = density < DENSITY.signs && own.length <= 2 * MOST_NAMES;
  if (density < DENSITY.counts && pods.length <= MOST_SIGNS)
    return pods.map((pod) => chipOf(pod, own.includes(pod) ? named : pods.length <= MOST_NAMES));
  const isCounted = (pod: PodRecord) =>
    density >= DENSITY.allCounted ||
    (density >= DENSITY.startingCounted && ['starting', 'pending'].includes(podLook(pod)));
  return [
    ...listed(
      own.filter((pod) => !isCounted(pod)),
      named ? Infinity : 0,
      MOST_SHOWN,
    ),
    ...counted(own.filter(isCounted)),
    ...(rest > 0 ? [line(`×${rest}`, { tone: 'ok' })] : []),
  ];
}
