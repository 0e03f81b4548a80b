import { beforeEach, expect, it, vi } from 'vitest';
import { route, VIEWS } from '../state/route.svelte';
import { ENTRIES, keyOf } from './entries';
import { keyboard, pointer } from './keyboard';
import { presentation } from '../settings/presentation.svelte';

/** A fake focused element with only what `keyboard` reads. */
function control(tag: string, type = '') {
  const is = (selector: string) => selector === tag || (tag === 'input' && selector.startsWith('input:not(') && !selector.includes(`[type=${type}]`));
  return { closest: (selectors: string) => (selectors.split(/, (?![^(]*\))/).some(is) ? {} : null) };
}

/** Whether the shortcut was handled. */
function obeys(target: object, key = 'p'): boolean {
  const event = { key, target, preventDefault: vi.fn() };
  keyboard(event as unknown as KeyboardEvent);
  return event.preventDefault.mock.calls.length > 0;
}

beforeEach(() => {
  vi.stubGlobal('document', { querySelector: () => null, documentElement: {} });
  obeys(control('body'), 'Tab');
  presentation.on = false;
});

it.each([['select', ''], ['input', 'range'], ['input', 'checkbox']])('handles shortcuts after a click on a %s %s, except the arrow keys', (tag, type) => {
  expect(obeys(control(tag, type))).toBe(false);
  pointer();
  expect([obeys(control(tag, type)), presentation.on]).toEqual([true, true]);
  expect(obeys(control(tag, type), 'ArrowRight')).toBe(false);
  obeys(control(tag, type), 'Tab');
  expect(obeys(control(tag, type))).toBe(false);
});

it('handles shortcuts while the timeline has the focus', () => expect(obeys(control('[role=slider]'))).toBe(true));

it.each([['textarea', ''], ['input', 'text'], ['dialog', '']])('leaves all keys to a %s %s', (tag, type) => {
  pointer();
  expect(obeys(control(tag, type))).toBe(false);
});

it('has a separate key for each entry, also on a Korean keyboard', () => {
  vi.stubGlobal('history', { pushState: () => undefined });
  vi.stubGlobal('location', { hash: '' });
  expect(ENTRIES.flatMap(({ views }) => views).sort()).toEqual([...VIEWS].sort());
  for (const entry of ENTRIES) {
    const keys = keyOf(entry).split(' ');
    const event = { key: 'Process', code: `Digit${keys.at(-1)}`, shiftKey: keys.length > 1, target: control('body'), preventDefault: vi.fn() };
    keyboard(event as unknown as KeyboardEvent);
    expect(route.view).toBe(entry.views[0]);
  }
});

it('recognizes letter keys in any keyboard layout', () => {
  keyboard({ key: 'ㅔ', code: 'KeyP', target: control('body'), preventDefault: vi.fn() } as unknown as KeyboardEvent);
  expect(presentation.on).toBe(true);
});
