/** The way of an arrow between its box and the edge of the box's column, around boxes and titles. Pure functions. */
import type { Point, Rect } from './geometry';

export interface Surroundings {
  /** What no line may cross. */
  obstacles: readonly Rect[];
  /** Borders: a line crosses one that is not around its box only if there is no way past it. */
  frames: readonly Rect[];
  /** The ways of other arrows. */
  taken: readonly (readonly Point[])[];
  /** Lines stay between 0 and this. */
  height: number;
  em: number;
}

/** In em: how far lines keep from obstacles, the room for an arrow's head, and the distance between parallel lines. */
const [CLEAR, HEAD, RAIL] = [0.2, 0.85, 0.4];
/** What a way costs besides its length, in em. */
const COST = { bend: 1.5, short: 4, shared: 12, crossing: 40 };

const pieces = (way: readonly Point[]) =>
  way.slice(1).map((to, at) => ({
    x: Math.min(way[at]!.x, to.x),
    y: Math.min(way[at]!.y, to.y),
    w: Math.abs(way[at]!.x - to.x),
    h: Math.abs(way[at]!.y - to.y),
  }));
const touches = (a: Rect, b: Rect, margin: number) =>
  a.x < b.x + b.w + margin && b.x < a.x + a.w + margin && a.y < b.y + b.h + margin && b.y < a.y + a.h + margin;

/**
 * `port`: where it would touch the side of `box` that faces `edge`. If the straight way from there is blocked, it takes the shortest
 * of the free ones: straight from another place, with a step aside, or out of the box's flank.
 */
export function wayOut(
  box: Rect,
  port: Point,
  edge: number,
  { obstacles, frames, taken, height, em }: Surroundings,
): Point[] {
  const [others, foreign] = [obstacles, frames].map((all) => all.filter((each) => !touches(each, box, -1))) as [
    Rect[],
    Rect[],
  ];
  const meets = (way: Point[], all: Rect[]) =>
    pieces(way).some((piece) => all.some((each) => touches(piece, each, CLEAR * em)));
  const straight = [port, { x: edge, y: port.y }];
  if (!meets(straight, [...others, ...foreign])) return straight;

  const toward = Math.sign(edge - port.x);
  const distances = [CLEAR + 0.2, HEAD, HEAD + RAIL, HEAD + 2 * RAIL].map((each) => each * em);
  const rails = [
    ...new Set([box, ...others, ...foreign].flatMap(({ y, h }) => distances.flatMap((far) => [y - far, y + h + far]))),
  ].filter((y) => y >= 0 && y <= height);
  const ways = rails.flatMap((y) => {
    const end = { x: edge, y };
    const aside = [HEAD, CLEAR + 0.05]
      .map((far) => port.x + toward * far * em)
      .map((x) => [port, { x, y: port.y }, { x, y }, end]);
    if (y > box.y && y < box.y + box.h)
      return y > box.y + em / 2 && y < box.y + box.h - em / 2 ? [[{ x: port.x, y }, end]] : [];
    const x = box.x + box.w / 2 + toward * Math.min(box.w / 6, em / 2);
    return [...aside, [{ x, y: y < box.y ? box.y : box.y + box.h }, { x, y }, end]];
  });
  const used = taken.flatMap(pieces);
  const costOf = (way: Point[]) => {
    const own = pieces(way);
    const isShared = own.some((piece) =>
      used.some((each) => (piece.h === 0) === (each.h === 0) && touches(piece, each, 0.3 * em)),
    );
    const length = own.reduce((sum, { w, h }) => sum + w + h, 0) + Math.abs(way.at(-1)!.y - port.y);
    return (
      length / em +
      COST.bend * own.length +
      COST.short * Number(own[0]!.w + own[0]!.h < HEAD * em - 1) +
      COST.shared * Number(isShared) +
      COST.crossing * Number(meets(way, foreign))
    );
  };
  return (
    [straight, ...ways]
      .filter((way) => !meets(way, others))
      .map((way) => ({ way, cost: costOf(way) }))
      .sort((a, b) => a.cost - b.cost)[0]?.way ?? straight
  );
}
