import { expect, it } from 'vitest';
import type { Point, Rect } from './geometry';
import { wayOut } from './wayOut';

const box = { x: 0, y: 40, w: 40, h: 80 };
const way = (obstacles: Rect[], taken: Point[][] = [], frames: Rect[] = []) =>
  wayOut(box, { x: 40, y: 80 }, 200, { obstacles: [box, ...obstacles], frames, taken, height: 200, em: 10 });
const crosses = (points: Point[], { x, y, w, h }: Rect) =>
  points.slice(1).some((to, at) => {
    const from = points[at]!;
    return (
      Math.min(from.x, to.x) < x + w &&
      Math.max(from.x, to.x) > x &&
      Math.min(from.y, to.y) < y + h &&
      Math.max(from.y, to.y) > y
    );
  });

it('goes straight if nothing is in the way', () => {
  expect(way([{ x: 60, y: 130, w: 40, h: 40 }])).toEqual([
    { x: 40, y: 80 },
    { x: 200, y: 80 },
  ]);
});

it('passes a short title in a straight line', () => {
  const title = { x: 50, y: 40, w: 12, h: 50 };
  expect([way([title]).length, crosses(way([title]), title)]).toEqual([2, false]);
});

it('leaves by the flank if a box stands close in front, and keeps off the way of another arrow', () => {
  const next = { ...box, x: 45 };
  const first = way([next]);
  const second = way([next], [first]);
  expect([crosses(first, next), crosses(second, next), first[0]!.x < 40]).toEqual([false, false, true]);
  expect(second.at(-1)).not.toEqual(first.at(-1));
});

it('passes the border of other things, and crosses it only if there is no way past it', () => {
  const [own, other] = [
    { x: -5, y: 30, w: 50, h: 100 },
    { x: 70, y: 30, w: 60, h: 100 },
  ];
  expect(crosses(way([], [], [own, other]), other)).toBe(false);
  expect(way([], [], [own, { ...other, y: 0, h: 200 }])).toEqual(way([]));
});
