import { expect, it } from 'vitest';
import { alongPath, type Point, type Rect } from '../../pictures/figure/geometry';
import { type Ends, inOneColumn, layered } from './mapLayout';

const ids = ['front', 'checkout', 'cart', 'redis', 'mail', 'ads'];
const lines: Ends[] = [
  ['front', 'checkout'],
  ['front', 'cart'],
  ['front', 'redis'],
  ['front', 'ads'],
  ['checkout', 'cart'],
  ['checkout', 'mail'],
  ['cart', 'redis'],
  ['mail', 'front'],
];
const isIn = ({ x, y }: Point, rect: Rect) =>
  x > rect.x + 0.01 && x < rect.x + rect.w - 0.01 && y > rect.y && y < rect.y + rect.h;
const halved = (way: Point[]) =>
  way.flatMap((point, at) => [
    { x: (point.x + (way[at - 1] ?? point).x) / 2, y: (point.y + (way[at - 1] ?? point).y) / 2 },
    point,
  ]);

it.each([
  ['in layers', layered(ids, lines)],
  ['in a large room', layered(ids, lines, { w: 200, h: 60 })],
  ['with low boxes', layered(ids, lines, undefined, 1)],
  ['with narrow boxes', layered(ids, lines, undefined, 2)],
  ['in one column', inOneColumn(ids, lines)],
])('lets no line cross a box, also in a circle of calls: %s', (_, { rects, ways, w, h }) => {
  const points = ways.flatMap((way) => halved(alongPath(way, 'x')));
  expect(points.filter((point) => [...rects.values()].some((rect) => isIn(point, rect)))).toEqual([]);
  expect(
    [...rects.values()].filter(
      (rect) => rect.x < 0 || rect.y < 0 || rect.x + rect.w > w + 0.01 || rect.y + rect.h > h + 0.01,
    ),
  ).toEqual([]);
});
