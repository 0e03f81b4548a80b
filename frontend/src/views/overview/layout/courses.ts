/** The lines along which wires, arrows and messages run, and the room for their labels. Pure functions. */
import { middle, type Point, type Rect, straight } from '../../../pictures/figure/geometry';
import type { Inside, Part } from './inside';
import type { Layout } from './layout';
import { API, CLIENT } from './plane';
import { bottomOf, rightOf, scaled, within } from './rects';

export interface Plan extends Layout {
  inside: Inside;
}

export interface Course {
  points: Point[];
  /** The label's anchor, and the share of its width that lies left of it. */
  label: Point;
  align: number;
  /** -1: the label stands above the anchor; 1: below it. */
  side?: number;
  /** The width that the label's words may have, and whether they may take two lines. */
  room: number;
  isTall: boolean;
}

/** Of an arrow's number, with the padding of its label. */
const NUMBER = 2.9;
/** Of the entry below etcd. */
export const entryWidth = ({ width, isUpright }: Layout): number => width * (isUpright ? 0.38 : 0.245);

export const hostOf = (role: string): string => role.split('/')[0]!;
const isOnWorker = (role: string) => role.includes('/');

export function partOf(role: string): Part {
  const name = role.split('/')[1];
  return name === 'kubelet' || name === 'kube-proxy' ? name : 'runtime';
}

function placeOf(role: string, { roles, workers, inside }: Plan): Rect | undefined {
  const [frame, part] = [workers.get(hostOf(role)), inside.parts[partOf(role)]];
  return isOnWorker(role) ? frame && part && within(frame, scaled(part, inside.scale)) : roles.get(role);
}

export const isInFirstRow = (frame: Rect, plan: Layout): boolean => !plan.isUpright && frame.y < bottomOf(plan.bus) + 1;

/** From the API server to a part of a worker: from above, or along a gutter. `lane`: -1, 0 or 1. */
function trunk(role: string, lane: number, plan: Plan): Point[] {
  const [api, frame, part] = [plan.roles.get(API)!, plan.workers.get(hostOf(role)), placeOf(role, plan)];
  if (!frame) return [];
  const start = { x: middle(api).x + lane * (plan.isUpright ? 0.25 : 0.6), y: bottomOf(api) };
  const y = bottomOf(plan.bus) - (plan.isUpright ? 0.1 : 0.75 - lane * 0.25);
  if (isInFirstRow(frame, plan)) {
    const isBelowOthers = !!part && part.y > frame.y + 1;
    const x = isBelowOthers ? part.x + part.w * 0.44 + lane * 0.2 : middle(part ?? frame).x + lane * 0.6;
    return [start, { x: start.x, y }, { x, y }, { x, y: (part ?? frame).y }];
  }
  const side = middle(frame).x < middle(api).x ? 1 : -1;
  const edge = side > 0 ? rightOf(frame) : frame.x;
  const x = edge + (side * plan.gutter) / 2 + lane * Math.min(0.25, plan.gutter / 4);
  const level = (part ? middle(part).y : frame.y + 1) + lane * 0.4;
  return [start, { x: start.x, y }, { x, y }, { x, y: level }, { x: edge - side * 0.3, y: level }];
}

/** The standing connection from the API server to a role. */
export function wireOf(role: string, plan: Plan): Point[] {
  const place = plan.roles.get(role);
  return place ? straight(plan.roles.get(API)!, place) : trunk(role, 0, plan);
}

export function courseOf(source: string, target: string, plan: Plan): Course | null {
  if (isOnWorker(source) !== isOnWorker(target)) {
    const isDown = isOnWorker(target);
    const points = trunk(isDown ? target : source, isDown ? -1 : 1, plan);
    if (points.length === 0) return null;
    const label = { x: points[0]!.x + (isDown ? -0.3 : 0.3), y: plan.bus.y + 0.8 };
    const room = plan.isUpright ? 0 : (isDown ? label.x : plan.width - entryWidth(plan) - label.x) - NUMBER;
    return { points: isDown ? points : points.reverse(), label, align: Number(isDown), room, isTall: false };
  }
  const [from, to] = [placeOf(source, plan), placeOf(target, plan)];
  if (!from || !to) return null;
  if (isOnWorker(source)) {
    const points = straight(from, to);
    const label = { x: (points[0].x + points[1].x) / 2, y: from.y - 0.85 };
    return { points, label, align: 0.5, room: 0, isTall: false };
  }
  // What usually comes first lies above: a person's request, a watch event, a write to etcd.
  const isAbove = [source, target].includes(CLIENT) ? source === CLIENT : source === API;
  const side = isAbove ? -1 : 1;
  // The gaps in the first row are so short that a label on the arrow would hide it.
  const isBeside = !plan.isUpright && Math.max(from.y, to.y) === plan.roles.get(API)!.y;
  const points = straight(
    from,
    to,
    isBeside ? side * 0.38 - (plan.isLow ? 0 : 0.25) : side * 0.88 + (plan.isLow ? 0 : 0.15),
  );
  const [start, end] = points;
  const label = { x: (start.x + end.x) / 2 + Math.sign(start.x - end.x) * 0.35, y: start.y };
  const room = Math.abs(end.x - start.x) - NUMBER - (isBeside ? 0 : 0.7);
  return { points, label, align: 0.5, ...(isBeside && { side }), room, isTall: isBeside && !isAbove && !plan.isLow };
}

export const inPixels = (points: readonly Point[], em: number): Point[] =>
  points.map(({ x, y }) => ({ x: x * em, y: y * em }));
