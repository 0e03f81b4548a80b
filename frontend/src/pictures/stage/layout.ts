/**
 * The layout of the stage, from the topology and the size of the window.
 *
 * 16 units are the smallest font size. If there is little room, cards get narrower, then workers become tiles and are split
 * into pages; if that is not enough, the stage is larger than its window and can be moved. Text never gets smaller.
 *
 * Clients and the load balancer are on the left; control-plane hosts in a row at the top (separate etcd hosts in a row above
 * them); workers at the bottom; between them the trunk, the line for API traffic. Links run in the gutters between cards, so
 * that no line crosses text.
 *
 * Depending on its size on the screen, a worker is drawn as a card with its components and Pods, or as a tile in the same
 * place. When the workers are the subject, or their Pods would lose their names, or they would be cut off, the control plane folds (`folded.ts`).
 */
import type { ComponentRecord, HostRecord } from '../../wire';
import { CLOUD_MANAGER, foldedRow, placeFolded } from './folded';
import { holdsNamed } from './pods';
import type { Subject } from './subject';
import { type Depth, gridOf, PAGER, type Pager, placeTrays, placeWorkers } from './workers';

export interface Box {
  x: number;
  y: number;
  w: number;
  h: number;
}

export type HostLook = 'client' | 'load-balancer' | 'control-plane' | 'etcd' | 'worker' | 'tile' | 'outside';

export interface HostBox extends Box {
  name: string;
  look: HostLook;
  /** Scale at which its content is drawn. */
  k: number;
  /** So narrow that only the most important text fits. */
  slim: boolean;
  /** A worker on another page; its messages end at the pager. */
  away?: boolean;
}

export interface ComponentBox extends Box {
  id: string;
  host: string;
  name: string;
  k: number;
  slim: boolean;
  /** Its host is drawn as a tile, which represents it. */
  inTile: boolean;
  /** It is one of a row of icons. */
  folded?: boolean;
}

export interface StageLayout {
  width: number;
  height: number;
  hosts: HostBox[];
  components: Map<string, ComponentBox>;
  /** The area for Pods in each worker. */
  podAreas: Map<string, Box>;
  /** Areas for Pods without a node: parts of the band that no line crosses. */
  trays: Box[];
  trunk: { x1: number; x2: number; y: number } | null;
  /** Position of each worker's line to the trunk. */
  risers: Map<string, number>;
  /** Position of the legend, if it fits. */
  legend: Box | null;
  captions: { key: 'clients' | 'controlPlane' | 'etcd' | 'workers'; x: number; y: number }[];
  gutters: Gutters;
  /** From this zoom on, workers are large enough to be drawn in detail. */
  nearScale: number;
  /** Position of the buttons for the workers' pages, if there are several. */
  pager: Pager | null;
  /** The control plane is one low row. */
  folded: boolean;
}

export interface Gutters {
  /** Between etcd and the components below it. */
  etcdY: number;
  /** Above the hosts with etcd, for Raft messages that pass over other hosts. */
  overEtcdY: number;
  /** Between scheduler and API server. */
  controlY: number;
  /** Right of the clients. */
  clientX: number;
  /** Above the workers, for images. */
  imageY: number;
  /** Between workers, and between their rows. */
  gap: number;
  rowGap: number;
  firstRowY: number;
}

export const PAD = 16;
export const TITLE = 40;
/** From the top of the workers' caption to the workers. */
export const CAPTION = 26;
const TOP = 46;
/** The widest IP address and the word "kubelet" in a host's title. */
const ADDRESS = 88;
const CHIP = 72;
/** Below this width a control-plane card stacks scheduler and controllers. */
const WIDE = 232;
const NARROWEST = 150;
const NARROWEST_ETCD = 106;
/** A row of small Pods and the space below it. */
export const STRIP = 34;
/** So many Pods on a node keep their names, if the control plane can make room for them. */
export const MOST_NAMED = 8;
/** A narrower window shows a stage of this width, scaled down. */
export const UPRIGHT_WIDTH = 520;
/** The cloud controllers' row, above scheduler and controllers. */
const CLOUD_ROW = 32;

/** Whether the card of a client or of a host outside the cluster has room for its address below its name. */
export const hasRoomForAddress = ({ w, h }: Box, look: HostLook) => w >= 136 && h >= (look === 'client' ? 52 : 48);
/** Maximum width of a card: very wide cards are hard to read. */
export const widest = (n: number) => (n <= 1 ? 640 : n === 2 ? 540 : 420);
export const between = (low: number, value: number, high: number) => Math.min(high, Math.max(low, value));

interface Room {
  w: number;
  h: number;
  /** Control planes run Pods too, so each has a strip for them. */
  workloadPods?: boolean;
  subject?: Subject;
  /** The number of Pods on the fullest worker, up to MOST_NAMED. */
  mostPods?: number;
}

/** The layout for a window size. In a low window (with a terminal below) cards show less, so that their text keeps its size. */
export function fitStage(hosts: readonly HostRecord[], components: readonly ComponentRecord[], room: Room, depth: Depth, page = 0): StageLayout {
  const make = (density: Density) => layoutStage(hosts, components, room, depth, density, page);
  const worth = (layout: StageLayout) => (layout.pager?.pages ?? 1) + excess(layout, room);
  const fits = (layout: StageLayout) => worth(layout) <= 2.001;
  const names = ({ nearScale, hosts: boxes, podAreas }: StageLayout) =>
    nearScale > 1 || boxes.every(({ look, name }) => look !== 'worker' || holdsNamed(podAreas.get(name)!, room.mostPods ?? 0));
  if (room.w <= UPRIGHT_WIDTH) return make('folded');
  const folded = room.subject === 'workers' ? make('folded') : null;
  if (folded && folded.width <= room.w) return folded;
  const full = make('full');
  if (fits(full) && names(full)) return full;
  const low = make('low');
  if (fits(low) && names(low)) return low;
  if (low.height > room.h || (!names(low) && room.subject !== 'control-plane')) {
    const last = make('folded');
    if (fits(last)) return last;
  }
  return worth(low) <= worth(full) ? low : full;
}

type Density = 'full' | 'low' | 'folded';

const excess = (layout: StageLayout, room: Room) => Math.max(layout.width / room.w, layout.height / room.h);

export function layoutStage(
  hosts: readonly HostRecord[],
  components: readonly ComponentRecord[],
  room: Room,
  depth: Depth = 'near',
  density: Density = 'full',
  page = 0,
): StageLayout {
  const low = density !== 'full';
  const byRole = (role: HostRecord['role']) => hosts.filter((host) => host.role === role).sort((a, b) => a.order - b.order);
  const control = byRole('control-plane');
  const etcdHosts = byRole('etcd');
  const workers = byRole('worker');
  const left = byRole('client').length + byRole('load-balancer').length > 0;
  const has = (host: string, name: string) => components.some((c) => c.host === host && c.name === name);
  const stacked = control.some((host) => has(host.name, 'etcd'));
  const cloudRow = control.some((host) => has(host.name, CLOUD_MANAGER)) ? CLOUD_ROW + 6 : 0;

  const row = density === 'folded' && control.length > 0 ? foldedRow([...control, ...etcdHosts], components, room.workloadPods ?? false) : null;
  const upright = room.w <= UPRIGHT_WIDTH;
  const leftW = !left ? 0 : upright ? 92 : between(room.w < 800 ? 124 : 156, room.w * 0.15, 232);
  const cpX = PAD + (left ? leftW + (upright ? 28 : 40) : 0);
  const gapOf = (n: number) => (n > 5 ? 12 : n > 4 ? 16 : room.w < 800 ? 22 : 28);
  const least = (n: number, w: number) => cpX + n * w + (n - 1) * gapOf(n) + PAD;
  const width = row ? Math.max(room.w, cpX + row.least + PAD) : Math.max(room.w, least(control.length, NARROWEST), least(etcdHosts.length, NARROWEST_ETCD));
  const rowW = (n: number) => Math.min(widest(n), (width - PAD - cpX - (n - 1) * gapOf(n)) / Math.max(1, n));
  const slim = control.length > 0 && rowW(control.length) < WIDE;
  const slimEtcd = rowW(etcdHosts.length) < WIDE;

  const base = TOP + (etcdHosts.length > 0 ? 168 : 0) + (stacked ? 112 : 0) + cloudRow + (slim ? 222 : 196) + 102 + 200;
  const roomy = row ? 0 : between(0, (room.h - base) / 240, 1.4);
  const size = low
    ? { etcd: slim || slimEtcd ? 72 : 54, manager: 32, api: 34, gutter: 10 }
    : {
        etcd: (slim || slimEtcd ? 80 : 92) + 20 * roomy,
        manager: slim ? 34 + 6 * roomy : 50 + 14 * roomy,
        api: 42 + 14 * roomy,
        gutter: 16 + 6 * roomy,
      };
  const managers = slim ? 2 * size.manager + 6 : size.manager;
  const etcdRow = etcdHosts.length > 0 ? TITLE + size.etcd + 12 : 0;
  const controlY = TOP + (etcdRow > 0 ? etcdRow + 24 : 0);
  const strip = room.workloadPods ? STRIP + 8 : 0;
  const controlH = TITLE + strip + (stacked ? size.etcd + size.gutter : 0) + cloudRow + managers + size.gutter + 4 + size.api + 12;
  const trunkY = row
    ? TOP + Math.max(row.h + 20, byRole('client').length * 58 + 42)
    : controlY + (control.length > 0 ? controlH : 0) + (low ? 18 : 26 + 6 * roomy);
  const gridBelow = (band: number) => gridOf(workers.length, { w: width - 2 * PAD, h: room.h - PAD - trunkY - band }, low);
  const lowBand = row && room.h > 600 ? 82 : low ? 64 : 0;
  const cards = gridBelow(lowBand || 76 + 32 * roomy);
  // With many workers, few Pods wait at a time relative to their number.
  const band = lowBand || (cards.nearScale > 1 ? 62 : 76) + 32 * roomy;
  const grid = cards.nearScale > 1 ? gridBelow(band) : cards;
  const workersY = trunkY + band;

  const result: StageLayout = {
    width,
    height: Math.max(room.h, workersY + (workers.length > 0 ? grid.rows * (grid.h + grid.rowGap) + (grid.per < workers.length ? PAGER : -grid.rowGap) : 0) + PAD),
    hosts: [],
    components: new Map(),
    podAreas: new Map(),
    trays: [],
    trunk: control.length > 0 ? { x1: PAD + leftW, x2: width - PAD, y: trunkY } : null,
    risers: new Map(),
    legend: null,
    captions: [],
    gutters: {
      etcdY: (etcdRow > 0 ? TOP + etcdRow : TOP + TITLE + strip + size.etcd) + (etcdRow > 0 ? 12 : size.gutter / 2),
      // If members are stacked with a second etcd above them, the line passes between the two.
      overEtcdY: (stacked && etcdRow > 0 ? controlY : TOP) - 10,
      controlY: controlY + controlH - 12 - size.api - size.gutter / 2 - 2,
      clientX: PAD + leftW + 18,
      imageY: workersY - 12,
      gap: grid.gap,
      rowGap: grid.rowGap,
      firstRowY: workersY,
    },
    nearScale: grid.nearScale,
    pager: null,
    folded: row !== null,
  };
  const byId = new Map(components.map((component) => [component.id, component]));
  const put = (id: string, box: Box, isSlim: boolean) => {
    const record = byId.get(id);
    if (record) result.components.set(id, { ...box, id, host: record.host, name: record.name, k: 1, slim: isSlim, inTile: false });
  };

  placeLeft(result, byRole('client'), byRole('load-balancer'), components, { leftW, trunkY, band });
  if (row) placeFolded(result, row, { x: cpX, y: TOP, w: width - PAD - cpX });
  (row ? [] : etcdHosts).forEach((host, i) => {
    const w = rowW(etcdHosts.length);
    const box = { x: cpX + i * (w + gapOf(etcdHosts.length)), y: TOP, w, h: etcdRow };
    const pad = slimEtcd ? 9 : 12;
    result.hosts.push({ ...box, name: host.name, look: 'etcd', k: 1, slim: slimEtcd });
    put(`${host.name}/etcd`, { x: box.x + pad, y: box.y + TITLE, w: w - 2 * pad, h: size.etcd }, slimEtcd);
  });
  (row ? [] : control).forEach((host, i) => {
    const w = rowW(control.length);
    const box = { x: cpX + i * (w + gapOf(control.length)), y: controlY, w, h: controlH };
    result.hosts.push({ ...box, name: host.name, look: 'control-plane', k: 1, slim });
    const pad = slim ? 12 : 14;
    const [x, inner] = [box.x + pad, w - 2 * pad];
    if (strip > 0) result.podAreas.set(host.name, { x, y: box.y + TITLE, w: inner, h: STRIP });
    let y = box.y + TITLE + strip;
    if (stacked) {
      put(`${host.name}/etcd`, { x, y, w: inner, h: size.etcd }, slim);
      y += size.etcd + size.gutter;
    }
    put(`${host.name}/${CLOUD_MANAGER}`, { x, y, w: inner, h: CLOUD_ROW }, true);
    y += cloudRow;
    const half = slim ? inner : (inner - 14) / 2;
    const second = slim ? { x, y: y + size.manager + 6 } : { x: x + half + 14, y };
    put(`${host.name}/kube-scheduler`, { x, y, w: half, h: size.manager }, slim);
    put(`${host.name}/kube-controller-manager`, { ...second, w: half, h: size.manager }, slim);
    y += managers + size.gutter + 4;
    put(`${host.name}/kube-apiserver`, { x, y, w: inner, h: size.api }, slim);
  });
  if (left) result.captions.push({ key: 'clients', x: PAD, y: 14 });
  if (etcdHosts.length > 0 && !row) result.captions.push({ key: 'etcd', x: cpX, y: 14 });
  else if (control.length > 0) result.captions.push({ key: 'controlPlane', x: cpX, y: 14 });

  placeWorkers(result, workers, components, { workersY, grid, depth, page, upright });
  placeOutside(result, byRole('outside'), components, { trunkY, band, tiles: grid.nearScale > 1 });
  placeTrays(result, { from: PAD + leftW + 24, trunkY, workersY });
  for (const component of components) if (!result.components.has(component.id)) placeRest(result, component);
  return result;
}

function placeLeft(
  result: StageLayout,
  clients: HostRecord[],
  balancers: HostRecord[],
  components: readonly ComponentRecord[],
  at: { leftW: number; trunkY: number; band: number },
): void {
  const balancerH = result.folded ? 48 : 88;
  // The workers' caption is below it.
  const bottom = at.trunkY + Math.min(balancerH / 2, at.band - CAPTION - 3);
  const room = bottom - balancerH - 24 - TOP;
  const h = between(44, (room + 10) / Math.max(1, clients.length) - 10, 60);
  clients.forEach((host, i) => onlyComponent(result, host, components, 'client', { x: PAD, y: TOP + i * (h + 10), w: at.leftW, h }));
  const below = TOP + clients.length * (h + 10) + 14;
  const free = bottom - balancers.length * (balancerH + 12) - 14 - below;
  if (clients.length > 0 && free >= 128) result.legend = { x: PAD, y: below, w: at.leftW, h: Math.min(free, 200) };
  balancers.forEach((host, i) => {
    const box = { x: PAD, y: bottom - balancerH - i * (balancerH + 12), w: at.leftW, h: balancerH };
    onlyComponent(result, host, components, 'load-balancer', box);
  });
}

function placeOutside(
  result: StageLayout,
  outside: HostRecord[],
  components: readonly ComponentRecord[],
  at: { trunkY: number; band: number; tiles: boolean },
): void {
  // To the right of the last line if there is room, else to the left.
  const riser = Math.max(0, ...result.risers.values());
  const room = result.width - PAD - riser - 14;
  const fits = room >= (at.tiles ? 80 : 112);
  const w = fits ? Math.min(156, room) : 148;
  let right = result.width - PAD;
  for (const host of outside) {
    const covers = right > riser && right - w < riser + 13;
    if (covers) right = riser - 14;
    onlyComponent(result, host, components, 'outside', { x: right - w, y: at.trunkY + 12, w, h: Math.min(54, at.band - 36) });
    right -= w + 16;
  }
}

/** A host with a single process is drawn as that process; further processes share the card. */
function onlyComponent(result: StageLayout, host: HostRecord, components: readonly ComponentRecord[], look: HostLook, box: Box): void {
  result.hosts.push({ ...box, name: host.name, look, k: 1, slim: false });
  const own = components.filter((component) => component.host === host.name);
  own.forEach((component, i) => {
    const h = box.h / own.length;
    const place = { ...box, y: box.y + i * h, h };
    result.components.set(component.id, { ...place, id: component.id, host: host.name, name: component.name, k: 1, slim: box.w < 120, inTile: false });
  });
}

/** Components without a position of their own are placed on their host's card. */
function placeRest(result: StageLayout, component: ComponentRecord): void {
  const host = result.hosts.find((box) => box.name === component.host);
  if (!host) return;
  const { x, y, w } = host;
  if (component.name === 'kubelet' && host.look === 'control-plane') {
    // If control planes are Nodes: between the host's name and its address, which slim cards do not show.
    const room = { begin: x + 24 + host.name.length * 10.4, end: x + w - (host.slim ? 8 : 14 + ADDRESS) };
    const wide = Math.min(CHIP, room.end - room.begin - 8);
    const place = { x: room.begin + (room.end - room.begin - wide) / 2, y: y + 5, w: wide, h: 30 };
    result.components.set(component.id, { ...place, id: component.id, host: host.name, name: component.name, k: host.k, slim: true, inTile: false });
    return;
  }
  result.components.set(component.id, { x, y, w, h: TITLE, id: component.id, host: host.name, name: component.name, k: host.k, slim: false, inTile: host.look === 'tile' || host.look === 'control-plane' });
}
