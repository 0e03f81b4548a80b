/**
 * The ways of a graph's arrows, from left to right. Every arrow has a place of its own in a gap between two columns, where
 * its label stands, so that no line crosses a word. Pure functions.
 */
import { groupBy } from '../../model/groupBy';
import { clamp, middle, type Point, type Rect, spread, straight } from './geometry';
import { type Surroundings, wayOut } from './wayOut';

export interface End {
  id: string;
  rect: Rect;
  column: number;
}

export interface Wanted {
  from: End;
  to: End;
  /** The size of its label; 0 without one. */
  w: number;
  h: number;
  /** Three or more arrows with the same kind of head share one where they reach a box. "": it is never shared. */
  head: string;
  isThick: boolean;
}

export interface Way {
  points: Point[];
  label: Point;
}

export interface Column {
  rect: Rect;
  items: Rect[];
}

/** In em: the straight piece that holds a head, and how far a single arrow keeps from a box's corners. */
const [RUN, THICK_RUN, CORNER] = [0.7, 1.2, 1.4];
const LEAST_SHARING = 3;

/** The gap with an arrow's label, by the column at its left; -1 for an arrow within a column. */
export const gapOf = (from: number, to: number): number => (from === to ? -1 : from < to ? from : from - 1);

/** `obstacles`: all boxes, also those inside borders, and the words of borders. */
export function routeArrows(arrows: readonly Wanted[], columns: readonly Column[], { obstacles, frames, height, em }: Omit<Surroundings, 'taken'>): Way[] {
  const levels = labelLevels(arrows, columns.length, height, em);
  const port = ports(arrows, levels, em);
  const taken: Point[][] = [];
  const out = (box: Rect, start: Point, edge: number) => {
    taken.push(wayOut(box, start, edge, { obstacles, frames, taken, height, em }));
    return [...taken.at(-1)!];
  };
  return arrows.map((arrow, index) => {
    const { from, to } = arrow;
    if (from.column === to.column) return withinColumn(arrow, arrows, em);
    const way = Math.sign(to.column - from.column);
    const near = ({ x, w }: Rect) => (way > 0 ? x : x + w);
    const far = ({ x, w }: Rect) => (way > 0 ? x + w : x);
    const [start, end, y] = [port.get(`${index} from`)!, port.get(`${index} to`)!, levels[index]!];
    const leaves = far(columns[from.column]!.rect);
    const x = (leaves + near(columns[from.column + way]!.rect)) / 2;
    const points = out(from.rect, { x: far(from.rect), y: start }, leaves);
    if (arrow.w > 0) points.push({ x: x - (way * arrow.w) / 2, y }, { x: x + (way * arrow.w) / 2, y });
    for (let column = from.column + way; column !== to.column; column += way) {
      const { rect, items } = columns[column]!;
      const free = freeLevel(items, y, em);
      points.push({ x: near(rect), y: free }, { x: far(rect), y: free });
    }
    points.push(...out(to.rect, { x: near(to.rect), y: end }, near(columns[to.column]!.rect) - way * em * (arrow.isThick ? THICK_RUN : RUN)).reverse());
    return { points, label: { x, y } };
  });
}

function withinColumn({ from, to, w, h }: Wanted, arrows: readonly Wanted[], em: number): Way {
  const hasReverse = arrows.some((other) => other.from.id === to.id && other.to.id === from.id);
  const side = hasReverse ? (from.id < to.id ? -1 : 1) : 0;
  const [start, end] = straight(from.rect, to.rect, side * em * 0.7);
  const label = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
  if (start.y === end.y) label.y += (side || -1) * (h / 2 + em * 0.2);
  else label.x += (side || 1) * (w / 2 + em * 0.5);
  return { points: [start, end], label };
}

/** A label stands level with the end that has fewer arrows, so that it is clear which one it belongs to.
 * A thick arrow has no room to bend before its head, so its label stands level with its target. */
function labelLevels(arrows: readonly Wanted[], columns: number, height: number, em: number): number[] {
  const levels: number[] = [];
  for (let gap = 0; gap < columns - 1; gap += 1) {
    const here = arrows.flatMap((arrow, index) => (gapOf(arrow.from.column, arrow.to.column) === gap ? [{ arrow, index }] : []));
    const count = ({ id }: End) => here.filter(({ arrow }) => arrow.from.id === id || arrow.to.id === id).length;
    const wanted = here.map(({ arrow: { from, to, h, isThick } }, order) => {
      const more = count(from) - count(to) || from.rect.h - to.rect.h;
      const [a, b] = [middle(from.rect).y, middle(to.rect).y];
      const reach = Math.max(0, to.rect.h / 2 - CORNER * em);
      return { at: (isThick ? clamp(a, b - reach, b + reach) : more > 0 ? b : more < 0 ? a : (a + b) / 2) + order * 1e-3, size: h + em * 0.35 };
    });
    spread(wanted, 0, height).forEach((level, order) => (levels[here[order]!.index] = level));
  }
  return levels;
}

/** The height at which each arrow touches the sides of its boxes. */
function ports(arrows: readonly Wanted[], levels: readonly number[], em: number): Map<string, number> {
  const sides = new Map<string, { key: string; rect: Rect; at: number; head: string }[]>();
  arrows.forEach(({ from, to, head }, index) => {
    if (from.column === to.column) return;
    for (const [name, end, other] of [['from', from, to], ['to', to, from]] as const) {
      const side = `${end.id} ${other.column > end.column}`;
      sides.set(side, [...(sides.get(side) ?? []), { key: `${index} ${name}`, rect: end.rect, at: levels[index]!, head: name === 'to' ? head : '' }]);
    }
  });
  const found = new Map<string, number>();
  for (const side of sides.values()) {
    const { y, h } = side[0]!.rect;
    const isShared = (head: string) => head !== '' && side.filter((each) => each.head === head).length >= LEAST_SHARING;
    const places = [...groupBy(side, ({ key, head }) => (isShared(head) ? head : key)).values()];
    const size = Math.min(em, h / (places.length + 1));
    const margin = clamp((h - size * places.length) / 2, 0, em * (CORNER - 0.5));
    const wanted = places.map((ends) => ({ at: ends.reduce((sum, { at }) => sum + at, 0) / ends.length, size }));
    spread(wanted, y + margin, y + h - margin).forEach((at, index) => places[index]!.forEach(({ key }) => found.set(key, at)));
  }
  return found;
}

/** The nearest height at which a line passes the items of a column. */
function freeLevel(items: readonly Rect[], wanted: number, em: number): number {
  const margin = em * 0.45;
  const isFree = (y: number) => items.every((item) => y <= item.y - margin || y >= item.y + item.h + margin);
  const places = [wanted, ...items.flatMap((item) => [item.y - margin, item.y + item.h + margin])].filter(isFree);
  return places.sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))[0] ?? wanted;
}
