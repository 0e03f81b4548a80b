/** Keys that control the replay of a decision. They take precedence over the page's shortcuts. */
import { presentation } from '../../settings/presentation.svelte';
import { pressed } from '../../model/pressed';
import type { Player } from './player.svelte';

const OWN_KEYS = 'input, textarea, select, dialog, [contenteditable], [role=menu], [role=slider]';

const ACTS: Record<string, (player: Player) => void> = {
  r: (player) => player.replay(),
  ',': (player) => player.step(-1),
  '.': (player) => player.step(1),
  '/': (player) => player.toggle(),
  Home: (player) => player.goTo(0),
  End: (player) => player.skip(),
};

/** For the capture phase: handled keys are not passed on. */
export function playerKeys(player: Player, event: KeyboardEvent): void {
  const target = event.target instanceof HTMLElement ? event.target : null;
  if (event.ctrlKey || event.metaKey || event.altKey || presentation.blank || target?.closest(OWN_KEYS) || document.querySelector('dialog[open]')) return;
  const act = ACTS[pressed(event)];
  if (!act) return;
  act(player);
  event.preventDefault();
  event.stopPropagation();
}
