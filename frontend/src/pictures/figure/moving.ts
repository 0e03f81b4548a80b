/** Things move to their new places, also from one picture to another. */
import { reducedMotion, settings } from '../../settings/settings.svelte';

const THINGS = '[data-thing], [data-pod], [data-component], [data-host]';
const MOVE_MS = 300;
const MOST = 150;

let places = new Map<string, DOMRect>();

function keyOf({ dataset }: HTMLElement): string {
  return dataset['pod'] ?? dataset['component'] ?? dataset['host'] ?? dataset['thing'] ?? '';
}

/** Two things of a picture can stand for the same host or Pod. */
const ownKeyOf = (thing: HTMLElement) => `${keyOf(thing)} ${thing.dataset['thing']}`;

function thingsIn(root: Element): HTMLElement[] {
  const things = [...root.querySelectorAll<HTMLElement>(THINGS)];
  return things.length > MOST ? [] : things;
}

/** Notes where the things are now. */
export function remember(root: Element): void {
  places = new Map(thingsIn(root).flatMap((thing) => [keyOf(thing), ownKeyOf(thing)].map((key) => [key, thing.getBoundingClientRect()])));
}

/** Lets the things come from where they were noted. On a phone they would cross each other: there, those from far away fade in. */
export function glide(root: Element): void {
  if (places.size === 0) return;
  const things = thingsIn(root).filter((thing) => !thing.querySelector(THINGS));
  const keys = things.map(keyOf);
  const moving = new Set(root.getAnimations({ subtree: true }).flatMap(({ id, effect }) => (id === 'glide' ? [(effect as KeyframeEffect).target] : [])));
  const moves = things.flatMap((thing, index) => {
    const before = places.get(ownKeyOf(thing)) ?? places.get(keys[index]!);
    if (!before || moving.has(thing) || keys.indexOf(keys[index]!) !== keys.lastIndexOf(keys[index]!)) return [];
    const now = thing.getBoundingClientRect();
    const scale = now.width / thing.offsetWidth || 1;
    const [x, y] = [(before.x + before.width / 2 - now.x - now.width / 2) / scale, (before.y + before.height / 2 - now.y - now.height / 2) / scale];
    if (Math.hypot(x, y) < (settings.phone ? thing.offsetHeight / 2 : 2)) return [];
    return [{ thing, from: settings.phone ? { opacity: 0 } : { translate: `${x}px ${y}px` } }];
  });
  places = new Map();
  if (reducedMotion()) return;
  for (const { thing, from } of moves) thing.animate([{ ...from, offset: 0 }], { id: 'glide', duration: MOVE_MS, easing: 'ease-in-out' });
}
