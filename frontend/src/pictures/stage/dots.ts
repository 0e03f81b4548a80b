/**
 * The shape of a Pod on a tile, one for each state, in a box of 24 units. The position is part of the path, because hundreds
 * of transforms would slow down every frame.
 */
import type { PodLook } from './pods';

/** Moves and scales; `at` gives a point, `by` a length. */
interface Pen {
  at: (x: number, y: number) => string;
  by: (length: number) => string;
}

const circle = (radius: number) => ({ at, by }: Pen) => {
  const half = `A${by(radius)} ${by(radius)} 0 1 1 `;
  return `M${at(-radius, 0)}${half}${at(radius, 0)}${half}${at(-radius, 0)}Z`;
};
const square = ({ at }: Pen) => `M${at(-7, -7)}L${at(7, -7)}L${at(7, 7)}L${at(-7, 7)}Z`;
const line = ({ at }: Pen, fromX: number, fromY: number, toX: number, toY: number) => `M${at(fromX, fromY)}L${at(toX, toY)}`;

const DOTS: Record<PodLook, (pen: Pen) => string> = {
  running: circle(8.5),
  starting: ({ at, by }) => `M${at(0, -8)}A${by(8)} ${by(8)} 0 1 1 ${at(-8, 0)}`,
  unready: (pen) => circle(7.5)(pen) + line(pen, -2, 0, 2, 0),
  pending: (pen) => line(pen, -6, 0, -5, 0) + line(pen, -0.5, 0, 0.5, 0) + line(pen, 5, 0, 6, 0),
  off: square,
  hung: (pen) => circle(7.5)(pen) + line(pen, 0, -3, 0, 3),
  terminating: circle(7.5),
  failed: (pen) => line(pen, -7, -7, 7, 7) + line(pen, 7, -7, -7, 7),
  done: square,
};

/** The outline of a Pod around a point; `scale`: the size of a unit. */
export function dotPath(look: PodLook, x: number, y: number, scale: number): string {
  const by = (length: number) => String(Math.round(length * scale * 100) / 100);
  const at = (dx: number, dy: number) => `${Math.round((x + dx * scale) * 100) / 100} ${Math.round((y + dy * scale) * 100) / 100}`;
  return DOTS[look]({ at, by });
}
