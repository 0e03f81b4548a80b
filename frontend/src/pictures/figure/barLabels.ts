/** Where the label of a stretch stands. Pure functions. */
import type { Stretch } from '../../wire';

export type LabelPlace = 'inside' | 'after' | 'before' | 'below';

/** About how many em a label is wide. */
export const widthOf = (text: string): number => [...text].reduce((sum, letter) => sum + (letter > '\u2e80' ? 0.98 : 0.6), 0.9);

/** `stretches` go from 0 to 1, on an axis of at least `room` em; `texts` are their labels. No label stands under one of `pins`. */
export function labelPlaces(stretches: readonly Pick<Stretch, 'start' | 'end'>[], texts: readonly string[], room: number, pins: readonly number[] = []): LabelPlace[] {
  const taken = stretches.map(({ start, end }) => ({ start, end }));
  const hasPin = (from: number, to: number) => pins.some((at) => from < at && at < to);
  return stretches.map(({ start, end }, index) => {
    const width = widthOf(texts[index]!) / room;
    const isFree = (from: number, to: number) => from >= 0 && to <= 1 && !hasPin(from, to) && taken.every((other, at) => at === index || other.end <= from || other.start >= to);
    const isOnTop = stretches.every((other, at) => at <= index || other.end <= start || other.start >= end);
    const middle = (start + end) / 2;
    if (!texts[index] || (end - start >= width && isOnTop && !hasPin(middle - width / 2, middle + width / 2))) return 'inside';
    for (const [place, from, to] of [['after', end, end + width], ['before', start - width, start]] as const) {
      if (!isFree(from, to)) continue;
      taken.push({ start: from, end: to });
      return place;
    }
    return 'below';
  });
}
