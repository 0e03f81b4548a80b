/** The places of the control plane and of what stands beside it. Pure functions. */
import type { Rect } from '../../../pictures/figure/geometry';
import { LINE, MARGIN, rect, rightOf } from './rects';

export const API = 'kube-apiserver';
export const CLIENT = 'kubectl';
export const CLOUD = 'cloud-controller-manager';
export const SCHEDULER = 'kube-scheduler';
export const CONTROLLERS = 'kube-controller-manager';
export const ROLES = [SCHEDULER, CONTROLLERS, CLOUD, API, 'etcd'] as const;
export type Role = (typeof ROLES)[number];

export interface Plane {
  ground: Rect;
  /** Its name, and its machines that have a fault. */
  head: Rect;
  /** Users' Pods that run on its machines. */
  guests: Rect;
  roles: Map<string, Rect>;
  /** The box for Pods without a node, and their room within it. */
  waiting: Rect;
  queue: Rect;
  addons: Rect;
  /** The machines outside the cluster, such as the registry. */
  outside: Rect;
  /** The room for the arrows to the workers, with their labels above them. */
  bus: Rect;
  /** Its boxes have two lines instead of three. */
  isLow: boolean;
  /** Within the controller manager's box, the room for a decision. */
  decision?: Rect;
  /** The button that labels the symbols. */
  labelsButton: Rect;
}

const [HEAD, GAP] = [1.85, 0.35];
const [BUTTON, GUESTS, ROLE_NAME] = [5.8, 9, 1.55];
/** Where the columns begin and end, in 64ths of the width. The gaps hold the labels of arrows. */
const COLUMNS = {
  wide: { client: [7, 13.1], scheduler: [13.9, 20.7], api: [28.2, 35.2], right: [43.2, 63.1] },
  lesson: { client: [4.4, 11.9], scheduler: [12.7, 21.4], api: [31.6, 39], right: [53.8, 63.1] },
  narrow: { client: [7, 13.1], scheduler: [13.9, 25], api: [31, 43], right: [49, 63.1] },
  upright: { client: [1, 17.5], scheduler: [1, 17.5], api: [24.3, 39.7], right: [46.5, 63] },
} as const;
export type Arrangement = keyof typeof COLUMNS;

export function planeOf(width: number, arrangement: Arrangement, isLow: boolean, hasCloud: boolean): Plane {
  const [unit, columns, isUpright] = [width / 64, COLUMNS[arrangement], arrangement === 'upright'];
  const top = isUpright ? 0.1 : 0.2;
  const [rowHeight, rows] = [isUpright ? 3 : isLow ? 3.3 : 4.2, hasCloud ? 3 : 2];
  const at = ([from, to]: readonly [number, number], row: number, span = 1) =>
    rect(from * unit, top + HEAD + row * (rowHeight + GAP), (to - from) * unit, span * (rowHeight + GAP) - GAP);
  const bottom = top + HEAD + rows * (rowHeight + GAP);
  const roles = new Map([
    [CLIENT, at(columns.client, isUpright ? 0 : rows - 1)],
    [SCHEDULER, at(columns.scheduler, isUpright ? rows - 1 : 0)],
    [API, at(columns.api, 0, rows)],
    [CONTROLLERS, at(columns.right, 0)],
    ['etcd', at(columns.right, rows - 1)],
  ]);
  if (hasCloud) roles.set(CLOUD, at(columns.right, 1));
  const hasDecision = arrangement === 'wide';
  const controllers = roles.get(CONTROLLERS)!;
  // The controller manager reaches up into the head, and a low one also takes a little from the box below it.
  const lent = isLow ? 0.35 : 0;
  const tall = { ...controllers, y: top + 0.2, h: controllers.h + HEAD - 0.2 + lent };
  if (hasDecision) {
    const [name, below] = [hasCloud ? CLOUD : 'etcd', at(columns.right, 1)];
    roles.set(CONTROLLERS, tall).set(name, { ...below, y: below.y + lent, h: below.h - lent });
  }
  const guests = hasDecision ? rect(tall.x - GUESTS - 0.3, 0, GUESTS, 0) : controllers;
  const left = isUpright ? 0 : (columns.scheduler[0] - 0.45) * unit;
  const ground = rect(left, top, 63.5 * unit - left, bottom - top);
  const corner = rect(MARGIN, 0, columns.client[1] * unit - MARGIN, HEAD);
  const waiting = { ...corner, y: HEAD, h: (rows - 1) * (rowHeight + GAP) + top - 0.05 };
  const labelsButton = rect(rightOf(corner) - BUTTON, 0.1, BUTTON, HEAD - 0.3);
  const outside = { ...corner, w: corner.w - BUTTON - 0.2 };
  const usual = { waiting, labelsButton, addons: at([MARGIN / unit, 6.7], rows - 1), outside };
  const beside = {
    wide: usual,
    narrow: usual,
    lesson: {
      waiting,
      labelsButton,
      addons: { ...corner, y: top, h: HEAD - top },
      outside: { ...corner, y: bottom - GAP },
    },
    upright: {
      waiting: rect(unit, bottom, 25 * unit, 2.9),
      addons: rect(unit, 0, 34 * unit, HEAD),
      outside: rect(36 * unit, 0, 27 * unit, HEAD),
      labelsButton: { ...labelsButton, x: unit },
    },
  }[arrangement];
  const headX = left + 0.6 + (isUpright ? BUTTON : 0);
  return {
    ground,
    head: rect(headX, top, guests.x - headX - 0.2, HEAD),
    guests: { ...guests, y: top + 0.05, h: HEAD - 0.1 },
    roles,
    ...beside,
    queue: rect(0.3, LINE + 0.15, beside.waiting.w - 0.6, beside.waiting.h - LINE - 0.2),
    bus: rect(0, bottom, width, isUpright ? 3 : hasDecision ? 2.6 : 2.8),
    ...(hasDecision && { decision: rect(tall.x + 0.3, tall.y + ROLE_NAME, tall.w - 0.6, tall.h - ROLE_NAME - 0.15) }),
    isLow: isLow || isUpright,
  };
}
