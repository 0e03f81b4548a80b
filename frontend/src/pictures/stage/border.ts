/** One line between two groups of hosts. It runs in the gutters, wherever the hosts are. */
import type { Box, HostBox } from './layout';
import type { Point } from './path';

export interface Border {
  /** They cover the inner side. */
  boxes: Box[];
  /** As an SVG path. */
  line: string;
  /** The middle of its longest part. */
  middle: Point;
}

const ROUND = 9;
const CORNER = 18;

export function borderOf(inside: readonly string[], all: readonly HostBox[], stage: { width: number; height: number }): Border {
  const hosts = all.filter(({ away }) => !away);
  const own = hosts.filter(({ name }) => inside.includes(name));
  if (own.length === 0) return aroundAll(all.filter(({ name }) => inside.includes(name)));
  const around = aroundAll(own);
  const box = around.boxes[0]!;
  const enclosesOthers = hosts.some((host) => !own.includes(host) && host.x < box.x + box.w && box.x < host.x + host.w && host.y < box.y + box.h && box.y < host.y + host.h);
  return enclosesOthers ? across(own, hosts, stage) : around;
}

function aroundAll(hosts: readonly Box[]): Border {
  if (hosts.length === 0) return { boxes: [], line: '', middle: { x: 0, y: 0 } };
  const [x, y] = [Math.min(...hosts.map((host) => host.x)) - ROUND, Math.min(...hosts.map((host) => host.y)) - ROUND];
  const [w, h] = [Math.max(...hosts.map((host) => host.x + host.w)) + ROUND - x, Math.max(...hosts.map((host) => host.y + host.h)) + ROUND - y];
  const c = CORNER;
  const line = `M${x + c} ${y}H${x + w - c}q${c} 0 ${c} ${c}V${y + h - c}q0 ${c} ${-c} ${c}H${x + c}q${-c} 0 ${-c} ${-c}V${y + c}q0 ${-c} ${c} ${-c}Z`;
  return { boxes: [{ x, y, w, h }], line, middle: { x: x + w / 2, y } };
}

/** Divides the stage along the hosts' edges, and gives each cell to the nearest host. */
function across(own: readonly HostBox[], hosts: readonly HostBox[], { width, height }: { width: number; height: number }): Border {
  const stops = (edges: number[], end: number) => [...new Set([0, end, ...edges.map(Math.round)])].filter((at) => at >= 0 && at <= end).sort((a, b) => a - b);
  const xs = stops(hosts.flatMap(({ x, w }) => [x - ROUND, x + w + ROUND]), width);
  const ys = stops(hosts.flatMap(({ y, h }) => [y - ROUND, y + h + ROUND]), height);
  const isInner = (x: number, y: number) => {
    const distance = (host: Box) => Math.hypot(Math.max(host.x - x, 0, x - host.x - host.w), Math.max(host.y - y, 0, y - host.y - host.h));
    return own.includes(hosts.reduce((a, b) => (distance(b) < distance(a) ? b : a)));
  };
  const cells = ys.slice(1).map((bottom, row) => xs.slice(1).map((right, column) => isInner((xs[column]! + right) / 2, (ys[row]! + bottom) / 2)));
  const boxes = cells.flatMap((cellsOfRow, row) => runsOf(cellsOfRow, xs).map(([x, end]) => ({ x, y: ys[row]!, w: end - x, h: ys[row + 1]! - ys[row]! })));
  const parts = [
    ...cells.slice(1).flatMap((below, row) => runsOf(below.map((cell, column) => cell !== cells[row]![column]), xs).map(([x, end]) => ({ x, y: ys[row + 1]!, w: end - x, h: 0 }))),
    ...xs.slice(1, -1).flatMap((x, column) => runsOf(cells.map((row) => row[column] !== row[column + 1]), ys).map(([y, end]) => ({ x, y, w: 0, h: end - y }))),
  ];
  const longest = parts.reduce((a, b) => (b.w + b.h > a.w + a.h ? b : a), { x: 0, y: 0, w: 0, h: 0 });
  return { boxes, line: parts.map(({ x, y, w, h }) => `M${x} ${y}l${w} ${h}`).join(''), middle: { x: longest.x + longest.w / 2, y: longest.y + longest.h / 2 } };
}

/** Where each row of true cells begins and ends. */
function runsOf(cells: readonly boolean[], stops: readonly number[]): [number, number][] {
  const runs: [number, number][] = [];
  cells.forEach((cell, i) => {
    if (cell && cells[i - 1]) runs.at(-1)![1] = stops[i + 1]!;
    else if (cell) runs.push([stops[i]!, stops[i + 1]!]);
  });
  return runs;
}
