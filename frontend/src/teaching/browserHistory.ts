/** What the browser's Back does in a lesson or scene. Its steps share one entry of the history. */
import { teaching } from '../actions/teaching.svelte';
import { player } from '../player/player.svelte';
import { presentation } from '../settings/presentation.svelte';
import { access } from '../state/access.svelte';
import { route } from '../state/route.svelte';
import { lessonSource } from './lessonSource.svelte';

const [BEFORE, WITHIN] = ['before-lesson', 'lesson'];

/** A lesson that a server keeps goes on, so that one wrong click does not end it for a class. */
function leave(): void {
  if (teaching.own) return void teaching.send('end');
  access.following = false;
  presentation.set(false);
  route.set({ view: 'scenes', choice: null }, true);
}

/** Back shows the step's picture again after something else was opened, and otherwise leaves. Returns a function that stops this. */
export function followHistory(): () => void {
  function moved({ state }: PopStateEvent): void {
    const leaves = state === BEFORE || (player.focus !== null && route.choice === player.chosen);
    // The route follows the address first. An address that was entered has no state.
    if (state && lessonSource.isHere) setTimeout(() => (leaves ? leave() : (player.returns += 1)));
  }

  if (history.state !== WITHIN) {
    history.replaceState(BEFORE, '');
    history.pushState(WITHIN, '');
  }
  addEventListener('popstate', moved);
  return () => removeEventListener('popstate', moved);
}
