import { expect, it } from 'vitest';
import { placeOf } from './placing';

const at = (left: number, top: number) => ({ left, right: left + 100, top, bottom: top + 40 });
const POPUP = { width: 370, height: 300 };
const [LAPTOP, PHONE] = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];

it.each([
  ['to the right', at(100, 200), LAPTOP, { left: 208, top: 200 }],
  ['to the left and higher in the corner', at(1100, 650), LAPTOP, { left: 722, top: 412 }],
  ['below the top bar', at(500, 5), LAPTOP, { left: 500, top: 53 }],
  ['above on a phone', at(200, 700), PHONE, { left: 12, top: 392 }],
])('opens %s', (_, anchor, window, expected) => {
  expect(placeOf(anchor, POPUP, window)).toEqual(expected);
});
