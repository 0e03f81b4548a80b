/**
 * The layout of the sequence diagram: lifelines side by side and one row for each step, sorted by the time of sending. A long
 * pause gets its own row, which shows its length. Raft replication is folded into one row per write, image layers into one row
 * per pull.
 *
 * 16 units are 1 rem. Because rows are sorted by time, the diagram of a past instant consists of the first rows.
 */
import { RUNTIMES } from '../../parts/runtimes';
import type { SequenceStep } from '../../wire';
import type { Sequence } from './model';

export const HEAD_HEIGHT = 64;
export const STEP_HEIGHT = 42;
export const GAP_HEIGHT = 30;
/** From the top of a step's row to its arrow. */
export const ARROW = 30;
export const BAR = 10;
const GAP_NS = 20_000_000;
export const MARGIN = 64;
/** The space above the first row. */
const TOP = 8;
const TEXT = 16;
const MAX_CHARS = 60;

export interface Lifeline {
  id: string;
  x: number;
  /** The time of its first step; the lifeline is hidden before. */
  fromNs: number;
}

export interface Label {
  /** The message's number in the lecture, 1 to 16; 0: none. */
  number: number;
  text: string;
  x: number;
  anchor: 'start' | 'end';
}

interface Line {
  /** A stable key of the row. */
  key: string;
  y: number;
  tNs: number;
}

export interface StepRow extends Line {
  kind: 'step';
  step: SequenceStep;
  x1: number;
  x2: number;
  label: Label;
  /** For an answer: the response time of the call. */
  tookNs: number | null;
  /** Set for a row that stands for several messages, which have no single outcome. */
  isLost?: boolean;
}

export interface FoldRow extends Line {
  kind: 'fold';
  members: SequenceStep[];
  open: boolean;
  x1: number;
  x2: number;
}

export interface GapRow extends Line {
  kind: 'gap';
  ns: number;
  /** The title of a story's step, shown in place of the time. */
  title?: string;
}

export type Row = StepRow | FoldRow | GapRow;

/** The bar on a lifeline from the row of a request to the row of its answer; `to` null: no answer yet. */
export interface Bar {
  lifeline: string;
  x: number;
  from: number;
  to: number | null;
}

export interface Diagram {
  lifelines: Lifeline[];
  /** Distance between two lifelines. */
  column: number;
  rows: Row[];
  bars: Bar[];
  width: number;
  /** The index of the row that shows an event: its own row, or the folded row that contains it. */
  rowOf: Map<number, number>;
}

export interface Options {
  /** The lecture's numbers, by event. */
  numbers: ReadonlyMap<number, number>;
  /** Show only the lecture's sixteen messages, and the hops that forward them. */
  lecture: boolean;
  /** Unfolded rows, by key. */
  opened: ReadonlySet<string>;
  /** In an election Raft's messages matter, so they are not folded. */
  folding: boolean;
  /** The available width in units of 1/16 rem. */
  width: number;
  /** The minimum width of a lifeline. */
  column: number;
  /** The text at an arrow. */
  words: (step: SequenceStep, number: number) => string;
}

const ORDER = ['kubectl', 'load-balancer', 'kube-apiserver', 'etcd', 'kube-controller-manager', 'cloud-controller-manager', 'kube-scheduler'];
const ON_A_NODE = ['kubelet', ...RUNTIMES, 'kube-proxy', 'kindnetd'];
const FOLDED = ['raft', 'image'];

/** The lecture's order: clients, API servers, etcd, controllers, scheduler, then node by node, then the rest. */
function compareLifelines(a: string, b: string): number {
  const [x, y] = [place(a), place(b)];
  return x.group - y.group || x.host.localeCompare(y.host, undefined, { numeric: true }) || x.part - y.part || a.localeCompare(b);
}

function place(id: string): { group: number; host: string; part: number } {
  const [host = id, name = ''] = id.split('/');
  const group = ORDER.indexOf(name);
  if (group >= 0) return { group, host, part: 0 };
  const part = ON_A_NODE.indexOf(name);
  if (part >= 0) return { group: 10, host, part };
  return { group: name === 'registry' ? 12 : 11, host, part: 0 };
}

export function layoutSequence(sequence: Sequence, options: Options): Diagram {
  const steps = options.lecture ? lectureSteps(sequence, options.numbers) : flowSteps(sequence, options.numbers);
  const lifelines = placeLifelines(steps, options);
  const x = new Map(lifelines.map((line) => [line.id, line.x]));
  const width = (lifelines.at(-1)?.x ?? 0) + MARGIN;
  const folds = options.folding && !options.lecture ? foldsOf(sequence, steps) : new Map<number, string>();
  const rows = placeRows(steps, folds, options, x, width);
  const rowOf = new Map<number, number>();
  rows.forEach((row, index) => {
    if (row.kind === 'step') rowOf.set(row.step.event, index);
    if (row.kind === 'fold' && !row.open) for (const member of row.members) rowOf.set(member.event, index);
  });
  // Some requests of the lecture's sixteen are shown without their answers, so they get no bar.
  const bars = barsOf(rows, x).filter((bar) => !options.lecture || bar.to !== null);
  tellHowLong(rows);
  const column = lifelines.length > 1 ? lifelines[1]!.x - lifelines[0]!.x : MARGIN * 2;
  return { lifelines, column, rows, bars, width, rowOf };
}

/** All steps of the flow, and the requests of earlier watches that have a number for the selected Pod. */
function flowSteps(sequence: Sequence, numbers: ReadonlyMap<number, number>): SequenceStep[] {
  const before = sequence.steps.slice(0, sequence.openedBefore);
  const calls = new Set(before.filter((step) => numbers.has(step.event)).map((step) => step.call));
  return [...before.filter((step) => calls.has(step.call)), ...sequence.steps.slice(sequence.openedBefore)];
}

/** The lecture's sixteen messages, and the hops in which a proxy forwards them. */
function lectureSteps(sequence: Sequence, numbers: ReadonlyMap<number, number>): SequenceStep[] {
  const chosen = sequence.steps.filter((step) => numbers.has(step.event));
  const passed = new Set(chosen.filter((step) => step.call > 0 && step.part !== 'act').map((step) => `${step.call} ${step.part}`));
  return sequence.steps.filter((step) => numbers.has(step.event) || (step.part !== 'item' && passed.has(`${step.call} ${step.part}`)) || isHopOfItem(step, chosen));
}

/** Whether a step is the previous hop of a numbered watch event. A watch sends many events on one call, so the cause decides. */
function isHopOfItem(step: SequenceStep, chosen: readonly SequenceStep[]): boolean {
  return step.part === 'item' && chosen.some((item) => item.part === 'item' && item.call === step.call && item.cause === step.event);
}

function placeLifelines(steps: readonly SequenceStep[], options: Options): Lifeline[] {
  const from = new Map<string, number>();
  for (const step of steps) for (const id of [step.source, step.target]) if (!from.has(id)) from.set(id, step.t_ns);
  const ids = [...from.keys()].sort(compareLifelines);
  const share = Math.max(options.column, Math.min(240, (options.width - 2 * MARGIN) / Math.max(1, ids.length - 1)));
  return ids.map((id, index) => ({ id, x: MARGIN + index * share, fromNs: from.get(id)! }));
}

/** The key of each event's folded row: Raft messages are grouped by the write that caused them, image layers by the pull. */
function foldsOf(sequence: Sequence, steps: readonly SequenceStep[]): Map<number, string> {
  const keys = new Map<number, string>();
  const count = new Map<string, number>();
  for (const step of steps) {
    if (!step.protocol || !FOLDED.includes(step.protocol)) continue;
    const before = sequence.step(step.cause);
    const key = before?.protocol === step.protocol ? keys.get(before.event)! : `${step.protocol}-${step.cause || step.event}`;
    keys.set(step.event, key);
    count.set(key, (count.get(key) ?? 0) + 1);
  }
  for (const [event, key] of keys) if (count.get(key)! < 2) keys.delete(event);
  return keys;
}

function placeRows(steps: readonly SequenceStep[], folds: ReadonlyMap<number, string>, options: Options, x: ReadonlyMap<string, number>, width: number): Row[] {
  const rows: Row[] = [];
  const folded = new Map<string, FoldRow>();
  let y = TOP;
  let endNs = steps[0]?.t_ns ?? 0;
  const gap = (step: SequenceStep) => {
    if (step.t_ns - endNs >= GAP_NS) {
      rows.push({ kind: 'gap', key: `gap-${step.event}`, y, tNs: step.t_ns, ns: step.t_ns - endNs });
      y += GAP_HEIGHT;
    }
    endNs = Math.max(endNs, step.t_ns);
  };
  for (const step of steps) {
    const key = folds.get(step.event);
    const fold = key === undefined ? undefined : folded.get(key);
    if (fold) {
      fold.members.push(step);
      fold.x1 = Math.min(fold.x1, x.get(step.source)!, x.get(step.target)!);
      fold.x2 = Math.max(fold.x2, x.get(step.source)!, x.get(step.target)!);
      if (!fold.open) continue;
    }
    gap(step);
    if (key !== undefined && !fold) {
      const xs = [x.get(step.source)!, x.get(step.target)!];
      const made: FoldRow = { kind: 'fold', key, y, tNs: step.t_ns, members: [step], open: options.opened.has(key), x1: Math.min(...xs), x2: Math.max(...xs) };
      rows.push(made);
      folded.set(key, made);
      y += STEP_HEIGHT;
      if (!made.open) continue;
    }
    rows.push(stepRow(step, y, options, x, width));
    endNs = Math.max(endNs, step.arrives_ns);
    y += STEP_HEIGHT;
  }
  return rows;
}

export function stepRow(step: SequenceStep, y: number, options: Pick<Options, 'numbers' | 'words'>, x: ReadonlyMap<string, number>, width: number): StepRow {
  const x1 = x.get(step.source)!;
  const x2 = x.get(step.target)!;
  const number = options.numbers.get(step.event) ?? 0;
  const words = options.words(step, number);
  const text = words.length > MAX_CHARS ? `${words.slice(0, MAX_CHARS - 1)}…` : words;
  // Room for the duration, which may follow an answer's text.
  const need = textWidth(text) + (number ? 30 : 0) + (step.part === 'response' || step.part === 'error' ? 80 : 0);
  const own = step.source === step.target;
  const left = Math.min(x1, x2) + (own ? 34 : 14);
  const right = Math.max(x1, x2) - (own ? 16 : 14);
  const anchor = left + need <= width - 8 || right - need < 8 ? 'start' : 'end';
  return { kind: 'step', key: `step-${step.event}`, y, tNs: step.t_ns, step, x1, x2, label: { number, text, x: anchor === 'start' ? left : right, anchor }, tookNs: null };
}

/** The approximate width of a text; Hangul is wider than Latin. */
export function textWidth(text: string): number {
  let units = 0;
  for (const letter of text) units += letter > '\u2e80' ? TEXT * 0.93 : TEXT * 0.56;
  return units;
}

const ASKS = ['request', 'stream'];
const ANSWERS = ['response', 'error', 'end'];

/** A bar begins where a request arrives and ends with its answer, or with the last message of a stream. */
function barsOf(rows: readonly Row[], x: ReadonlyMap<string, number>): Bar[] {
  const open = new Map<string, { bar: Bar; stream: boolean }>();
  const bars: Bar[] = [];
  const openBars = new Map<string, Bar[]>();
  rows.forEach((row, index) => {
    if (row.kind !== 'step' || row.step.call === 0) return;
    const { step } = row;
    if (ASKS.includes(step.part) && !(step.part === 'stream' && step.protocol === 'api')) {
      const here = (openBars.get(step.target) ?? []).filter((bar) => bar.to === null);
      const bar: Bar = { lifeline: step.target, x: x.get(step.target)! + here.length * (BAR * 0.6), from: index, to: null };
      bars.push(bar);
      openBars.set(step.target, [...here, bar]);
      open.set(`${step.call} ${step.target} ${step.source}`, { bar, stream: step.part === 'stream' });
      return;
    }
    const found = open.get(`${step.call} ${step.source} ${step.target}`);
    if (found && (ANSWERS.includes(step.part) || (found.stream && step.part === 'item'))) found.bar.to = index;
  });
  return bars;
}

/** Sets the response time of each answer, from the caller's point of view. */
function tellHowLong(rows: readonly Row[]): void {
  const asked = new Map<string, SequenceStep>();
  for (const row of rows) {
    if (row.kind !== 'step') continue;
    const { step } = row;
    if (step.part === 'request') asked.set(`${step.call} ${step.target} ${step.source}`, step);
    const request = step.part === 'response' || step.part === 'error' ? asked.get(`${step.call} ${step.source} ${step.target}`) : undefined;
    if (request) row.tookNs = step.arrives_ns - request.t_ns;
  }
}

/** The number of rows up to an instant. */
export function rowsAt(rows: readonly Row[], ns: number): number {
  let low = 0;
  let high = rows.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (rows[middle]!.tNs <= ns) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The lower edge of the `count`-th row. */
export function heightOf(rows: readonly Row[], count: number): number {
  const last = rows[count - 1];
  return last ? last.y + (last.kind === 'gap' ? GAP_HEIGHT : STEP_HEIGHT) : 0;
}

/** The rows within a vertical range, among the first `count`. `to` is exclusive. */
export function rowsBetween(rows: readonly Row[], count: number, top: number, bottom: number): { from: number; to: number } {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (heightOf(rows, middle + 1) > top) high = middle;
    else low = middle + 1;
  }
  let to = low;
  while (to < count && rows[to]!.y < bottom) to += 1;
  return { from: low, to };
}
