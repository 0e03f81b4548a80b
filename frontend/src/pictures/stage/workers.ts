/** Layout of the workers: a grid of equal cells, their contents, and the band above them. */
import { RUNTIMES } from '../../parts/runtimes';
import type { ComponentRecord, HostRecord } from '../../wire';
import { between, type Box, CAPTION, type HostBox, PAD, type StageLayout, TITLE, widest } from './layout';

export type Depth = 'near' | 'far';

/** The height that a worker's card needs for its details, and the minimum height without the node's usage. */
const NEAR = { w: 228, h: 172 };
const LOW = 132;
const TILE = { w: 94, h: 42 };
const ROWS_APART = 28;
const APART = 20;
/** The row below the workers with the buttons to turn pages. */
export const PAGER = 30;

export interface Grid {
  rows: number;
  columns: number;
  w: number;
  h: number;
  gap: number;
  rowGap: number;
  /** From this zoom on each worker is large enough to be drawn in detail; 1: always. */
  nearScale: number;
  /** Workers per page. */
  per: number;
}

/** Workers are split into pages if they do not all fit at a readable size. */
export interface Pager extends Box {
  page: number;
  pages: number;
  per: number;
  first: string;
  last: string;
  all: number;
}

/** Whether a worker's card is high enough to show the node's usage. On a phone the Pods get that space. */
export const hasRoomForLoad = (box: HostBox): boolean => !box.slim && box.h / box.k >= NEAR.h - 1;

/** Cards if they all fit, else tiles that are as large as possible, else pages of tiles. */
export function gridOf(count: number, room: { w: number; h: number }, low: boolean): Grid {
  const least = low ? LOW : NEAR.h;
  let shown = count;
  const rowsOf = (rows: number, gap: number, rowGap: number): Grid => {
    const columns = Math.ceil(shown / rows);
    const w = Math.min(widest(columns) + 40, (room.w - (columns - 1) * gap) / columns);
    const h = (room.h - (rows - 1) * rowGap) / rows;
    return { rows, columns, w, h, gap, rowGap, nearScale: 1, per: shown };
  };
  if (count === 0) return { ...rowsOf(1, APART, ROWS_APART), columns: 0 };
  for (let rows = 1; rows <= Math.min(3, count); rows += 1) {
    const grid = rowsOf(rows, APART, ROWS_APART);
    if (grid.w >= NEAR.w && grid.h >= least) return grid;
  }
  // With few workers in a low window they stay cards, and the stage scrolls.
  const row = rowsOf(1, APART, ROWS_APART);
  if (row.w >= NEAR.w) return { ...row, h: least };
  const most = (h: number) => Math.max(1, Math.floor((room.w + 10) / (TILE.w + 10))) * Math.max(1, Math.floor((h + 12) / (TILE.h + 12)));
  if (count > most(room.h)) {
    room = { w: room.w, h: room.h - PAGER - 12 };
    shown = most(room.h);
  }
  let best = rowsOf(1, 10, 12);
  const worth = (grid: Grid) => Math.min(grid.w / TILE.w, grid.h / TILE.h, 1) * 100 + Math.min(grid.w / 150, grid.h / 100);
  for (let rows = 2; rows <= shown; rows += 1) {
    const grid = rowsOf(rows, 10, 12);
    if (best.w < TILE.w || (grid.w >= TILE.w && worth(grid) > worth(best))) best = grid;
  }
  const [w, h] = [Math.max(best.w, TILE.w), Math.max(best.h, TILE.h)];
  return { ...best, w: best.w, h, nearScale: Math.max(1.05, NEAR.w / w, NEAR.h / h) };
}

export function placeWorkers(
  result: StageLayout,
  workers: HostRecord[],
  components: readonly ComponentRecord[],
  at: { workersY: number; grid: Grid; depth: Depth; page: number; upright: boolean },
): void {
  if (workers.length === 0) return;
  const { grid } = at;
  const tiles = grid.nearScale > 1;
  const own = new Map<string, ComponentRecord[]>();
  for (const component of components) {
    const list = own.get(component.host);
    if (list) list.push(component);
    else own.set(component.host, [component]);
  }
  result.captions.push({ key: 'workers', x: PAD, y: at.workersY - CAPTION });
  const pages = Math.ceil(workers.length / grid.per);
  const page = Math.min(at.page, pages - 1);
  const from = page * grid.per;
  const here = workers.slice(from, from + grid.per);
  if (pages > 1) {
    const y = at.workersY + grid.rows * (grid.h + grid.rowGap);
    const [first, last] = [here[0]!.name, here.at(-1)!.name];
    result.pager = { x: PAD, y, w: Math.min(560, result.width - 2 * PAD), h: PAGER, page, pages, per: grid.per, first, last, all: workers.length };
    // Messages of workers on other pages start and end at the pager.
    const box = { x: PAD, y, w: grid.w, h: PAGER, look: 'tile', k: 1, slim: false, away: true } as const;
    for (const host of workers) {
      if (here.includes(host)) continue;
      result.hosts.push({ ...box, name: host.name });
      result.risers.set(host.name, PAD + grid.w + grid.gap / 2);
      for (const { id, name } of own.get(host.name) ?? []) result.components.set(id, { ...box, id, host: host.name, name, slim: true, inTile: true });
    }
  }
  here.forEach((host, i) => {
    const column = i % grid.columns;
    const box: HostBox = {
      x: PAD + column * (grid.w + grid.gap),
      y: at.workersY + Math.floor(i / grid.columns) * (grid.h + grid.rowGap),
      w: grid.w,
      h: grid.h,
      name: host.name,
      look: tiles && at.depth === 'far' ? 'tile' : 'worker',
      k: tiles && at.depth === 'near' ? 1 / grid.nearScale : 1,
      slim: at.upright,
    };
    result.hosts.push(box);
    // Between the node's name and its state, where there is no text; for tiles, in the gutter next to them.
    const beside = column === 0 || grid.columns === 1 ? box.x + box.w + grid.gap / 2 : box.x - grid.gap / 2;
    result.risers.set(host.name, tiles ? beside : box.x + between(60, 32 + host.name.length * 10.4, box.w * 0.5));
    if (box.look === 'tile') placeTile(result, box, own.get(host.name) ?? []);
    else placeInside(result, box, own.get(host.name) ?? []);
  });
}

/** A tile represents everything that runs on the node. */
function placeTile(result: StageLayout, box: HostBox, own: ComponentRecord[]): void {
  const { x, y, w, h, name } = box;
  for (const component of own) {
    result.components.set(component.id, { x, y, w, h, id: component.id, host: name, name: component.name, k: 1, slim: true, inTile: true });
  }
  result.podAreas.set(name, { x: x + 7, y: y + 23, w: w - 14, h: h - 31 });
}

const WORKER_ORDER = ['kubelet', 'kube-proxy', ...RUNTIMES];

function placeInside(result: StageLayout, box: HostBox, own: ComponentRecord[]): void {
  const { k } = box;
  // A program in a container is drawn as its Pod; its messages start and end at the host's name.
  for (const program of own.filter((component) => !WORKER_ORDER.includes(component.name))) {
    result.components.set(program.id, { x: box.x, y: box.y, w: box.w, h: TITLE * k, id: program.id, host: box.name, name: program.name, k, slim: true, inTile: true });
  }
  const sorted = own.filter((component) => WORKER_ORDER.includes(component.name)).sort((a, b) => rank(a.name) - rank(b.name));
  const y = box.y + (TITLE + 4) * k;
  const h = 34 * k;
  const gap = 5 * k;
  const inner = box.w - 24 * k;
  const weights = sorted.map((component) => component.name.replace('kube-', '').length + 1.4);
  const sum = weights.reduce((a, b) => a + b, 0);
  let x = box.x + 12 * k;
  sorted.forEach((component, i) => {
    const w = ((inner - gap * (sorted.length - 1)) * weights[i]!) / sum;
    result.components.set(component.id, { x, y, w, h, id: component.id, host: box.name, name: component.name, k, slim: false, inTile: false });
    x += w + gap;
  });
  const top = y + h + (hasRoomForLoad(box) ? 48 : 8) * k;
  result.podAreas.set(box.name, { x: box.x + 12 * k, y: top, w: inner, h: box.y + box.h - 12 * k - top });
}

function rank(name: string): number {
  return WORKER_ORDER.indexOf(name);
}

/** The free parts of the band between trunk and workers, without lines and labels. */
export function placeTrays(result: StageLayout, at: { from: number; trunkY: number; workersY: number }): void {
  const stops = [...new Set(result.risers.values())].sort((a, b) => a - b);
  const outside = result.hosts.filter((host) => host.look === 'outside');
  const end = Math.min(result.width - PAD, ...outside.map((box) => box.x - 12));
  const edges = [at.from, ...stops.filter((x) => x > at.from && x < end), end];
  const margin = result.nearScale > 1 ? 8 : 14;
  for (let i = 0; i < edges.length - 1; i += 1) {
    const x = edges[i]! + (i === 0 ? 0 : margin);
    const w = edges[i + 1]! - margin - x;
    if (w >= 60) result.trays.push({ x, y: at.trunkY + 11, w, h: at.workersY - 18 - at.trunkY - 11 });
  }
}
