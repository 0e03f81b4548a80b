/** The workers' places, zone by zone. Rows and columns depend only on their numbers. Pure functions. */
import type { Rect } from '../../../pictures/figure/geometry';
import { cellOf, rect } from './rects';

export interface Zone {
  name: string;
  workers: readonly string[];
}

export interface Grid {
  zones: { name: string; rect: Rect }[];
  workers: Map<string, Rect>;
  /** Between two columns. Wires run there. */
  gutter: number;
  /** It is more than was offered if the workers would otherwise get too low. */
  height: number;
}

/** The shape of the room for which rows and columns are chosen. */
const USUAL = { w: 72, h: 20 };
const MOST_IN_ONE_ROW = 6;
const [ZONE_NAME, ZONE_GAP, WIDEST] = [1.45, 0.5, 32];

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
const linesOf = (zones: readonly Zone[], across: number) =>
  zones.map(({ workers }) => Math.ceil(workers.length / across));

function rowsFor(zones: readonly Zone[], count: number): number {
  const side = (rows: number) => Math.min(USUAL.w / sum(linesOf(zones, rows)), USUAL.h / rows);
  const choices = Array.from({ length: count <= MOST_IN_ONE_ROW ? 1 : 12 }, (_, at) => at + 1);
  return choices.reduce((best, rows) => (side(rows) > side(best) ? rows : best));
}

/** Zones stand side by side, or on a phone below each other. `lowest`: the least height of a few workers. */
export function gridOf(
  zones: readonly Zone[],
  area: Rect,
  isUpright: boolean,
  isFramed: boolean,
  lowest: number,
): Grid {
  const count = sum(zones.map(({ workers }) => workers.length));
  const gap = count > 40 ? 0.2 : 0.5;
  const [pad, foot] = isFramed ? [isUpright ? 0.2 : 0.4, ZONE_NAME] : [0, 0];
  const across = isUpright ? (count <= 8 ? 2 : count <= 40 ? 4 : 8) : rowsFor(zones, count);
  const lines = linesOf(zones, across);
  const gutter = isUpright && across === 2 ? 1.4 : gap;
  const least = count <= MOST_IN_ONE_ROW ? lowest : count <= 40 ? (isUpright ? 5 : 3.4) : isUpright ? 3 : 1.9;
  /** The length of one worker, if `cells` of them in `frames` zones share `room`. */
  const share = (room: number, cells: number, frames: number, padding: number, between: number) =>
    (room - frames * padding - (frames - 1) * ZONE_GAP - (cells - frames) * between) / cells;
  const [alongZones, alone] = [
    [sum(lines), zones.length],
    [across, 1],
  ] as const;
  const [[columns, wide], [rows, high]] = isUpright ? [alone, alongZones] : [alongZones, alone];
  const fullWidth = share(area.w, columns, wide, 2 * pad, gutter);
  const [w, h] = [Math.min(WIDEST, fullWidth), Math.max(least, share(area.h, rows, high, pad + foot, gap))];

  const grid: Grid = { zones: [], workers: new Map(), gutter, height: area.h };
  let [x, y] = [area.x + ((fullWidth - w) * columns) / 2, area.y];
  zones.forEach(({ name, workers }, number) => {
    const [ownColumns, ownRows] = isUpright ? [across, lines[number]!] : [lines[number]!, across];
    const inner = rect(x + pad, y + pad, ownColumns * (w + gutter) - gutter, ownRows * (h + gap) - gap);
    const frame = rect(x, y, inner.w + 2 * pad, inner.h + pad + foot);
    if (isFramed) grid.zones.push({ name, rect: frame });
    workers.forEach((worker, at) => grid.workers.set(worker, cellOf(inner, ownColumns, ownRows, at, gutter, gap)));
    grid.height = Math.max(area.h, y + frame.h - area.y);
    if (isUpright) y += frame.h + ZONE_GAP;
    else x += frame.w + ZONE_GAP;
  });
  return grid;
}
