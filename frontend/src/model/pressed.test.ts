import { expect, it } from 'vitest';
import { numberOf, pressed } from './pressed';

it.each([
  ['b', 'KeyB', false, 'b'],
  ['B', 'KeyB', true, 'b'],
  ['ㅠ', 'KeyB', false, 'b'],
  ['Process', 'KeyB', false, 'b'],
  ['ㄲ', 'KeyR', true, 'r'],
  ['₩', 'Backquote', false, '`'],
  ['Process', 'BracketLeft', false, '['],
  ['Process', 'Slash', true, '?'],
  ['Process', 'Comma', false, ','],
  ['a', 'KeyQ', false, 'a'], // a French keyboard
  ['PageDown', 'PageDown', false, 'PageDown'],
  [' ', 'Space', false, ' '],
])('reads "%s" from %s (Shift: %s) as "%s"', (key, code, shiftKey, expected) => {
  expect(pressed({ key, code, shiftKey })).toBe(expected);
});

it.each([
  ['3', 'Digit3', false, 3],
  ['Process', 'Digit3', false, 3],
  [')', 'Digit0', true, 10],
  ['@', 'Digit2', true, 12],
  ['4', 'Numpad4', false, 4],
  ['a', 'KeyA', false, null],
])('reads "%s" from %s (Shift: %s) as the number %s', (key, code, shiftKey, expected) => {
  expect(numberOf({ key, code, shiftKey })).toBe(expected);
});
