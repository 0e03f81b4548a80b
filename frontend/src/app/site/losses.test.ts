import { expect, it } from 'vitest';
import { lossOf } from './losses';

const WEBKIT = 'AppleWebKit/605.1.15 (KHTML, like Gecko)';
const SAFARI = { userAgent: `Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) ${WEBKIT} Version/18.5 Safari/605.1.15` };
const CHROME = { userAgent: 'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36' };
const NOTHING = { isEmbedded: false, isOfClass: false, isExercise: false, hasChanges: false };

it.each([
  ['Safari', SAFARI, 'week'],
  ['Chrome on an iPhone', { userAgent: `Mozilla/5.0 (iPhone) ${WEBKIT} CriOS/140.0 Mobile/15E148 Safari/604.1` }, 'week'],
  ['the Home Screen', { ...SAFARI, standalone: true }, null],
  ['Chrome', CHROME, null],
  ['Firefox', { userAgent: 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0' }, null],
])('an exercise in %s', (_, browser, loss) => expect(lossOf({ ...NOTHING, isExercise: true }, browser)).toBe(loss));

it.each([
  ['a visitor who only watches', {}, null],
  ['a changed cluster', { hasChanges: true }, 'week'],
  ['an exercise that a class’s server keeps', { isOfClass: true, isExercise: true, hasChanges: true }, null],
  ['a student’s own branch', { isOfClass: true, hasChanges: true }, 'week'],
  ['a scene in slides', { isEmbedded: true, hasChanges: true }, null],
])('in Safari: %s', (_, work, loss) => expect(lossOf({ ...NOTHING, ...work }, SAFARI)).toBe(loss));

it.each([SAFARI, CHROME])('an embedded exercise is lost at a reload', (browser) => {
  expect(lossOf({ ...NOTHING, isEmbedded: true, isExercise: true }, browser)).toBe('reload');
});
