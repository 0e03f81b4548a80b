/** The ways along which an animation's messages and its object travel. Pure functions. */
import { clamp, middle, type Point, type Rect } from '../../../pictures/figure/geometry';
import type { MomentRecord } from '../../../wire';
import { courseOf, type Plan } from '../layout/courses';
import { API } from '../layout/plane';
import { rightOf } from '../layout/rects';
import type { Card, Place } from './drawn';

const HALO = 0.25;

export const wayOf = ({ source, target }: MomentRecord, plan: Plan): Point[] =>
  courseOf(source, target, plan)?.points ?? [];

/** The way of the card's centre from its last place to its present one. `slot`: the Pod's place on its node. */
export function cardWay(
  { moved, place, last }: Card,
  plan: Plan,
  slot: Rect | undefined,
  size: Pick<Rect, 'w' | 'h'>,
): Point[] {
  const pointOf = (at: Place): Point | undefined => {
    if (typeof at === 'object') return wayOf(at, plan).at(-1);
    if (at === 'waiting') return { x: rightOf(plan.waiting) - size.w / 2, y: middle(plan.waiting).y };
    return at === 'etcd' ? middle(plan.roles.get('etcd')!) : slot && middle(slot);
  };
  const [start, end] = [last ? pointOf(last) : undefined, pointOf(place)];
  const api = plan.roles.get(API);
  const between =
    moved?.protocol === 'watch' && api
      ? [middle(api)]
      : last && moved?.kind === 'stored'
        ? wayOf(moved, plan)
        : !last && moved?.source && moved.protocol !== 'cri'
          ? wayOf(moved, plan).slice(0, 1)
          : [];
  return end
    ? [...(start ? [start] : []), ...between, end].map(({ x, y }) => ({
        x: clamp(x, size.w / 2 + HALO, plan.width - size.w / 2),
        y: clamp(y, size.h / 2, plan.height - size.h / 2),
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
