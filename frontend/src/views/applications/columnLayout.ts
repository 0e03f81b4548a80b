/** Places for opened applications side by side, and ways for their lines. Lengths are in em. Pure functions.
 *
 * The type size depends only on the room and the number of columns. Each workload has room for a second ReplicaSet, and
 * its Pods get smaller if they are many. */
import { groupBy } from '../../model/groupBy';
import { clamp, type Point, type Rect } from '../../pictures/figure/geometry';
import { bottomOf, rect, rightOf } from '../overview/layout/rects';
import type { Column, Item, PodSet, Workload } from './columns';
import { type Seats, setsKey } from './columnSeats';
import type { Ends } from './mapLayout';

export interface Room {
  w: number;
  h: number;
}

/** `full`: two lines. `row`: one. `name`: only its name and sign. `dot`: only its sign. */
export type Form = 'full' | 'row' | 'name' | 'dot';

export interface Placed {
  item: Item;
  rect: Rect;
  form: Form;
  role: 'entry' | 'head' | 'attachment' | 'pod';
}

export interface Frame {
  id: string;
  rect: Rect;
  role: 'workload' | 'set' | 'retired';
}

/** A line from a Service to a Pod, or to a row of small ones. */
export interface Feed {
  source: string;
  target: string;
  answers: boolean;
  points: Point[];
}

export interface ColumnPlan {
  id: string;
  frames: Frame[];
  items: Placed[];
  feeds: Feed[];
  /** Where calls arrive, and where they leave. */
  inlet: Rect;
  outlet: Point;
}

const WIDTH = { least: 14, good: 15, most: 19 };
const HEIGHT = { least: 24, good: 30 };
const LARGEST_REM = 1.5;
/** Between two workloads; the Service overhangs it on the left, so that its lines can pass down there. */
const GAP = 2.4;
const [OVERHANG, RAIL, OUTLET] = [1.6, 0.9, 0.9];
const [MARGIN, PAD, LANE] = [0.5, 0.35, 0.55];
/** Heights: a Service or the head of a workload, a box with two lines, and one with a single line. */
const [FULL, CARD, ROW, ROW_GAP] = [2.9, 2.7, 1.65, 0.25];
const POD_FORMS = [
  { form: 'full', h: CARD, across: 1 },
  { form: 'row', h: ROW, across: 1 },
  { form: 'name', h: ROW, across: 2 },
] as const;
const MOST_FULL_ATTACHMENTS = 2;
const MOST_LANES = 3;

/** How many columns fit into a room that is measured in rem. */
export const mostColumns = ({ w, h }: Room): number =>
  h < HEIGHT.least ? 0 : Math.floor((w - 2 * MARGIN) / (WIDTH.least + GAP));

/** The type size in rem. */
export const typeSize = ({ w, h }: Room, count: number): number =>
  clamp(Math.min(w / (count * (WIDTH.good + GAP) + 2 * MARGIN), h / HEIGHT.good), 1, LARGEST_REM);

const isDirect = (order: readonly string[], [source, target]: Ends) =>
  order.indexOf(target) === order.indexOf(source) + 1;
/** Calls that pass other columns run above the Services, in a lane for each caller. */
const lanesOf = ({ order, calls }: Seats) =>
  order.filter((id) => calls.some((ends) => ends[0] === id && !isDirect(order, ends)));
const topOf = (seats: Seats) => {
  const lanes = Math.min(MOST_LANES, lanesOf(seats).length);
  return MARGIN + (lanes > 0 ? 0.8 + lanes * LANE : 0);
};

export function planOf(columns: readonly Column[], seats: Seats, room: Room): ColumnPlan[] {
  const pitch = Math.min(WIDTH.most + GAP, (room.w - 2 * MARGIN) / columns.length);
  const [left, top] = [(room.w - pitch * columns.length) / 2 + (GAP + OVERHANG) / 2, topOf(seats)];
  return seats.order.map((id, at) => {
    const { entry, workload } = columns.find((column) => column.id === id)!;
    const door = rect(left + at * pitch - OVERHANG, top, pitch - GAP + OVERHANG - 2 * OUTLET, FULL);
    const entries: Placed[] = entry ? [{ item: entry, rect: door, form: 'full', role: 'entry' }] : [];
    if (!workload)
      return {
        id,
        frames: [],
        items: entries,
        feeds: [],
        inlet: door,
        outlet: { x: rightOf(door), y: top + FULL / 2 },
      };
    const y = bottomOf(door) + 0.6;
    const area = rect(left + at * pitch, y, pitch - GAP, room.h - MARGIN - y);
    const { frames, items } = workloadPlan(id, workload, seats, area);
    return {
      id,
      frames,
      items: [...entries, ...items],
      feeds: entry ? feedsOf(entry, { x: area.x - RAIL, y: bottomOf(door) }, workload, items) : [],
      inlet: entry ? door : area,
      outlet: { x: rightOf(area) - OUTLET, y },
    };
  });
}

function workloadPlan(id: string, workload: Workload, { slots }: Seats, area: Rect) {
  const { head, attachments, sets, rolls, replicas } = workload;
  const items: Placed[] = [{ item: head, rect: { ...area, h: FULL }, form: 'full', role: 'head' }];
  const frames: Frame[] = [];
  const [x, w] = [area.x + PAD, area.w - 2 * PAD];
  let y = area.y + FULL;
  const [form, h] = attachments.length > MOST_FULL_ATTACHMENTS ? (['row', ROW] as const) : (['full', CARD] as const);
  for (const item of attachments) {
    items.push({ item, rect: rect(x, y, w, h), form, role: 'attachment' });
    y += h + ROW_GAP;
  }
  const setIds = slots.get(setsKey(id)) ?? [];
  const [above, below, inset] = rolls ? [ROW + 0.1, PAD, PAD] : [0, 0, 0];
  const share = (bottomOf(area) - y) / Math.max(rolls ? 2 : 1, setIds.length) - above - below - PAD;
  let bottom = y;
  for (const setId of setIds) {
    const set = sets.find((each) => each.id === setId);
    const grid = gridOf(Math.max(1, replicas, set?.pods.length ?? 0), rect(x + inset, y + above, w - 2 * inset, share));
    const frame = rect(x, y, w, above + grid.h + below);
    y = bottomOf(frame) + PAD;
    if (!set) continue;
    bottom = y;
    if (set.head) {
      frames.push({ id: set.id, rect: frame, role: set.isRetired ? 'retired' : 'set' });
      items.push({ item: set.head, rect: { ...frame, h: above }, form: 'row', role: 'head' });
    }
    items.push(...podsIn(grid, set, slots.get(set.id) ?? []));
  }
  return { frames: [{ id, rect: { ...area, h: bottom - area.y }, role: 'workload' as const }, ...frames], items };
}

interface Grid {
  form: Form;
  h: number;
  cells: Rect[];
}

/** The largest form in which so many Pods fit, or else as many dots as fit. */
function gridOf(count: number, area: Rect): Grid {
  const rowsOf = (h: number) => Math.floor((area.h + ROW_GAP) / (h + ROW_GAP));
  const dots = { form: 'dot', h: ROW, across: Math.floor((area.w + ROW_GAP) / (ROW + ROW_GAP)) } as const;
  const { form, h, across } = POD_FORMS.find((each) => count <= rowsOf(each.h) * each.across) ?? dots;
  const [rows, step] = [clamp(rowsOf(h), 1, Math.ceil(count / across)), (area.w + ROW_GAP) / across];
  const cells = Array.from({ length: rows * across }, (_, at) =>
    rect(area.x + (at % across) * step, area.y + Math.floor(at / across) * (h + ROW_GAP), step - ROW_GAP, h),
  );
  return { form, cells, h: rows * (h + ROW_GAP) - ROW_GAP };
}

/** If not all fit, those that are not healthy come first, and the last two cells count the others. */
function podsIn({ form, cells }: Grid, { id, pods }: PodSet, slots: readonly string[]): Placed[] {
  const placed = (item: Item, at: number): Placed => ({ item, rect: cells[at]!, form, role: 'pod' });
  if (pods.every((pod) => slots.indexOf(pod.id) < cells.length))
    return pods.map((pod) => placed(pod, slots.indexOf(pod.id)));
  const byHealth = pods.toSorted((a, b) => Number(a.tone === 'ok') - Number(b.tone === 'ok'));
  if (pods.length <= cells.length) return byHealth.map(placed);
  const shown = byHealth.slice(0, cells.length - 2);
  const [first, last] = [cells.at(-2)!, cells.at(-1)!];
  const name = `+${pods.length - shown.length}`;
  const item: Item = { id: `more of ${id}`, address: '', kind: '', name, tone: 'plain', states: [] };
  return [...shown.map(placed), { item, rect: { ...first, w: rightOf(last) - first.x }, form: 'name', role: 'head' }];
}

/** One line for each row in which a Pod gets requests. It fails if any of them does not answer. */
function feedsOf(entry: Item, from: Point, { sets }: Workload, items: readonly Placed[]): Feed[] {
  const answers = new Map(sets.flatMap(({ pods }) => pods).map((pod) => [pod.id, pod.answers]));
  const pods = items.filter(({ role }) => role === 'pod');
  const x = Math.min(...pods.map((pod) => pod.rect.x));
  const receivers = pods.filter(({ item }) => answers.get(item.id) !== null);
  return [...groupBy(receivers, (pod) => pod.rect.y + pod.rect.h / 2)]
    .map(([y, row]) => ({
      source: entry.id,
      target: row[0]!.item.id,
      answers: row.every(({ item }) => answers.get(item.id)),
      points: [from, { x: from.x, y }, { x, y }],
    }))
    .sort((a, b) => Number(a.answers) - Number(b.answers));
}

/** A call leaves its workload at the top, and reaches the next Service from the left and any other from above. */
export function wayOf(plans: readonly ColumnPlan[], seats: Seats, ends: Ends): Point[] {
  const [source, target] = ends.map((id) => plans.find((plan) => plan.id === id)!) as [ColumnPlan, ColumnPlan];
  const [{ outlet }, { inlet }, top] = [source, target, topOf(seats)];
  const x = source.frames.length > 0 ? outlet.x : outlet.x + OUTLET;
  const turned = (y: number) => [outlet, { x, y: outlet.y }, { x, y }];
  const isToEntry = inlet.y === top;
  if (isDirect(seats.order, ends) && isToEntry) return [...turned(top + FULL / 2), { x: inlet.x, y: top + FULL / 2 }];
  const lane = Math.max(0, lanesOf(seats).indexOf(source.id)) % MOST_LANES;
  const y = isDirect(seats.order, ends) ? top + FULL / 2 : MARGIN + lane * LANE;
  const down = inlet.x + inlet.w / 2 - lane * 1.2;
  return [...turned(y), { x: down, y }, { x: down, y: inlet.y }];
}
