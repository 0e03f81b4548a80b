/** The layout without the control plane, for the picture beside a task. Pure functions. */
import { clamp } from '../../../pictures/figure/geometry';
import { besidePods, type Details } from './inside';
import type { Layout, Space } from './layout';
import { cellOf, MARGIN, rect } from './rects';
import { cardStep } from './seats';

const [LARGEST_REM, GAP, WAITING, NARROWEST] = [1.6, 0.5, 3.3, 14];
/** A worker has room for at least so many cards, and grows for up to so many: a student reads the details in them. */
const CARDS = { least: 2, most: 6 };
const NOWHERE = rect(0, 0, 0, 0);

/** `fullest`: the number of Pods on the worker that has most. */
export function workersOnly(space: Space, names: readonly string[], details: Details, fullest: number): Layout {
  const { rem, isUpright } = space;
  const columns = clamp(Math.floor(space.width / rem / NARROWEST), 1, names.length);
  const rows = Math.ceil(names.length / columns);
  const lowest = besidePods(details) + clamp(fullest, CARDS.least, CARDS.most) * cardStep(details.cardLines);
  const needs = { w: columns * (details.card + 1 + GAP) + MARGIN, h: WAITING + rows * (lowest + GAP) };
  const em = clamp(Math.floor(Math.min(space.width / needs.w, space.height / needs.h)), rem, rem * LARGEST_REM);
  const [width, height] = [space.width / em, Math.max(space.height / em, needs.h)];
  const area = rect(MARGIN, WAITING, width - 2 * MARGIN, height - WAITING - GAP);
  return {
    ...{ ground: NOWHERE, head: NOWHERE, addons: NOWHERE, outside: NOWHERE, bus: NOWHERE, services: NOWHERE },
    ...{ em, width, height, isUpright, isLow: false, gutter: GAP, roles: new Map(), zones: [] },
    waiting: rect(MARGIN, 0.2, area.w, WAITING - 0.4),
    queue: rect(8, 0.15, area.w - 8.2, WAITING - 0.65),
    workers: new Map(names.map((name, at) => [name, cellOf(area, columns, rows, at, GAP)])),
    scrolls: needs.h * em > space.height + 1,
  };
}
