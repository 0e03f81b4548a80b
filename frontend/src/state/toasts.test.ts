import { expect, it } from 'vitest';
import { toasts } from './toasts.svelte';

it('shows an error once, however many requests have it', () => {
  for (const text of ['no answer', 'other', 'no answer']) toasts.say(text, true);
  expect(toasts.items.map(({ text }) => text)).toEqual(['other', 'no answer']);
});
