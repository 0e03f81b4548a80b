/** The places of the control plane and of what stands beside it. Pure functions. */
import type { Rect } from '../../../pictures/figure/geometry';
import { LINE, MARGIN, rect } from './rects';

export const API = 'kube-apiserver';
export const CLIENT = 'kubectl';
export const CLOUD = 'cloud-controller-manager';
export const ROLES = ['kube-scheduler', 'kube-controller-manager', CLOUD, API, 'etcd'] as const;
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
}

const [HEAD, GAP] = [1.85, 0.35];
/** Where the columns begin and end, in 64ths of the width. The gaps hold the labels of arrows. */
const COLUMNS = {
  wide: { client: [7, 13.1], scheduler: [13.9, 21.6], api: [30.9, 38.1], right: [51.6, 63.1] },
  lesson: { client: [4.4, 11.9], scheduler: [12.7, 21.4], api: [31.6, 39], right: [53.8, 63.1] },
  narrow: { client: [7, 13.1], scheduler: [13.9, 25], api: [31, 43], right: [49, 63.1] },
  upright: { client: [1, 17.5], scheduler: [1, 17.5], api: [24.3, 39.7], right: [46.5, 63] },
} as const;
export type Arrangement = keyof typeof COLUMNS;

export function planeOf(width: number, arrangement: Arrangement, isLow: boolean, hasCloud: boolean): Plane {
  const [unit, columns, isUpright] = [width / 64, COLUMNS[arrangement], arrangement === 'upright'];
  const top = isUpright ? 0.1 : 0.2;
  const [rowHeight, rows] = [isUpright || isLow ? 3.3 : arrangement === 'lesson' ? 4.2 : 4.5, hasCloud ? 3 : 2];
  const at = ([from, to]: readonly [number, number], row: number, span = 1) =>
    rect(from * unit, top + HEAD + row * (rowHeight + GAP), (to - from) * unit, span * (rowHeight + GAP) - GAP);
  const bottom = top + HEAD + rows * (rowHeight + GAP);
  const roles = new Map([
    [CLIENT, at(columns.client, isUpright ? 0 : rows - 1)],
    ['kube-scheduler', at(columns.scheduler, isUpright ? rows - 1 : 0)],
    [API, at(columns.api, 0, rows)],
    ['kube-controller-manager', at(columns.right, 0)],
    ['etcd', at(columns.right, rows - 1)],
  ]);
  if (hasCloud) roles.set(CLOUD, at(columns.right, 1));
  const left = isUpright ? 0 : (columns.scheduler[0] - 0.45) * unit;
  const ground = rect(left, top, 63.5 * unit - left, bottom - top);
  const corner = rect(MARGIN, 0, columns.client[1] * unit - MARGIN, HEAD);
  const waiting = { ...corner, y: HEAD, h: (rows - 1) * (rowHeight + GAP) + top - 0.05 };
  const usual = { waiting, addons: at([MARGIN / unit, 6.7], rows - 1), outside: corner };
  const beside = {
    wide: usual,
    narrow: usual,
    lesson: { waiting, addons: { ...corner, y: top, h: HEAD - top }, outside: { ...corner, y: bottom - GAP } },
    upright: {
      waiting: rect(unit, bottom, 25 * unit, 2.9),
      addons: rect(unit, 0, 34 * unit, HEAD),
      outside: rect(36 * unit, 0, 27 * unit, HEAD),
    },
  }[arrangement];
  return {
    ground,
    head: rect(left + 0.6, top, columns.right[0] * unit - left - 0.8, HEAD),
    guests: { ...at(columns.right, 0), y: top + 0.05, h: HEAD - 0.1 },
    roles,
    ...beside,
    queue: rect(0.3, LINE + 0.15, beside.waiting.w - 0.6, beside.waiting.h - LINE - 0.2),
    bus: rect(0, bottom, width, isUpright ? 3 : 2.8),
    isLow: isLow || isUpright,
  };
}
