import { expect, test } from 'vitest';
import { barsOf } from './storyBars';

const lines = (...spans: [number, number][]) => spans.map(([start_ns, end_ns]) => ({ start_ns, end_ns }));

test('bars share one axis, without the time in which nothing goes on', () => {
  expect(barsOf(lines([100, 100], [100, 110], [900, 930]))).toEqual([{ start: 0, width: 0 }, { start: 0, width: 0.25 }, { start: 0.25, width: 0.75 }]);
});

test('lines that overlap keep their places', () => {
  expect(barsOf(lines([5, 10], [0, 20]))).toEqual([{ start: 0.25, width: 0.25 }, { start: 0, width: 1 }]);
});

test('a story of one instant has no widths', () => {
  expect(barsOf(lines([7, 7]))).toEqual([{ start: 0, width: 0 }]);
});
