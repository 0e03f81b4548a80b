import { expect, it } from 'vitest';
import { dotPath } from './dots';

it('draws a Pod around its position, at the given scale', () => {
  expect(dotPath('running', 100, 50, 1)).toBe('M91.5 50A8.5 8.5 0 1 1 108.5 50A8.5 8.5 0 1 1 91.5 50Z');
  expect(dotPath('failed', 10, 20, 0.5)).toBe('M6.5 16.5L13.5 23.5M13.5 16.5L6.5 23.5');
});
