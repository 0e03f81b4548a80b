/** Rectangles and texts of the map. All lengths are in em. Pure functions. */
import { middled } from '../../../parts/ends';
import type { Rect } from '../../../pictures/figure/geometry';

export const MARGIN = 0.6;
export const LINE = 1.25;

export const rect = (x: number, y: number, w: number, h: number): Rect => ({ x, y, w, h });
export const rightOf = ({ x, w }: Rect): number => x + w;
export const bottomOf = ({ y, h }: Rect): number => y + h;
export const within = (outer: Rect, inner: Rect): Rect => ({ ...inner, x: outer.x + inner.x, y: outer.y + inner.y });
export const scaled = ({ x, y, w, h }: Rect, by: number): Rect => rect(x * by, y * by, w * by, h * by);
export const styleOf = ({ x, y, w, h }: Rect): string =>
  `left:${x.toFixed(3)}em;top:${y.toFixed(3)}em;width:${w.toFixed(3)}em;height:${h.toFixed(3)}em`;

/** The cell number `at` of a grid that fills `area`, counted row by row. */
export function cellOf(area: Rect, columns: number, rows: number, at: number, gapX: number, gapY = gapX): Rect {
  const [w, h] = [(area.w + gapX) / columns, (area.h + gapY) / rows];
  return rect(area.x + (at % columns) * w, area.y + Math.floor(at / columns) * h, w - gapX, h - gapY);
}

function letterWidth(letter: string): number {
  if (letter === '…') return 1.15;
  if (letter >= '\u1100' || /[mwMW%]/.test(letter)) return 0.92;
  if (/[\sijlI.,:·]/.test(letter)) return 0.29;
  return /[frt()/]/.test(letter) ? 0.4 : /[A-Z]/.test(letter) ? 0.7 : /[a-z]/.test(letter) ? 0.59 : 0.65;
}

/** An estimate for bold type, so that a wording can be chosen without measuring the page. */
export const textWidth = (text: string): number => [...text].reduce((sum, letter) => sum + letterWidth(letter), 0);

/** Shortens a name. One of several words loses its middle, since similar names differ at their ends; a single word is known by its beginning. */
export function fitted(name: string, room: number): string {
  const cut = (letters: number) =>
    /^[a-z]+$/i.test(name) && letters < name.length ? `${name.slice(0, letters - 1)}…` : middled(name, letters);
  let letters = name.length;
  while (letters > 4 && textWidth(cut(letters)) > room) letters -= 1;
  return cut(letters);
}

/** "bil-wor" for "billing-worker": the beginnings of all words, as long as they fit. */
function abbreviated(name: string, room: number): string | undefined {
  if (!/^[a-z]+(-[a-z]+)+$/.test(name)) return undefined;
  const cut = (letters: number) => name.replace(/[a-z]+/g, (word) => word.slice(0, letters));
  return firstFitting([4, 3, 2].map(cut), room);
}

/** A name, or else the first of its `ownWords` that fits, or else a shortened form of the first of them or of the name. */
export const shortName = (name: string, ownWords: readonly string[] | undefined, room: number): string =>
  firstFitting([name, ...(ownWords ?? [])], room) ??
  abbreviated(ownWords?.[0] ?? name, room) ??
  fitted(ownWords?.[0] ?? name, room);

export const firstFitting = (texts: readonly string[], room: number): string | undefined =>
  texts.find((text) => text.split('\n').every((line) => textWidth(line) <= room));
