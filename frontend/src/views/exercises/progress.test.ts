import { expect, it } from 'vitest';
import { endingOf } from './progress';

it('says who or what has ended a sitting', () => {
  expect(endingOf({ is_closed: true, is_time_up: false })).toBe('exam.closedEarly');
  expect(endingOf({ is_closed: false, is_time_up: true })).toBe('exam.timeUp');
  expect(endingOf({ is_closed: false, is_time_up: false })).toBe('exam.over');
});
