/** Converts between the time within a prepared step and the run's virtual time. Pure functions. */
import type { PreparedStep } from '../wire';

export function instantAt({ batches, to_ns, duration_ms }: PreparedStep, ms: number): number {
  let leftMs = ms;
  for (const { stretch } of ms < duration_ms ? batches : []) {
    if (leftMs < stretch.wall_ms)
      return stretch.from_ns + ((stretch.to_ns - stretch.from_ns) * leftMs) / stretch.wall_ms;
    leftMs -= stretch.wall_ms;
  }
  return to_ns;
}

export function msAt({ batches }: PreparedStep, ns: number): number {
  const share = ({ from_ns, to_ns }: (typeof batches)[number]['stretch']) =>
    ns >= to_ns ? 1 : ns <= from_ns ? 0 : (ns - from_ns) / (to_ns - from_ns);
  return batches.reduce((sum, { stretch }) => sum + share(stretch) * stretch.wall_ms, 0);
}
