import { expect, test } from 'vitest';
import type { Rect } from './geometry';
import { routeArrows, type Wanted } from './routes';

const EM = 10;
const sources = [0, 1, 2, 3].map((at) => ({ x: 0, y: at * 60, w: 50, h: 40 }));
const target = { x: 150, y: 80, w: 50, h: 60 };
const column = (x: number, items: Rect[]) => ({ rect: { x, y: 0, w: 50, h: 220 }, items });

/** The ways of arrows from the first sources to the target. */
function ways(...arrows: Partial<Wanted>[]) {
  const wanted = arrows.map((fields, at) => ({
    from: { id: `${at}`, rect: sources[at]!, column: 0 },
    to: { id: 'target', rect: target, column: 1 },
    ...{ w: 40, h: 15, head: 'ok', isThick: false, ...fields },
  }));
  const columns = [column(0, sources), column(150, [target])];
  const around = { obstacles: [...sources, target], frames: [], height: 220, em: EM };
  return routeArrows(wanted, columns, around).map(({ points }) => points);
}
const heads = (...arrows: Partial<Wanted>[]) => new Set(ways(...arrows).map((way) => way.at(-1)!.y)).size;

test('three or more arrows of one kind share their head, and others keep their own', () => {
  expect([heads({}, {}), heads({}, {}, {}, {}), heads({}, {}, {}, { head: 'bad' })]).toEqual([2, 1, 2]);
  expect(heads({ head: '' }, { head: '' }, { head: '' })).toBe(3);
});

test('a thick arrow bends before its label, and is straight from there to its head', () => {
  const [start, , ...rest] = ways({ isThick: true })[0]!;
  expect(new Set(rest.map(({ y }) => y)).size).toBe(1);
  expect(start!.y).toBeLessThan(rest[0]!.y);
});
