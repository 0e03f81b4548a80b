import { expect, it } from 'vitest';
import { longestFree, shareOf, windowOf } from './timebar';

it('shows the whole run or its last minutes, with some room for the future', () => {
  const young = windowOf(5e9, 5e9, null);
  expect(young.fromNs).toBe(5e9);
  expect(young.toNs / 1e9).toBeCloseTo(26.2, 1);
  const recent = windowOf(0, 1000e9, 300e9);
  expect(recent.fromNs).toBeLessThanOrEqual(700e9);
  expect(recent.fromNs).toBeGreaterThan(699e9);
  expect(shareOf(recent, 1000e9)).toBeCloseTo(0.942, 2);
});

it('moves in steps, so that marks stay in place between them', () => {
  const windows = new Set([...Array(1000).keys()].map((i) => JSON.stringify(windowOf(0, 60e9 + i * 1e6, null))));
  expect(windows.size).toBeLessThan(20);
});

it("finds room for a term's label between the icons of branches", () => {
  expect(longestFree(10, 90, [0, 100], 2)).toEqual([10, 90]);
  expect(longestFree(10, 90, [80, 40], 2)).toEqual([42, 78]);
  expect(longestFree(10, 90, [9, 91], 2)).toEqual([11, 89]);
  expect(longestFree(10, 12, [11], 2)).toEqual([10, 10]);
});
