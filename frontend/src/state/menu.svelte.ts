/** The context menu: opened by right-click, long press or the menu key. */
import type { Choice } from './route.svelte';

class MenuState {
  open = $state.raw<{ x: number; y: number; choice: Choice } | null>(null);
}

export const menu = new MenuState();

export function openMenu(event: MouseEvent, choice: Choice): void {
  event.preventDefault();
  event.stopPropagation();
  // A target such as the window has no position of its own.
  const place = event.currentTarget instanceof Element ? event.currentTarget : (event.target as Element);
  const box = place.getBoundingClientRect();
  const byKey = event.clientX === 0 && event.clientY === 0;
  menu.open = { x: byKey ? box.x + 12 : event.clientX, y: byKey ? box.bottom : event.clientY, choice };
}
