/** Where the label of a stretch stands. Pure functions. */
import type { Stretch } from '../wire';

export type LabelPlace = 'inside' | 'after' | 'before' | 'below';

/** About how many em a label is wide. */
export const widthOf = (text: string): number => [...text].reduce((sum, letter) => sum + (letter > '\u2e80' ? 0.98 : 0.6), 0.9);

/** `stretches` go from 0 to 1, on an axis of at least `room` em; `texts` are their labels. */
export function labelPlaces(stretches: readonly Pick<Stretch, 'start' | 'end'>[], texts: readonly string[], room: number): LabelPlace[] {
  const taken = stretches.map(({ start, end }) => ({ start, end }));
  return stretches.map(({ start, end }, index) => {
    const width = widthOf(texts[index]!) / room;
    const isFree = (from: number, to: number) => from >= 0 && to <= 1 && taken.every((other, at) => at === index || other.end <= from || other.start >= to);
    const isOnTop = stretches.every((other, at) => at <= index || other.end <= start || other.start >= end);
    if (!texts[index] || (end - start >= width && isOnTop)) return 'inside';
    for (const [place, from, to] of [['after', end, end + width], ['before', start - width, start]] as const) {
      if (!isFree(from, to)) continue;
      taken.push({ start: from, end: to });
      return place;
    }
    return 'below';
  });
}
