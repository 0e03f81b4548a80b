/** The places within a worker, at one of three levels of detail. All workers have the same. Pure functions. */
import { clamp, type Rect } from '../../../pictures/figure/geometry';
import { LINE, rect, scaled } from './rects';
import { formsOf } from './seats';

export const PARTS = ['kubelet', 'runtime', 'kube-proxy'] as const;
export type Part = (typeof PARTS)[number];

/** What a worker in full detail keeps room for. A lesson asks only for what its step is about. */
export interface Details {
  parts: 'all' | 'no-proxy' | 'none';
  bars: readonly ('cpu' | 'memory')[];
  /** Lines for faults, countdowns, taints and scores. */
  notes: number;
  /** The height that the Pods keep before the notes get more than two lines. */
  pods: number;
  /** The width that a Pod's card needs, and its lines below name and state. */
  card: number;
  cardLines: number;
  /** The number of cards for which the type may get smaller. */
  cards: number;
}

export const ALL_DETAILS: Details = {
  parts: 'all',
  bars: ['cpu', 'memory'],
  notes: 4,
  pods: 8.25,
  card: 7.4,
  cardLines: 0,
  cards: 0,
};

export interface Inside {
  level: 'full' | 'brief' | 'tile';
  /** The size of its type, as a share of the map's. Its places are in em of that type. */
  scale: number;
  parts: Partial<Record<Part, Rect>>;
  pods: Rect;
  cardLines: number;
  notes: Rect;
  lines: number;
  bars: Rect;
  title: Rect;
}

const [PAD, PART, TITLE, ONE_POD] = [0.4, 1.6, 1.8, 2.7];
const [FULL_WIDTH, ONE_ROW_WIDTH, BRIEF] = [11.5, 17, { w: 7, h: 5 }];
/** From this height on, a worker that is too narrow for its parts still has its bars and all notes. */
const TALL = 15;

/** The gap after the kubelet is for its arrow to the runtime. */
function partsOf(width: number, hasProxy: boolean): Inside['parts'] {
  const at = (from: number, to: number, row = 0) =>
    rect(PAD + from * (width - 2 * PAD), PAD + row * (PART + 0.2), (to - from) * (width - 2 * PAD), PART);
  if (hasProxy && width >= ONE_ROW_WIDTH)
    return { kubelet: at(0, 0.24), runtime: at(0.3, 0.635), 'kube-proxy': at(0.648, 1) };
  return { kubelet: at(0, 0.38), runtime: at(0.5, 1), ...(hasProxy && { 'kube-proxy': at(0, 1, 1) }) };
}

/** The height that a worker without parts needs for all but its Pods. */
export const besidePods = ({ notes, bars }: Details): number => PAD + (notes + bars.length) * LINE + TITLE + 0.2;

/** That for all details, with one or two rows of cards. */
export const heightFor = (details: Details): number =>
  besidePods(details) +
  { none: 0, 'no-proxy': 1, all: 2 }[details.parts] * (PART + 0.35) +
  (details.cards > 2 ? 2 : 1) * ONE_POD;

export function insideOf({ w, h }: Pick<Rect, 'w' | 'h'>, details: Details): Inside {
  const parts = details.parts === 'none' ? {} : partsOf(w, details.parts === 'all');
  const belowParts = Math.max(PAD, ...Object.values(parts).map(({ y }) => y + PART + 0.05));
  const free = h - belowParts - details.bars.length * LINE - TITLE - 0.2;
  const fewest = Math.min(details.notes, 2);
  const isFull = w >= FULL_WIDTH && free >= ONE_POD + fewest * LINE;
  const level = isFull ? 'full' : w >= BRIEF.w && h >= BRIEF.h ? 'brief' : 'tile';
  const { top, lines, bars, title, pad } = {
    full: {
      top: belowParts,
      lines: clamp(Math.floor((free - details.pods) / LINE), fewest, details.notes),
      bars: details.bars.length * LINE,
      title: TITLE,
      pad: PAD,
    },
    brief: {
      top: 0.1,
      lines: Math.min(details.notes, h < 8.4 ? 1 : h < TALL ? 2 : 4),
      bars: h < TALL ? 0 : details.bars.length * LINE,
      title: 1.85,
      pad: 0.3,
    },
    tile: { top: 0.2, lines: 0, bars: 0, title: 1.15, pad: 0.15 },
  }[level];
  let y = top;
  const next = (height: number) => rect(pad, (y += height) - height, w - 2 * pad, height);
  const podsHeight = h - top - title - bars - lines * LINE - 0.2;
  // A tile has its name below its Pods. In a larger worker they are nearest to the requests, which come from below.
  const rows =
    level === 'tile'
      ? { pods: next(podsHeight), bars: next(bars), notes: next(0), title: next(title) }
      : { title: next(title), bars: next(bars), notes: next(lines * LINE), pods: next(podsHeight) };
  return {
    level,
    scale: 1,
    cardLines: details.cardLines,
    parts: isFull ? parts : {},
    lines,
    ...rows,
  };
}

/** In a lesson, the frames stay as they are, and their type is the largest from `em` to `rem` pixels at which the step's details fit. */
export function insideForStep(frame: Rect, details: Details, em: number, rem: number): Inside {
  const scales = Array.from({ length: Math.ceil(em - rem) + 1 }, (_, at) => Math.max(rem, em - at) / em);
  const all = scales.map((scale) => ({ ...insideOf(scaled(frame, 1 / scale), details), scale }));
  const full = all.filter(({ level }) => level === 'full');
  const whole = full.filter(({ lines }) => lines === details.notes);
  const hasCards = ({ pods, cardLines }: Inside) =>
    formsOf(pods, details.card, 1, cardLines)[0]!.capacity >= details.cards;
  // A state that is too wide for its card takes a second line.
  const wrapped = whole.map((each) => ({ ...each, cardLines: Number(each.pods.w < details.card) }));
  return wrapped.find(hasCards) ?? full.at(-1) ?? all[0]!;
}
