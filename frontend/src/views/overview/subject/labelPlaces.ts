/** The places of the labels for the map's symbols, each next to one example. Pure functions. */
import { clamp, middle, type Point, type Rect } from '../../../pictures/figure/geometry';
import type { Plan } from '../layout/courses';
import { API, SCHEDULER } from '../layout/plane';
import { bottomOf, rect, rightOf, within } from '../layout/rects';

export type SymbolName = 'replicas' | 'wire' | 'pod' | 'bars' | 'power' | 'service' | 'requests' | 'workload' | 'add';

export interface SymbolLabel {
  name: SymbolName;
  points: Point;
  place: Rect;
}

const [WIDE, NARROW, GAP] = [{ w: 16.5, h: 2.9 }, { w: 12.5, h: 4.1 }, 0.6];

const meet = (a: Rect, b: Rect) => a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);

/** The places of what is on the map now. No label covers a Pod that is `troubled`. */
export interface Examples {
  pods: readonly Rect[];
  troubled: readonly Rect[];
  services: readonly Rect[];
  /** The Service whose requests are drawn. */
  requested: readonly Rect[];
  hasSquares: boolean;
  hasPower: boolean;
}

/** A label takes the first of its examples beside which it finds room. */
export function labelsOf(
  plan: Plan,
  { pods, troubled, services, requested, hasSquares, hasPower }: Examples,
): SymbolLabel[] {
  const { w, h } = plan.isUpright ? NARROW : WIDE;
  const [workers, api, scheduler] = [[...plan.workers.values()], plan.roles.get(API)!, plan.roles.get(SCHEDULER)!];
  const { bars, title } = plan.inside;
  const top = (place: Rect) => ({ x: middle(place).x, y: place.y });
  const examples: [SymbolName, Point[], side: -1 | 1][] = [
    ['replicas', [{ x: middle(scheduler).x, y: bottomOf(scheduler) - 0.3 }], 1],
    ['requests', requested.map((place) => ({ x: middle(place).x, y: plan.laneY })), -1],
    ['workload', hasSquares ? [top(plan.subject)] : [], -1],
    ['pod', pods.map(top), -1],
    ['service', services.map(top), -1],
    [
      'bars',
      bars.h > 0 ? workers.map((frame) => ({ x: middle(frame).x + 2, y: bottomOf(within(frame, bars)) })) : [],
      1,
    ],
    [
      'power',
      hasPower ? workers.map((frame) => ({ x: rightOf(within(frame, title)) - 0.9, y: frame.y + title.y })) : [],
      -1,
    ],
    ['wire', [{ x: middle(api).x, y: plan.bus.y + 0.9 }], -1],
    ['add', hasPower && plan.newWorker ? [{ ...middle(plan.newWorker), y: middle(plan.newWorker).y + 0.7 }] : [], 1],
  ];
  const placed: SymbolLabel[] = [];
  for (const [name, anchors, side] of examples) {
    const choices = [side, -side].flatMap((way) =>
      anchors.flatMap((points) =>
        [0.5, 0.1, 0.9].map((share) => {
          const x = clamp(points.x - share * w, 0.2, plan.width - w - 0.2);
          return { name, points, place: rect(x, way > 0 ? points.y + GAP : points.y - GAP - h, w, h) };
        }),
      ),
    );
    const isFree = ({ place, points }: SymbolLabel) =>
      place.y >= 0 &&
      bottomOf(place) <= plan.height &&
      !troubled.some((pod) => meet(pod, place)) &&
      placed.every(
        (other) =>
          !meet(other.place, place) &&
          !meet(other.place, rect(points.x - 1, points.y - 0.3, 2, 0.6)) &&
          !meet(place, rect(other.points.x - 1, other.points.y - 1, 2, 2)),
      );
    const found = choices.find(isFree);
    if (found) placed.push(found);
  }
  return placed;
}
