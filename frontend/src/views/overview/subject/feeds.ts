/** The lines along which a Service's requests come to its Pods from below. Pure functions. */
import { middle, type Point, type Rect } from '../../../pictures/figure/geometry';
import { bottomOf, rightOf } from '../layout/rects';

const BESIDE = 0.2;

/** From the lane to a Pod. One in the lowest row is reached from below, and any other along the nearer side of its column. */
export function feedOf(slot: Rect, area: Rect, laneY: number): Point[] {
  const centre = middle(slot);
  if (bottomOf(slot) > bottomOf(area) - slot.h / 2)
    return [
      { x: centre.x, y: laneY },
      { x: centre.x, y: bottomOf(slot) },
    ];
  const isRight = centre.x > middle(area).x + BESIDE;
  const edge = isRight ? rightOf(slot) : slot.x;
  const x = edge + (isRight ? BESIDE : -BESIDE);
  return [
    { x, y: laneY },
    { x, y: centre.y },
  ];
}
