/** The charts as data: the series in each, and the time span shown. */
import type { MetricsReply } from '../../wire';

export type ChartUnit = 'rate' | 'ms' | 'count';

type ChartId = 'requests' | 'request' | 'commits' | 'commit' | 'raft' | 'verbs' | 'codes' | 'api' | 'queue' | 'scheduling' | 'work' | 'pods' | 'nodes' | 'messages';

export interface ChartPlan {
  id: ChartId;
  unit: ChartUnit;
  /** Names of series; with a slash at the end, a prefix of names. */
  series: readonly string[];
  /** A state is valid until it changes; durations are single points. */
  shape?: 'steps' | 'points';
  /** Uses a logarithmic scale. */
  log?: true;
  /** Shown only if the time span has data for it. */
  optional?: true;
}

export const CHARTS: readonly ChartPlan[] = [
  { id: 'requests', unit: 'rate', series: ['requests/ok', 'requests/'], optional: true },
  { id: 'request', unit: 'ms', series: ['request/p50', 'request/p99'], log: true, optional: true },
  { id: 'commits', unit: 'rate', series: ['commits'] },
  { id: 'commit', unit: 'ms', series: ['commit/p50', 'commit/p99'] },
  { id: 'raft', unit: 'ms', series: ['raft/p50', 'raft/p99'] },
  { id: 'verbs', unit: 'rate', series: ['verb/'] },
  { id: 'codes', unit: 'rate', series: ['code/'] },
  { id: 'api', unit: 'ms', series: ['api/p50', 'api/p99'], log: true },
  { id: 'queue', unit: 'count', series: ['queue/active', 'queue/backoff', 'queue/unschedulable'] },
  { id: 'scheduling', unit: 'ms', series: ['scheduling/p50', 'scheduling/p99'], shape: 'points', log: true },
  { id: 'work', unit: 'count', series: ['work/'] },
  { id: 'pods', unit: 'count', series: ['pods/Running', 'pods/Pending', 'pods/'], shape: 'steps' },
  { id: 'nodes', unit: 'count', series: ['nodes/True', 'nodes/Unknown', 'nodes/False'], shape: 'steps' },
  { id: 'messages', unit: 'rate', series: ['messages/'] },
];

/** The charts to show for a reply. */
export function chartsOf(reply: MetricsReply): ChartPlan[] {
  return CHARTS.filter((plan) => !plan.optional || linesOf(plan, reply).some((line) => sum(line.values) > 0));
}

export interface Line {
  name: string;
  values: readonly (number | null)[];
}

/** The maximum number of lines; the smallest ones are left out. */
const MAX_LINES = 8;

/** The lines of a chart in the order of its plan; series with the same prefix are sorted by size. */
export function linesOf(plan: ChartPlan, reply: MetricsReply): Line[] {
  const found = new Map<string, Line>();
  for (const wanted of plan.series) {
    const names = wanted.endsWith('/') ? Object.keys(reply.series).filter((name) => name.startsWith(wanted)) : [wanted];
    const lines = names.map((name) => ({ name, values: reply.series[name] ?? reply.t_s.map(() => null) }));
    if (names.length > 1) lines.sort((a, b) => sum(b.values) - sum(a.values));
    for (const line of lines) if (!found.has(line.name)) found.set(line.name, line);
  }
  return [...found.values()].slice(0, MAX_LINES);
}

function sum(values: readonly (number | null)[]): number {
  return values.reduce<number>((total, value) => total + (value ?? 0), 0);
}

/** The position of each step on the time axis: a rate is in the middle of its interval, a state at the end. */
export function timesOf(plan: ChartPlan, reply: MetricsReply): number[] {
  const shift = plan.shape === 'steps' ? reply.step_s : reply.step_s / 2;
  return reply.t_s.map((t) => t + shift);
}

/** The value at an instant, or the last one before it. */
export function valueAt(line: Line, index: number | null): number | null {
  for (let i = index ?? line.values.length - 1; i >= 0; i -= 1) {
    const value = line.values[i];
    if (value !== null && value !== undefined) return value;
    if (index !== null) return null;
  }
  return null;
}

export interface TimeSpan {
  fromNs: number;
  toNs: number;
}

const MIN_NS = 10e9;

/** The time span that follows the present: the last `spanNs`, or the whole run if that is shorter. */
export function following(nowNs: number, spanNs: number | null): TimeSpan {
  const fromNs = spanNs === null ? 0 : Math.max(0, nowNs - spanNs);
  return { fromNs, toNs: Math.max(nowNs, fromNs + MIN_NS) };
}

/** The time span around a past instant. It only moves when the instant gets close to its edge. */
export function around(held: TimeSpan | null, ns: number, endNs: number, spanNs: number | null): TimeSpan {
  if (spanNs === null) return following(endNs, null);
  const span = Math.max(MIN_NS, spanNs);
  if (held && Math.abs(held.toNs - held.fromNs - span) < 1e9) {
    const margin = span / 20;
    const early = held.fromNs === 0 || ns >= held.fromNs + margin;
    if (early && ns >= held.fromNs && ns <= held.toNs - (held.toNs >= endNs ? 0 : margin)) return held;
  }
  const toNs = Math.min(Math.max(ns + span / 3, span), Math.max(endNs, span));
  return { fromNs: Math.max(0, toNs - span), toNs };
}

/** A time span after zooming in or out around its middle, or moving to one side. */
export function zoomed(current: TimeSpan, factor: number, shift = 0): TimeSpan {
  const span = Math.max(MIN_NS, (current.toNs - current.fromNs) * factor);
  const middle = (current.fromNs + current.toNs) / 2 + shift * (current.toNs - current.fromNs);
  const fromNs = Math.max(0, middle - span / 2);
  return { fromNs, toNs: fromNs + span };
}

/** 3.2, 0.45, 1,200: rounded to the significant digits. */
export function numberText(value: number, language: string): string {
  const digits = value >= 100 ? 0 : value >= 10 ? 1 : value >= 1 || value === 0 ? 2 : 3;
  return new Intl.NumberFormat(language, { maximumFractionDigits: digits }).format(value);
}

/** Seconds as clock time: 3:05, 1:02:05. */
export function axisTime(seconds: number): string {
  const s = Math.round(seconds);
  const two = (value: number) => String(value).padStart(2, '0');
  const [h, m] = [Math.floor(s / 3600), Math.floor(s / 60) % 60];
  return h > 0 ? `${h}:${two(m)}:${two(s % 60)}` : `${m}:${two(s % 60)}`;
}
