/** The slots of a worker's Pods, at one of three levels of detail. Pure functions. */
import type { Rect } from '../../../pictures/figure/geometry';
import { LINE, rect } from './rects';

export interface Form {
  level: 'card' | 'chip' | 'dot';
  columns: number;
  capacity: number;
  /** From one slot to the next. */
  step: { x: number; y: number };
  /** If the rows are filled from the bottom up, the height of their room. */
  bottom?: number;
}

/** `slots`: who sits in each, or sat there last. `form`: an index into the forms. */
export interface Seating {
  form: number;
  slots: readonly string[];
}

export const NOBODY: Seating = { form: 0, slots: [] };
const [GAP, CARD, CHIP, CHIP_WIDTH, LARGEST_DOT] = [0.2, 2.6, 1.7, 5.3, 1.9];
/** Dots get smaller when there are more than each of these numbers. A kubelet runs 110 Pods; any number can wait. */
const DOTS = [5, 12, 30, 60, 120, 500];
export const MOST_SEATS = DOTS.at(-1)!;
/** Pods return to a larger form only when they fill at most this share of it, so they do not flicker between two. */
const ROOMY = 2 / 3;

export const cardStep = (lines: number): number => CARD + lines * LINE + GAP;

/** From the largest to the smallest. `cardWidth`: the least width of a card. Without room for `fewestCards`, there are none. */
export function formsOf({ w, h }: Pick<Rect, 'w' | 'h'>, cardWidth: number, fewestCards = 1, cardLines = 0): Form[] {
  const named = (level: Form['level'], least: number, height: number): Form => {
    const columns = Math.floor((w + GAP) / (least + GAP));
    const step = { x: (w + GAP) / Math.max(1, columns), y: height + GAP };
    return { level, columns, capacity: columns * Math.floor((h + GAP) / step.y), step };
  };
  const dots = (count: number): Form => {
    let pitch = LARGEST_DOT;
    const capacity = () => Math.floor(w / pitch) * Math.floor(h / pitch);
    while (capacity() < count && pitch > 0.01) pitch *= 0.97;
    return { level: 'dot', columns: Math.floor(w / pitch), capacity: capacity(), step: { x: pitch, y: pitch } };
  };
  const card = named('card', Math.min(cardWidth, Math.max(w, 7.4)), cardStep(cardLines) - GAP);
  return [
    card.capacity < fewestCards ? { ...card, capacity: 0 } : card,
    named('chip', CHIP_WIDTH, CHIP),
    ...DOTS.map(dots),
  ];
}

/** Everyone keeps their slot, and newcomers take the first free ones. */
export function slotsOf(before: readonly string[], present: readonly string[]): string[] {
  const [slots, seated, here] = [[...before], new Set(before), new Set(present)];
  let at = 0;
  for (const id of present.filter((each) => !seated.has(each))) {
    while (here.has(slots[at]!)) at += 1;
    slots[at] = id;
  }
  return slots;
}

/** `expected`: how many there will be before the step or the animation ends. */
export function seatingOf(before: Seating, present: readonly string[], forms: readonly Form[], expected = 0): Seating {
  const count = Math.max(present.length, Math.min(expected, MOST_SEATS));
  const found = forms.findIndex(({ capacity }, at) => count <= capacity * (at < before.form ? ROOMY : 1));
  const form = found < 0 ? forms.length - 1 : found;
  return { form, slots: slotsOf(before.slots.slice(0, forms[form]!.capacity), present) };
}

export function slotRect({ level, columns, step, bottom }: Form, slot: number): Rect {
  const gap = level === 'dot' ? step.x * 0.12 : GAP;
  const [offset, height] = [Math.floor(slot / columns) * step.y, step.y - gap];
  return rect((slot % columns) * step.x, bottom ? bottom - offset - height : offset, step.x - gap, height);
}
