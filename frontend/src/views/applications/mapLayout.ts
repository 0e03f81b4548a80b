/** Places for the boxes of a map, and ways for its lines that cross none of them. Lengths are in em. Pure functions. */
import dagre from '@dagrejs/dagre';
import { clamp, type Point, type Rect } from '../../pictures/figure/geometry';

export type Ends = readonly [source: string, target: string];

export interface MapLayout {
  w: number;
  h: number;
  rects: Map<string, Rect>;
  /** In the order of the lines. */
  ways: Point[][];
}

export const PLACE = { w: 13.4, h: 3.3 };
/** For a map that is too high: boxes of one line, and the gap between them. */
const LOW = { place: { w: 14.8, h: 1.6 }, gap: 0.2 };
/** For a map that is too wide: the least width of a box, and of the gap between columns. */
const NARROW = { w: 7, gap: 1.6 };
const GAP = { x: 2.6, y: 0.5 };
/** The straight end of a line, for its head. */
const HEAD = 0.8;
const RAIL = 0.8;
const MOST_RAILS = 7;

/** From the entrances on the left to what needs nothing on the right. `room`: if it is larger, the gaps grow.
 * `tightness`: with 1 the boxes are low, with 2 also as narrow as the room demands. */
export function layered(
  ids: readonly string[],
  lines: readonly Ends[],
  room = { w: 0, h: 0 },
  tightness = 0,
): MapLayout {
  const [whole, gap] = tightness > 0 ? [LOW.place, LOW.gap] : [PLACE, GAP.y];
  const graph = new dagre.graphlib.Graph().setGraph({
    rankdir: 'LR',
    nodesep: 10 * gap,
    edgesep: 10 * gap,
    ranksep: 10 * GAP.x,
  });
  for (const id of ids) graph.setNode(id, { width: 10 * whole.w, height: 10 * whole.h });
  for (const [source, target] of lines) graph.setEdge(source, target, {});
  dagre.layout(graph);
  const centres = ids.map((id) => graph.node(id) as Point);
  const columns = [...new Set(centres.map(({ x }) => x))].sort((a, b) => a - b);
  const gapX = tightness > 1 ? NARROW.gap : GAP.x;
  const place =
    tightness > 1 ? { ...whole, w: clamp((room.w + gapX) / columns.length - gapX, NARROW.w, whole.w) } : whole;
  const passes = lines.map(([source, target]) =>
    (graph.edge(source, target) as { points: Point[] }).points.slice(1, -1).filter(({ x }) => columns.includes(x)),
  );
  const all = [...centres, ...passes.flat()].map(({ y }) => y / 10);
  const [top, span] = [Math.min(...all), Math.max(...all) - Math.min(...all)];
  const stretch = Math.min(2, Math.max(1, (room.h - place.h) / (span || 1)));
  const pitch = Math.min(2 * place.w, Math.max(place.w + gapX, (room.w - place.w) / (columns.length - 1 || 1)));
  const rectAt = ({ x, y }: Point): Rect => ({ x: columns.indexOf(x) * pitch, y: (y / 10 - top) * stretch, ...place });
  const rects = new Map(ids.map((id, at) => [id, rectAt(centres[at]!)]));
  const ways = lines.map(([source, target], at) => {
    const stops = [rects.get(source)!, ...passes[at]!.map(rectAt), rects.get(target)!];
    const isBack = stops.at(-1)!.x < stops[0]!.x;
    const sides = stops.flatMap(({ x, y, w, h }, stop) =>
      (isBack ? [x + w, x] : [x, x + w]).map((side) => ({
        x: side,
        y: y + h / 2 + (isBack && stop % (stops.length - 1) === 0 ? h / 5.5 : 0),
      })),
    );
    const end = sides.at(-2)!;
    return [...sides.slice(1, -2), { x: end.x + (isBack ? HEAD : -HEAD), y: end.y }, end];
  });
  return { w: (columns.length - 1) * pitch + place.w, h: span * stretch + place.h, rects, ways };
}

/** For a phone: one box below the other, and on their left a rail for each that has lines. */
export function inOneColumn(ids: readonly string[], lines: readonly Ends[]): MapLayout {
  const wide = layered(ids, lines).rects;
  const order = [...ids].sort((a, b) => wide.get(a)!.x - wide.get(b)!.x || wide.get(a)!.y - wide.get(b)!.y);
  const sources = order.filter((id) => lines.some(([source]) => source === id));
  const left = (Math.min(sources.length, MOST_RAILS) + 1.5) * RAIL;
  const rects = new Map(
    order.map((id, at) => [id, { x: left, y: at * (PLACE.h + GAP.y), w: PLACE.w + 2, h: PLACE.h }]),
  );
  const ways = lines.map(([source, target]) => {
    const x = (sources.indexOf(source) % MOST_RAILS) * RAIL + RAIL / 2;
    const [from, to] = [rects.get(source)!.y + PLACE.h * 0.72, rects.get(target)!.y + PLACE.h * 0.33];
    return [
      { x: left, y: from },
      { x, y: from },
      { x, y: to },
      { x: left, y: to },
    ];
  });
  return { w: left + PLACE.w + 2, h: order.length * (PLACE.h + GAP.y) - GAP.y, rects, ways };
}
