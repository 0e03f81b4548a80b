import { expect, test } from 'vitest';
import { finalSound } from './particles';

test("a name that is also a property of JavaScript's objects is read like any other word", () => {
  expect(finalSound('constructor')).toBe(finalSound('destructor'));
});
