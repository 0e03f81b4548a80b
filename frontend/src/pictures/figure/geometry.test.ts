import { expect, it } from 'vitest';
import { spread, straight } from './geometry';

it('leaves labels where they are wanted if there is room', () => {
  expect(spread([{ at: 80, size: 10 }, { at: 20, size: 10 }], 0, 100)).toEqual([80, 20]);
});

it('moves labels apart that want the same place, and keeps them inside', () => {
  expect(spread([{ at: 50, size: 10 }, { at: 50, size: 10 }], 0, 100)).toEqual([45, 55]);
  expect(spread([{ at: 99, size: 10 }, { at: 100, size: 20 }, { at: 0, size: 10 }], 0, 100)).toEqual([75, 90, 5]);
});

it('joins the facing sides of two boxes', () => {
  const box = { x: 0, y: 0, w: 10, h: 10 };
  expect(straight({ ...box, x: 30 }, box, 2)).toEqual([{ x: 30, y: 7 }, { x: 10, y: 7 }]);
  expect(straight(box, { x: -50, y: 40, w: 200, h: 10 })).toEqual([{ x: 5, y: 10 }, { x: 5, y: 40 }]);
});
