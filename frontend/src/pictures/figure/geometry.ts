/** Rectangles, and labels that keep their distance. Pure functions, except for `rectIn`. */

export interface Point {
  x: number;
  y: number;
}

export interface Rect extends Point {
  w: number;
  h: number;
}

export const middle = ({ x, y, w, h }: Rect): Point => ({ x: x + w / 2, y: y + h / 2 });
export const clamp = (value: number, low: number, high: number): number => Math.max(low, Math.min(high, value));

/** The place of an element in a positioned ancestor, without transforms: also while it moves there. */
export function rectIn(element: HTMLElement, ancestor: HTMLElement): Rect {
  const rect = { x: 0, y: 0, w: element.offsetWidth, h: element.offsetHeight };
  for (let at: HTMLElement | null = element; at && at !== ancestor; at = at.offsetParent as HTMLElement | null) {
    rect.x += at.offsetLeft + (at === element ? 0 : at.clientLeft);
    rect.y += at.offsetTop + (at === element ? 0 : at.clientTop);
  }
  return rect;
}

/** Centres for items on a line, as near to where they are wanted as possible, between `low` and `high`, without overlap. */
export function spread(items: readonly { at: number; size: number }[], low: number, high: number): number[] {
  const order = items.map((_, index) => index).sort((a, b) => items[a]!.at - items[b]!.at);
  const runs: { members: number[]; size: number; start: number }[] = [];
  const startOf = (members: number[], size: number) => {
    let offset = 0;
    let sum = 0;
    for (const index of members) {
      sum += items[index]!.at - offset - items[index]!.size / 2;
      offset += items[index]!.size;
    }
    return clamp(sum / members.length, low, high - size);
  };
  for (const index of order) {
    let run = { members: [index], size: items[index]!.size, start: startOf([index], items[index]!.size) };
    for (let last = runs.at(-1); last && last.start + last.size > run.start; last = runs.at(-1)) {
      runs.pop();
      const [members, size] = [[...last.members, ...run.members], last.size + run.size];
      run = { members, size, start: startOf(members, size) };
    }
    runs.push(run);
  }
  const centres: number[] = [];
  for (const { members, start } of runs) {
    let offset = start;
    for (const index of members) {
      centres[index] = offset + items[index]!.size / 2;
      offset += items[index]!.size;
    }
  }
  return centres;
}

/** A line between the facing sides of two rectangles, moved sideways by `shift`. It is level or upright if it can be. */
export function straight(from: Rect, to: Rect, shift = 0): [Point, Point] {
  const [left, right] = [Math.max(from.x, to.x), Math.min(from.x + from.w, to.x + to.w)];
  const [top, bottom] = [Math.max(from.y, to.y), Math.min(from.y + from.h, to.y + to.h)];
  if (top < bottom) {
    const y = (top + bottom) / 2 + shift;
    return from.x < to.x ? [{ x: from.x + from.w, y }, { x: to.x, y }] : [{ x: from.x, y }, { x: to.x + to.w, y }];
  }
  const [fromX, toX] = left < right ? [(left + right) / 2, (left + right) / 2] : [middle(from).x, middle(to).x];
  const [fromY, toY] = from.y < to.y ? [from.y + from.h, to.y] : [from.y, to.y + to.h];
  return [{ x: fromX + shift, y: fromY }, { x: toX + shift, y: toY }];
}

/** An SVG path through points. `bend`: the direction in which slanted pieces begin and end. */
export function pathOf(points: readonly Point[], bend?: 'x' | 'y'): string {
  return points
    .map(({ x, y }, index) => {
      const last = points[index - 1];
      if (!last) return `M${x} ${y}`;
      if (!bend || last.x === x || last.y === y) return `L${x} ${y}`;
      const half = { x: (last.x + x) / 2, y: (last.y + y) / 2 };
      return bend === 'x' ? `C${half.x} ${last.y} ${half.x} ${y} ${x} ${y}` : `C${last.x} ${half.y} ${x} ${half.y} ${x} ${y}`;
    })
    .join('');
}

/** Points on the path of `pathOf`, near enough to each other to move along it. */
export function alongPath(points: readonly Point[], bend?: 'x'): Point[] {
  return points.flatMap((point, index) => {
    const last = points[index - 1];
    if (!last || !bend || last.y === point.y) return [point];
    return [0.2, 0.4, 0.6, 0.8, 1].map((at) => ({ x: last.x + (point.x - last.x) * (1.5 * at * (1 - at) + at ** 3), y: last.y + (point.y - last.y) * at ** 2 * (3 - 2 * at) }));
  });
}
