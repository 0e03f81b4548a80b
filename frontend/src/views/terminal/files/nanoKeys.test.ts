import { expect, test } from 'vitest';
import { nanoKeyOf } from './nanoKeys';

const named = (key: string, held: object, isMac = false) => nanoKeyOf({ key, code: '', ctrlKey: false, altKey: false, metaKey: false, shiftKey: false, ...held }, isMac);

test('commands have the names that nano gives them', () => {
  expect([named('g', { ctrlKey: true }), named('_', { ctrlKey: true, shiftKey: true }), named('ㅎ', { ctrlKey: true, code: 'KeyG' }), named('6', { altKey: true })]).toEqual(['^G', '^_', '^G', 'M-6']);
});

test('typing and the keys of the browser are no commands', () => {
  expect([named('g', {}), named('@', { ctrlKey: true, altKey: true }), named('|', { altKey: true }, true), named('-', { ctrlKey: true }), named('V', { ctrlKey: true, shiftKey: true }), named('Control', { ctrlKey: true })].join('')).toBe('');
});
