/** The ways along which an animation's messages and its object travel. Pure functions. */
import { clamp, middle, type Point, type Rect } from '../../../pictures/figure/geometry';
import type { MomentRecord } from '../../../wire';
import { API, courseOf, type Plan, sidesOf } from '../arrows';
import type { Card, Place } from './drawn';

/** `size`: of the object's card. `room`: the whole picture. */
export interface Layout extends Plan {
  size: Pick<Rect, 'w' | 'h'>;
  room: Pick<Rect, 'w' | 'h'>;
}

/** The row with a worker's name, within its frame, and the room that is left in it. */
export interface Title extends Pick<Rect, 'y' | 'h'> {
  spareEm: number;
}

export const wayOf = ({ source, target }: MomentRecord, plan: Plan): Point[] =>
  courseOf(sidesOf(source, target), [[source, target]], plan)?.lines[0] ?? [];

/** The centre of the card. */
function pointOf(place: Place, card: Card, layout: Layout): Point | undefined {
  const { rectOf, em, size, upright } = layout;
  if (typeof place === 'object') return wayOf(place, layout).at(-1);
  const slot = place === 'node' ? rectOf('slot') : undefined;
  if (slot) return { x: slot.x + size.w / 2, y: middle(slot).y };
  const rect =
    place === 'node'
      ? (rectOf(`pod:${card.pod}`) ?? rectOf(`host:${card.node}`))
      : rectOf(place === 'etcd' ? 'etcd' : 'kube-scheduler');
  if (!rect) return undefined;
  const { x, y } = middle(rect);
  if (place === 'etcd') return { x, y: rect.y + rect.h + size.h / 2 };
  if (place === 'waiting')
    return upright
      ? { x, y: rect.y + rect.h + size.h / 2 - em * 0.1 }
      : { x: rect.x - size.w / 2 - em * 0.5, y: Math.min(y, rect.y + rect.h - size.h / 2 - em * 0.6) };
  const frame = rectOf(`host:${card.node}`) ?? rect;
  // A Pod without a box keeps clear of the counts on the left.
  return {
    x: within(rect === frame ? Infinity : x, size.w + em / 2, frame.x, frame.w),
    y: Math.min(Math.max(y, rect.y + size.h / 2), frame.y + frame.h - em * 2 - size.h / 2),
  };
}

const within = (centre: number, size: number, from: number, room: number) =>
  size > room ? from + room / 2 : clamp(centre, from + size / 2, from + room - size / 2);

/** From its last place to its present one. */
export function cardWay(card: Card, layout: Layout): Point[] {
  const { moved, place, last } = card;
  const [start, end] = [last ? pointOf(last, card, layout) : undefined, pointOf(place, card, layout)];
  const api = layout.rectOf(API);
  const between =
    moved?.protocol === 'watch' && api
      ? [middle(api)]
      : last && moved?.kind === 'stored'
        ? wayOf(moved, layout)
        : !last && moved?.source && moved.protocol !== 'cri'
          ? wayOf(moved, layout).slice(0, 1)
          : [];
  const { size, room } = layout;
  return end
    ? [...(start ? [start] : []), ...between, end].map(({ x, y }) => ({
        x: within(x, size.w, 0, room.w),
        y: within(y, size.h, 0, room.h),
      }))
    : [];
}

/** The point at a share of a way's length. */
export function pointAlong(way: readonly Point[], share: number): Point | undefined {
  const lengths = way.slice(1).map(({ x, y }, at) => Math.hypot(x - way[at]!.x, y - way[at]!.y));
  let left = share * lengths.reduce((sum, length) => sum + length, 0);
  for (const [at, length] of lengths.entries()) {
    const [from, to] = [way[at]!, way[at + 1]!];
    if (left < length)
      return { x: from.x + ((to.x - from.x) * left) / length, y: from.y + ((to.y - from.y) * left) / length };
    left -= length;
  }
  return way.at(-1);
}
