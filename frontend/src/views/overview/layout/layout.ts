/**
 * The places on the map, in em. They follow from the space and from what the cluster consists of. This function is told
 * of no fault, message or Pod, so none of them can move anything.
 */
import { clamp, type Rect } from '../../../pictures/figure/geometry';
import { type Grid, gridOf, type Zone } from './grid';
import { type Plane, planeOf } from './plane';
import { bottomOf, cellOf, MARGIN, rect, scaled } from './rects';

/** In pixels. `rem`: the smallest type. */
export interface Space {
  width: number;
  height: number;
  rem: number;
  isUpright: boolean;
  /** What is left of its height above the longest notes of a lesson that is studied alone. */
  leastHeight?: number;
}

export interface Shape {
  zones: readonly Zone[];
  hasCloud: boolean;
  hasServices: boolean;
  /** It has larger type, and no frames around zones. */
  isLesson: boolean;
  /** In a lesson, the height that a worker needs for the details of the step, in em of the smallest type. */
  workerHeight?: number;
}

export interface Layout extends Plane, Grid {
  /** Pixels of one em. */
  em: number;
  width: number;
  isUpright: boolean;
  scrolls: boolean;
  services: Rect;
  /** The room for the workload that the map is about. */
  subject: Rect;
  /** The height at which a Service's requests run to the workers. */
  laneY: number;
  /** The button that adds a worker. */
  newWorker?: Rect;
  /** The type of the waiting Pods, as a share of the map's. `queue` is in em of that type. */
  queueScale: number;
}

/** The room that the map needs before its type grows, and the height below which the control plane is low. */
const LIVE = { w: 84, h: 40, low: 35 };
/** `besideWorkers`: the height of the rest. A question or a longer caption takes its room from the workers alone, while they have it. */
const LESSON = { w: 55.5, besideWorkers: 14.4, worker: 10 };
/** Below the workers: the lane for requests, then the Services and the subject. On a phone they have a row each. */
const FOOT = { lane: 0.85, card: 4, margin: 0.15, upright: 1.65 };
const CLOUD_ROW = 4.9;
const NEW_WORKER = { w: 1.8, gap: 0.4 };
const LARGEST_REM = 1.4;
const NARROWEST = 36;
/** Below this width, arrows have only their numbers, and the boxes get the room. */
const FOR_LABELS = 55;
export const MOST_IN_CHAIN = 5;
const NARROWEST_SERVICE = 7.8;

export function layoutOf(space: Space, { zones, hasCloud, hasServices, isLesson, workerHeight = 0 }: Shape): Layout {
  const { rem } = space;
  const isUpright = space.isUpright || space.width < NARROWEST * rem;
  const cloud = hasCloud ? CLOUD_ROW : 0;
  const aboveWorkers = Math.min(
    space.height - workerHeight * rem,
    (space.leastHeight ?? Infinity) - LESSON.worker * rem,
  );
  const forHeight = isLesson ? aboveWorkers / (LESSON.besideWorkers + cloud) : space.height / LIVE.h;
  const em = clamp(Math.floor(Math.min(space.width / (isLesson ? LESSON : LIVE).w, forHeight)), rem, rem * LARGEST_REM);
  const [width, offered] = [space.width / em, space.height / em];
  const arrangement = isUpright ? 'upright' : width < FOR_LABELS ? 'narrow' : isLesson ? 'lesson' : 'wide';
  const plane = planeOf(width, arrangement, isLesson ? forHeight < rem : offered < LIVE.low + cloud, hasCloud);
  const margin = isUpright ? 0.3 : MARGIN;
  const top = bottomOf(plane.bus);
  const [lane, ownRow] = isUpright ? [0.15, FOOT.upright + 0.1] : [FOOT.lane, 0];
  const foot = lane + ownRow + FOOT.card + FOOT.margin;
  const [row, strip] = [hasServices ? foot : 0.4, isUpright ? plane.addons.h : 0];
  const area = rect(margin, top, width - 2 * margin, Math.max(0, offered - top - row - strip));
  const isFramed = !isLesson && zones.some(({ name }) => name);
  const spare = isLesson || isUpright ? 0 : NEW_WORKER.w + NEW_WORKER.gap;
  const grid = gridOf(zones, { ...area, w: area.w - spare }, isUpright, isFramed, isUpright && !isLesson ? 7.05 : 5.4);
  const height = top + grid.height + row + strip;
  const queueScale = isLesson ? rem / em : 1;
  const atFoot = (place: Rect) => (isUpright ? { ...place, y: height - strip } : place);
  const footY = top + grid.height + lane;
  const [cardHeight, cardWidth] = [hasServices ? FOOT.card : 0, isUpright ? area.w : clamp(width * 0.32, 19, 26)];
  const services = isUpright
    ? rect(margin, footY + cardHeight + 0.1, area.w, hasServices ? FOOT.upright : 0)
    : rect(margin, footY, area.w - cardWidth - 1, cardHeight);
  return {
    ...plane,
    ...grid,
    ...(spare ? { newWorker: rect(width - margin - NEW_WORKER.w, top, NEW_WORKER.w, grid.height) } : {}),
    queueScale,
    queue: scaled(plane.queue, 1 / queueScale),
    addons: atFoot(plane.addons),
    outside: atFoot(plane.outside),
    services,
    subject: rect(width - margin - cardWidth, footY, cardWidth, cardHeight),
    laneY: footY - lane / 2,
    em,
    width,
    height,
    isUpright,
    scrolls: height > offered + 0.01,
  };
}

/** The places for `count` Services: one row with room for the calls between them, or two rows. Some may get none. */
export function servicePlaces({ services: area, isUpright }: Layout, count: number): Rect[] {
  if (area.h === 0) return [];
  const [fitting, rows] = [Math.max(2, Math.floor(area.w / NARROWEST_SERVICE)), isUpright ? 1 : 2];
  if (isUpright || count > Math.min(fitting, MOST_IN_CHAIN)) {
    const columns = Math.min(Math.ceil(count / rows), fitting);
    return Array.from({ length: Math.min(count, rows * columns) }, (_, at) =>
      cellOf(area, columns, rows, at, 0.3, 0.2),
    );
  }
  const gap = clamp((area.w - count * 11.5) / count, 1.6, 7);
  const width = Math.min(area.w, count * (16 + gap) - gap);
  return Array.from({ length: count }, (_, at) => cellOf({ ...area, w: width }, count, 1, at, gap));
}
