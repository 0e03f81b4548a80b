import { expect, test } from 'vitest';
import { distinct, placesOf, widest } from './places';

/** Each version as its places show it; "_" is an empty place. */
const drawn = (...versions: string[]) =>
  versions.map((now) =>
    placesOf(
      [...now],
      versions.map((each) => [...each]),
      (id) => id,
    )
      .map((place) => place.now ?? '_')
      .join(''),
  );

test('what comes later has its place from the beginning', () => {
  expect(drawn('b', 'bd', 'abcd')).toEqual(['_b__', '_b_d', 'abcd']);
});

test('a thing takes the place of one that has gone, unless both are there at once', () => {
  expect(drawn('abc', 'ac', 'acd')).toEqual(['acb', 'ac_', 'acd']);
  expect(drawn('abc', 'abcd', 'acd')).toEqual(['abc_', 'abcd', 'a_cd']);
});

test('without versions each thing has its own place', () => {
  expect(placesOf(['a', 'b'], [], (id) => id)).toEqual([
    { id: 'a', now: 'a', versions: [] },
    { id: 'b', now: 'b', versions: [] },
  ]);
});

test('versions that differ only in digits take one room, that of the latest', () => {
  expect([...distinct(['14 s', null, '12 s', '9 s']).values()]).toEqual(['12 s', '9 s']);
});

test('an axis that grows is drawn as at its end, but not one that moves', () => {
  const range = (each: [number, number]) => each;
  expect(
    widest<[number, number]>(
      [0, 3],
      [
        [0, 3],
        [0, 9],
      ],
      range,
    ),
  ).toEqual([0, 9]);
  expect(
    widest<[number, number]>(
      [0, 3],
      [
        [0, 3],
        [6, 9],
      ],
      range,
    ),
  ).toEqual([0, 3]);
});
