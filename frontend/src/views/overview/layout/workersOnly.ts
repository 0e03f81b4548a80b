/** The layout without the control plane, for the picture beside a task. Pure functions. */
import { clamp } from '../../../pictures/figure/geometry';
import { besidePods, type Details } from './inside';
import type { Layout, Space } from './layout';
import { cellOf, MARGIN, rect } from './rects';
import { cardStep } from './seats';

const [LARGEST_REM, GAP, WAITING, NARROWEST] = [1.6, 0.5, 3.3, 14];
/** A worker has room for at least so many cards, and grows for up to so many: a student reads the details in them. */
const CARDS = { least: 2, most: 6 };
const USUAL = { w: 16, h: 13.5 };
const NOWHERE = rect(0, 0, 0, 0);

/** `fullest`: the number of Pods on the worker that has most. */
export function workersOnly(space: Space, names: readonly string[], details: Details, fullest: number): Layout {
  const { rem, isUpright } = space;
  const columns = clamp(Math.floor(space.width / rem / NARROWEST), 1, names.length);
  const rows = Math.ceil(names.length / columns);
  const lowest =
    besidePods(details) + clamp(fullest, isUpright ? 1 : CARDS.least, CARDS.most) * cardStep(details.cardLines);
  // The frames have a scale of their own, so that they stay in place when more details make the type smaller.
  const largest = clamp(
    Math.floor(Math.min(space.width / columns / USUAL.w, space.height / (WAITING + rows * USUAL.h))),
    rem,
    rem * LARGEST_REM,
  );
  const offered = {
    w: (space.width - (2 * MARGIN - GAP) * largest) / columns - GAP * largest,
    h: (space.height - WAITING * largest) / rows - GAP * largest,
  };
  const em = clamp(Math.floor(Math.min(offered.w / (details.card + 0.8), offered.h / lowest)), rem, largest);
  const [margin, top, gap] = [MARGIN, WAITING, GAP].map((length) => (length * largest) / em) as [
    number,
    number,
    number,
  ];
  const [width, height] = [space.width / em, Math.max(space.height / em, top + rows * (lowest + gap))];
  const area = rect(margin, top, width - 2 * margin, height - top - gap);
  return {
    ...{
      ground: NOWHERE,
      head: NOWHERE,
      guests: NOWHERE,
      addons: NOWHERE,
      outside: NOWHERE,
      bus: NOWHERE,
      services: NOWHERE,
      subject: NOWHERE,
      labelsButton: NOWHERE,
      laneY: 0,
    },
    ...{ em, width, height, isUpright, isLow: false, queueScale: 1, gutter: GAP, roles: new Map(), zones: [] },
    waiting: rect(margin, 0.2, area.w, WAITING - 0.4),
    queue: rect(8.6, 0.15, area.w - 8.8, WAITING - 0.65),
    workers: new Map(names.map((name, at) => [name, cellOf(area, columns, rows, at, gap)])),
    scrolls: height * em > space.height + 1,
  };
}
