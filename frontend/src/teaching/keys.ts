/** The keys of a lesson, on the projector and in the presenter's window. They come before the page's own. */
import { access } from '../access/access.svelte';
import { isInFileEditor, pressed } from '../shell/pressed';
import { presentation } from '../shell/presentation.svelte';
import { store } from '../state/store.svelte';
import type { TextKey } from '../text/index.svelte';
import { teaching } from './teaching.svelte';

const CLICKER = ['PageDown', 'PageUp'];
const use = (tool: 'pointer' | 'pen') => (teaching.tool = teaching.tool === tool ? null : tool);

export const LESSON_KEYS: readonly { keys: readonly string[]; word: TextKey; act: () => unknown }[] = [
  { keys: ['PageDown', 'ArrowRight'], word: 'teach.next', act: () => teaching.send('next') },
  { keys: ['PageUp', 'ArrowLeft'], word: 'teach.previous', act: () => teaching.send('previous') },
  { keys: ['r'], word: 'teach.restart', act: () => teaching.send('restart') },
  { keys: ['q'], word: 'teach.leave', act: () => teaching.send(store.lesson?.away ? 'return' : 'leave') },
  { keys: ['a'], word: 'teach.again', act: () => teaching.send('again') },
  { keys: ['w'], word: 'teach.desk', act: () => teaching.isDesk || teaching.openDesk() },
  { keys: ['i'], word: 'access.invite', act: () => (access.inviting = access.view.is_class) },
  { keys: ['o'], word: 'teach.pointer', act: () => use('pointer') },
  { keys: ['d'], word: 'teach.pen', act: () => use('pen') },
];

export function lessonKey(event: KeyboardEvent): void {
  if (!store.lesson || !teaching.leads || presentation.blank || event.ctrlKey || event.metaKey || event.altKey) return;
  if (isInFileEditor(event)) return;
  if (access.inviting && CLICKER.includes(event.key)) access.inviting = false;
  else {
    const writes = (event.target as Element).closest('input, textarea, select, [contenteditable=true]') !== null;
    const found = LESSON_KEYS.find(({ keys }) => keys.includes(pressed(event)));
    if (!found || document.querySelector('dialog[open]') || (writes && !CLICKER.includes(event.key))) return;
    if (!event.repeat) found.act();
  }
  event.preventDefault();
  event.stopPropagation();
}
