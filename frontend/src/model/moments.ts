/** The time that an animation's moments take on the screen. The run does not wait for them, so the screen falls behind it. */
import type { MomentRecord } from '../wire';

/** Flows that begin so near to each other come from one command. */
const TOGETHER_NS = 0.5e9;
/** A shorter gap between two moments takes no time. */
const NEAR_NS = 50e6;
/** In a gap the recording plays twice as fast after this time; sooner if no moment follows. */
const [DOUBLES_MS, DOUBLES_AT_END_MS] = [700, 200];
const ELECTS_WITHIN_NS = 10e9;
/** After so long without a frame the tab was hidden. */
const HIDDEN_MS = 3000;

type Beginning = Pick<MomentRecord, 'flow' | 'from_ns'>;
type Walk = (ns: number, wallMs: number) => number;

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

/** Whether a person has begun the flow. Only such a one interrupts an animation. */
function isAction(moments: readonly MomentRecord[], flow: number | null): boolean {
  const first = moments.find((each) => each.flow === flow);
  return first?.kind === 'fault' || first?.source === 'kubectl';
}

/** Where the latest animation begins, if there is one. An election begins with the fault right before it. */
export function beginningOf(moments: readonly MomentRecord[]): Beginning | null {
  const flow = leadingFlow(moments);
  const at = moments.findIndex((each) => each.flow === flow && each.ms > 0);
  const [before, first] = [moments[at - 1], moments[at]];
  if (!first) return null;
  const isCause =
    first.kind === 'vote' && before?.kind === 'fault' && first.time_ns - before.time_ns < ELECTS_WITHIN_NS;
  return { flow: first.flow, from_ns: (isCause ? before : first).from_ns };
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

/** How far the screen is behind the live run. */
export class Delay {
  /** The instant on the screen; null: the present. */
  ns: number | null = null;
  /** Moments that begin before this instant are over. */
  private doneNs = 0;
  private flow: number | null = null;
  private skippedFlow: number | null = null;
  private gapMs = 0;

  /** `all`: the latest moments in order, also those after `liveNs`. */
  advance(all: readonly MomentRecord[], liveNs: number, wallMs: number, recorded: Walk): void {
    if (this.ns === null && (all.at(-1)?.from_ns ?? -1) < this.doneNs) return this.goOnAt(liveNs);
    const happened = all.filter(({ time_ns }) => time_ns <= liveNs);
    const leading = leadingFlow(happened);
    const flow = this.ns === null || isAction(happened, leading) ? leading : this.flow;
    const moments =
      flow === this.skippedFlow || wallMs > HIDDEN_MS
        ? []
        : happened.filter((each) => each.flow === flow && each.ms > 0 && each.from_ns >= this.doneNs);
    const last = moments.at(-1);
    if (this.ns === null || flow !== this.flow || !last) {
      this.flow = flow;
      return last ? void (this.ns = moments[0]!.from_ns + 1) : this.goOnAt(liveNs);
    }
    this.gapMs = momentAt(moments, this.ns) ? 0 : this.gapMs + wallMs;
    const speed = 2 ** (this.gapMs / (this.ns < last.to_ns ? DOUBLES_MS : DOUBLES_AT_END_MS));
    const before = this.ns;
    this.ns = walkMoments(moments, before, wallMs, (ns, ms) => recorded(ns, ms * speed));
    if (this.ns >= last.to_ns && (this.ns >= liveNs || (this.ns === before && wallMs > 0)))
      this.goOnAt(Math.max(liveNs, last.to_ns));
  }

  /** Goes to the end of the moment that is being played, or else of the next. Returns false if there is none. */
  step(all: readonly MomentRecord[]): boolean {
    const next = all.find(({ flow, ms, to_ns }) => flow === this.flow && ms > 0 && to_ns - 1 > (this.ns ?? Infinity));
    if (next) this.ns = next.to_ns - 1;
    return next !== undefined;
  }

  /** Shows the present, and no more of the flow that was being played. */
  catchUp(liveNs: number): void {
    if (this.ns !== null) this.skippedFlow = this.flow;
    this.goOnAt(liveNs);
  }

  /** Only what happens from this instant on will be played. */
  reset(fromNs: number): void {
    [this.ns, this.doneNs, this.skippedFlow] = [null, fromNs, null];
  }

  /** Plays a flow again. */
  replay({ from_ns, flow }: Beginning): void {
    this.reset(from_ns);
    [this.ns, this.flow, this.gapMs] = [from_ns + 1, flow, 0];
  }

  private goOnAt(ns: number): void {
    [this.ns, this.doneNs, this.gapMs] = [null, Math.max(this.doneNs, ns), 0];
  }
}
