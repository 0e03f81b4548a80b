import { expect, it } from 'vitest';
import { minutesText, timeLeft } from './timetable';

const parts = [5, 20, 3].map((minutes) => ({ title: { en: '', ko: '' }, minutes, first: 0, has_opening: false, summary: [] }));

it('counts what is left by the timetable, so that an overrun shortens the next part', () => {
  expect(timeLeft(parts, 0, 420)).toEqual({ part: -120, lesson: 1260 });
  expect(timeLeft(parts, 1, 420).part).toBe(1080);
});

it('writes minutes and seconds', () => expect([0, -0.4, 65.9, -120, 3600].map(minutesText)).toEqual(['0:00', '0:00', '1:05', '−2:00', '60:00']));
