/** Places a popup next to what was clicked, and keeps it in the window when it grows. */
import type { Anchor } from '../state/menu.svelte';

type Size = Pick<DOMRect, 'width' | 'height'>;

const GAP = 8;
/** A popup opens below anything in the top bar, so that it leaves the other buttons free. */
const TOP_BAR = 70;
const DOCKED_SHARE = 0.66;

const within = (start: number, length: number, room: number) => Math.max(GAP, Math.min(start, room - length - GAP));

/** The widest popup that fits beside the anchor. */
export const roomBeside = (at: Anchor, windowWidth: number): number =>
  Math.floor(Math.max(at.left, windowWidth - at.right)) - 2 * GAP;

/** Beside the anchor if there is room, and otherwise below or above it. */
export function placeOf(at: Anchor, { width, height }: Size, window: Size): { left: number; top: number } {
  const beside = [at.right + GAP, at.left - width - GAP].find((left) => left === within(left, width, window.width));
  // Low on the screen it begins higher up, which leaves the Services and the narration free.
  const top = at.top > window.height / 2 ? at.bottom - Math.max(window.height / 3, at.bottom - at.top) : at.top;
  if (beside !== undefined && at.bottom > TOP_BAR) return { left: beside, top: within(top, height, window.height) };
  const isBelow = at.bottom + height + 2 * GAP <= window.height || at.top < window.height - at.bottom;
  return {
    left: within(at.left, width, window.width),
    top: within(isBelow ? at.bottom + GAP : at.top - height - GAP, height, window.height),
  };
}

/** Keeps a popup at the place that `where` gives for its size. */
const keptAt = (where: (popup: HTMLElement) => { left: number; top: number }) => (popup: HTMLElement) => {
  const place = () => {
    const { left, top } = where(popup);
    Object.assign(popup.style, { left: `${left}px`, top: `${top}px` });
  };
  place();
  const observer = new ResizeObserver(place);
  for (const each of [popup, document.documentElement]) observer.observe(each);
  return () => observer.disconnect();
};

export const placedAt = (at: Anchor) =>
  keptAt((popup) => placeOf(at, popup.getBoundingClientRect(), { width: innerWidth, height: innerHeight }));

/** In the upper left corner of an element. `--room` is the width that leaves the right part of a wide one free. */
export const dockedAt = (selector: string) =>
  keptAt((popup) => {
    const { left, top, width, height } = (document.querySelector(selector) ?? document.body).getBoundingClientRect();
    popup.style.setProperty('--room', `${width * (width > height ? DOCKED_SHARE : 1)}px`);
    return { left, top };
  });

/** Gives the focus back when a popup closes, unless something else has taken it. */
export function returningFocus(popup: HTMLElement): () => void {
  const before = document.activeElement;
  return () => {
    const isLost = document.activeElement === document.body || popup.contains(document.activeElement);
    if (isLost && before instanceof HTMLElement) before.focus({ preventScroll: true });
  };
}
