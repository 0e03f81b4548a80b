/** The time that an animation's moments take on the screen. */
import type { MomentRecord } from '../wire';

/** Flows that begin so near to each other come from one command. */
const TOGETHER_NS = 0.5e9;
/** A shorter gap between two moments takes no time. */
const NEAR_NS = 50e6;

export type Walk = (ns: number, wallMs: number) => number;

/** The flow to show: the one that began last. Of those that began together, the one whose Pod is still on its way. */
export function leadingFlow(moments: readonly MomentRecord[]): number | null {
  const begins = new Map<number, number>();
  for (const { flow, time_ns } of moments) if (!begins.has(flow)) begins.set(flow, time_ns);
  const [last, lastNs] = [...begins].at(-1) ?? [null, 0];
  const isCommand = (flow: number | null) => moments.find((each) => each.flow === flow)?.kind !== 'fault';
  const withPod = moments.findLast(
    ({ flow, pod, time_ns }) => pod && time_ns >= lastNs && lastNs - begins.get(flow)! < TOGETHER_NS,
  );
  return withPod && isCommand(last) ? withPod.flow : last;
}

/** The moment whose span contains an instant. At the very beginning of a row of moments nothing is played yet. */
export function momentAt(moments: readonly MomentRecord[], ns: number): MomentRecord | null {
  const at = moments.findLastIndex(({ from_ns }) => from_ns <= ns);
  const moment = moments[at];
  return moment && moment.ms > 0 && ns < moment.to_ns && (ns > moment.from_ns || moments[at - 1]?.to_ns === ns)
    ? moment
    : null;
}

/** The instant `wallMs` later. Between moments, `recorded` gives it. */
export function walkMoments(moments: readonly MomentRecord[], ns: number, wallMs: number, recorded: Walk): number {
  const [first, second] = moments.filter(({ to_ns, ms }) => ms > 0 && to_ns > ns);
  if (!first) return recorded(ns, wallMs);
  const isPlaying = ns > first.from_ns;
  const next = isPlaying
    ? ns + ((first.to_ns - first.from_ns) * wallMs) / first.ms
    : first.from_ns - ns < NEAR_NS
      ? Infinity
      : recorded(ns, wallMs);
  if (!isPlaying) return next < first.from_ns ? next : first.from_ns + 1;
  if (next < first.to_ns) return next;
  return second && second.from_ns - first.to_ns < NEAR_NS ? second.from_ns + 1 : first.to_ns;
}
