/** The menu of actions: opened by a click on the map, and elsewhere by right-click, long press or the menu key. */
import type { Choice } from './route.svelte';

/** What has a menu. Zones and the cluster have no panel, so they cannot be chosen. */
export type Subject = Choice | { kind: 'zone'; id: string } | { kind: 'cluster'; id: '' };
/** The area, in pixels of the window, next to which a popup opens. */
export type Anchor = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>;

export const CLUSTER: Subject = { kind: 'cluster', id: '' };
/** A popup opens beside anything smaller, and at the pointer within anything larger. */
const SMALL = { width: 320, height: 110 };

/** One of several things that share a box on the map. */
export interface Neighbour {
  name: string;
  subject: Subject;
}

export interface OpenMenu {
  at: Anchor;
  subject: Subject;
  neighbours?: Neighbour[];
}

class MenuState {
  open = $state.raw<OpenMenu | null>(null);
}

export const menu = new MenuState();

const point = (x: number, y: number): Anchor => ({ left: x, right: x, top: y, bottom: y });

/** Where something was clicked; without an event, where the search is. */
export function anchorOf(event?: MouseEvent): Anchor {
  if (!event) return point(innerWidth / 3, innerHeight / 5);
  // A target such as the window has no position of its own.
  const place = event.currentTarget instanceof Element ? event.currentTarget : (event.target as Element);
  const box = place.getBoundingClientRect();
  const byKey = event.clientX === 0 && event.clientY === 0;
  return byKey || (box.width < SMALL.width && box.height < SMALL.height) ? box : point(event.clientX, event.clientY);
}

export function openMenu(event: MouseEvent, subject: Subject, neighbours: Neighbour[] = []): void {
  event.preventDefault();
  event.stopPropagation();
  menu.open = { at: anchorOf(event), subject, neighbours };
}
