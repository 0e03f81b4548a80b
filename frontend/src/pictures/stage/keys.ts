/** The stage's keys: 0 shows all, + and - zoom, arrows with Shift pan, Enter opens the card that has the focus, Backspace
 * and Escape lead out again. */
import { route } from '../../state/route.svelte';
import { camera } from './camera.svelte';
import { cardOf, goUp, open } from './opened.svelte';

const STEP_PX = 90;
const PAN: Record<string, [number, number]> = {
  ArrowLeft: [STEP_PX, 0],
  ArrowRight: [-STEP_PX, 0],
  ArrowUp: [0, STEP_PX],
  ArrowDown: [0, -STEP_PX],
};

/** Returns whether the key was handled. */
export function stageKey(event: KeyboardEvent, key: string): boolean {
  if (route.view !== 'stage') return false;
  // If the whole stage is visible there is nothing to pan; then the arrows step through time, as elsewhere.
  const by = event.shiftKey && (camera.moved || camera.over) && !route.open ? PAN[key] : undefined;
  if (by) camera.pan(...by, 120);
  else if (key === '0') showAll();
  else if (key === '+' || key === '=') camera.nearer(1.5);
  else if (key === '-' || key === '_') camera.nearer(1 / 1.5);
  else if (key === 'Backspace' || key === 'Escape') return goUp();
  else if (key === 'Enter') return openFocused(event.target);
  else return false;
  return true;
}

export function showAll(): void {
  camera.before = null;
  if (route.open) open(null);
  else camera.home();
}

/** A card is the button itself, or the title of a host's card. */
function openFocused(target: EventTarget | null): boolean {
  const card = cardOf((target as Element).closest('[data-testid="stage"] :is(.pod, .component, .title)'));
  if (card) open(card);
  return card !== null;
}
