import { expect, test } from 'vitest';
import type { PlayingLesson } from '../wire';
import { clusterSwitch } from './clusterSwitch';

/** The lesson's `step`, which is step `within` of the section `key`. */
const at = (step: number, key: string, within: number, more = {}) =>
  ({ lesson: { id: 'own' }, step, shown: { key, step: within }, away: null, ...more }) as PlayingLesson;
const away = { en: 'Away', ko: '곁가지' };

test.each([
  ['the first step', undefined, at(0, 'a', 0), null],
  ['the first step after another lesson', at(5, 'z', 1, { lesson: { id: 'other' } }), at(0, 'a', 0), null],
  ['the next step on one cluster', at(0, 'a', 0), at(1, 'a', 1), null],
  ['the next section', at(1, 'a', 1), at(2, 'b', 0), 'fresh'],
  ['the same scene twice in a row', at(1, 'a', 1), at(2, 'a', 0), 'fresh'],
  ['joining at the start of a section', undefined, at(2, 'b', 0), 'fresh'],
  ['a link into a later section', at(0, 'a', 0), at(3, 'b', 1), 'fresh'],
  ['going back', at(2, 'b', 0), at(1, 'a', 1), 'earlier'],
  ['starting a detour', at(0, 'a', 0), at(0, 'd', 0, { away }), 'fresh'],
  ['within a detour', at(1, 'd', 0, { away }), at(1, 'd', 1, { away }), null],
  ['returning from a detour', at(1, 'd', 1, { away }), at(1, 'a', 1), 'earlier'],
  ['returning from the live cluster', at(1, 'a', 1, { away, is_live: true }), at(1, 'a', 1), 'earlier'],
  ['an exercise', at(1, 'a', 1), at(2, 'b', 0, { exercise: 'dns-down' }), null],
])('%s', (_, before, now, expected) => expect(clusterSwitch(before, now, 'raft')).toBe(expected));

test('a summary shows no cluster', () =>
  expect(clusterSwitch(at(1, 'a', 1), at(2, 'b', 0), 'pictures/summary')).toBeNull());
