/** Geometry of the timeline, as pure functions. */
import type { Mark } from '../wire';

export interface Window {
  fromNs: number;
  toNs: number;
}

const MIN_NS = 20e9;
/** The window moves and grows in steps of this share of its length (or half of it): less than two pixels. */
const STEP = 1 / 512;

/** What the bar shows: the whole run or its last minutes, with some room for the future. */
export function windowOf(horizonNs: number, endNs: number, spanNs: number | null): Window {
  const wanted = spanNs === null ? horizonNs : Math.max(horizonNs, endNs - spanNs);
  const length = Math.max(MIN_NS, endNs - wanted) * 1.06;
  const step = 2 ** Math.floor(Math.log2(length)) * STEP;
  const fromNs = spanNs === null ? horizonNs : Math.max(horizonNs, Math.floor(wanted / step) * step);
  return { fromNs, toNs: fromNs + Math.ceil(length / step) * step };
}

export function shareOf(window: Window, t: number): number {
  return (t - window.fromNs) / (window.toNs - window.fromNs);
}

export function instantAt(window: Window, share: number): number {
  return window.fromNs + share * (window.toNs - window.fromNs);
}

/** The longest part of a span that has none of the points in it, each of which takes `half` on both sides. */
export function longestFree(from: number, to: number, points: readonly number[], half: number): [from: number, to: number] {
  const inside = points.filter((point) => point > from - half && point < to + half).sort((a, b) => a - b);
  const parts = [from, ...inside.map((point) => point + half)].map((start, at): [number, number] => [start, at < inside.length ? inside[at]! - half : to]);
  return parts.reduce((best, part) => (part[1] - part[0] > best[1] - best[0] ? part : best), [from, from]);
}

export interface PlacedMark {
  mark: Mark;
  share: number;
  /** Whether there is room for its label. */
  worded: boolean;
  /** So close to the right edge that its label must end at the mark. */
  late: boolean;
}

/** Prominent marks get a label if none is too near; newer labels win. */
export function placeMarks(marks: readonly Mark[], window: Window, wordShare: number): PlacedMark[] {
  const placed: PlacedMark[] = [];
  let free = Infinity;
  let last = Infinity;
  for (let i = marks.length - 1; i >= 0; i -= 1) {
    const mark = marks[i]!;
    const share = shareOf(window, mark.t_ns);
    if (share < 0) break;
    if (share > 1 || mark.kind === 'request') continue;
    const late = share > 1 - wordShare / 2;
    const worded = mark.prominent && (late ? share : share + wordShare / 2) < free && share > wordShare / 3;
    if (!worded && last - share < 0.004) continue;
    if (worded) free = share - (late ? wordShare : wordShare / 2);
    last = share;
    placed.push({ mark, share, worded, late });
  }
  return placed.reverse();
}
