/** The keys of a lesson, on the projector and in the presenter's window. They come before the page's own. */
import { access } from '../state/access.svelte';
import { player } from '../player/player.svelte';
import { attempt } from '../actions/actions';
import { isInFileEditor, pressed } from '../model/pressed';
import { presentation } from '../settings/presentation.svelte';
import type { TextKey } from '../text/index.svelte';
import { lessonSource } from './lessonSource.svelte';
import { teaching } from '../actions/teaching.svelte';

const CLICKER = ['PageDown', 'PageUp'];
const use = (tool: 'pointer' | 'pen') => (teaching.tool = teaching.tool === tool ? null : tool);

/** The presenter's window has no player, so the lesson itself decides whether a step is over. */
export const move = (by: -1 | 1): unknown => (teaching.isDesk ? teaching.send(by > 0 ? 'next' : 'previous') : player.source ? attempt(player.move(by)) : teaching.send('return'));

function leave(): unknown {
  if (teaching.playing?.away || lessonSource.going) return teaching.send('return');
  if (!access.actsHere && access.view.is_class) return (access.joining = true);
  return teaching.isDesk ? teaching.send('leave') : attempt(lessonSource.goLive());
}

export const LESSON_KEYS: readonly { keys: readonly string[]; word: TextKey; act: () => unknown }[] = [
  { keys: ['PageDown', 'ArrowRight'], word: 'teach.next', act: () => move(1) },
  { keys: ['PageUp', 'ArrowLeft'], word: 'teach.previous', act: () => move(-1) },
  { keys: ['r'], word: 'teach.restart', act: () => teaching.send('restart') },
  { keys: ['Home'], word: 'teach.repeat', act: () => teaching.send('seek', { ms: 0, plays: true }) },
  { keys: ['q'], word: 'teach.leave', act: leave },
  { keys: ['a'], word: 'teach.again', act: () => teaching.send('again') },
  { keys: ['w'], word: 'teach.desk', act: () => teaching.isDesk || teaching.openDesk() },
  { keys: ['i'], word: 'access.invite', act: () => (access.inviting = access.view.is_class && access.may('present')) },
  { keys: ['o'], word: 'teach.pointer', act: () => use('pointer') },
  { keys: ['d'], word: 'teach.pen', act: () => use('pen') },
];

export function lessonKey(event: KeyboardEvent): void {
  if (!teaching.playing || !teaching.leads || presentation.blank || event.ctrlKey || event.metaKey || event.altKey) return;
  if (isInFileEditor(event)) return;
  if (access.inviting && CLICKER.includes(event.key)) access.inviting = false;
  else {
    const writes = (event.target as Element).closest(`input${event.key.startsWith('Arrow') ? '' : ':not([type=range])'}, textarea, select, [contenteditable=true]`) !== null;
    const found = LESSON_KEYS.find(({ keys }) => keys.includes(pressed(event)));
    if (!found || document.querySelector('dialog[open]') || (writes && !CLICKER.includes(event.key))) return;
    if (!event.repeat) found.act();
  }
  event.preventDefault();
  event.stopPropagation();
}
