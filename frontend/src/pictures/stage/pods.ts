/** Positions of Pods: on their node, or in the band if they have none. Pure: the same Pods always get the same positions. */
import type { PodRecord } from '../../wire';
import type { Box, HostBox, StageLayout } from './layout';

export type PodSize = 'huge' | 'large' | 'medium' | 'line' | 'small' | 'tiny';

export interface PodPlace extends Box {
  pod: PodRecord;
  size: PodSize;
  /** Scale at which it is drawn, relative to its layout size. */
  k: number;
}

/** A Pod on a tile: `x` and `y` are its centre. */
export interface PodDot {
  pod: PodRecord;
  x: number;
  y: number;
}

export interface Tile {
  dots: PodDot[];
  /** Distance between the centres of two dots. */
  pitch: number;
}

export interface PodPlaces {
  places: PodPlace[];
  tiles: Map<string, Tile>;
  /** How many Pods did not fit, by node; waiting Pods under ''. */
  hidden: Map<string, number>;
}

interface Form {
  size: PodSize;
  minW: number;
  maxW: number;
  h: number;
  gap: number;
}

const SIZES: Form[] = [
  { size: 'huge', minW: 170, maxW: 260, h: 72, gap: 10 }, // few Pods: a whole name fits
  { size: 'huge', minW: 126, maxW: 158, h: 72, gap: 10 },
  { size: 'large', minW: 98, maxW: 132, h: 52, gap: 8 },
  { size: 'large', minW: 98, maxW: 132, h: 42, gap: 4 },
  { size: 'medium', minW: 60, maxW: 72, h: 48, gap: 6 },
  { size: 'small', minW: 34, maxW: 34, h: 34, gap: 6 },
  { size: 'tiny', minW: 22, maxW: 22, h: 22, gap: 4 },
];
/** Sizes that show the Pod's name. */
const NAMED = SIZES.slice(0, 5);
/** The strip of a control plane is one line high: icon and name stand side by side. */
const IN_STRIP: Form[] = [{ size: 'line', minW: 98, maxW: 148, h: 34, gap: 6 }, ...SIZES.slice(NAMED.length)];
const WAITING = SIZES.filter(({ size }) => size !== 'huge' && size !== 'tiny');
const PITCHES = [24, 20, 17, 14, 12, 10, 8.5, 7.2];

export function placePods(layout: StageLayout, pods: readonly PodRecord[]): PodPlaces {
  const byNode = new Map<string, PodRecord[]>();
  // A control plane's static Pod and kube-proxy's Pod are drawn as their components.
  const bare = new Set(layout.hosts.filter((host) => !layout.podAreas.has(host.name)).map((host) => host.name));
  const controls = new Set(layout.hosts.filter(({ look }) => look === 'control-plane').map(({ name }) => name));
  for (const pod of [...pods].sort(inOrder)) {
    if (isProxyPod(pod)) continue;
    if (pod.node !== null && (bare.has(pod.node) || (controls.has(pod.node) && isStatic(pod)))) continue;
    const node = pod.node !== null && layout.podAreas.has(pod.node) ? pod.node : '';
    const list = byNode.get(node);
    if (list) list.push(pod);
    else byNode.set(node, [pod]);
  }
  const found: PodPlaces = { places: [], tiles: new Map(), hidden: new Map() };
  const fitting = (host: HostBox, area: Box, forms: Form[]) => forms.find((item) => holds(item, area, host.k) >= (byNode.get(host.name) ?? []).length);
  // All Pods get the size that fits on the fullest node, so that nodes can be compared.
  let largest = 0;
  for (const host of layout.hosts) {
    const area = layout.podAreas.get(host.name);
    const form = area && host.look !== 'tile' ? fitting(host, area, NAMED) : undefined;
    if (form) largest = Math.max(largest, SIZES.indexOf(form));
  }
  for (const host of layout.hosts) {
    const area = layout.podAreas.get(host.name);
    if (!area) continue;
    const own = byNode.get(host.name) ?? [];
    if (host.look === 'tile') {
      const tile = dotted(own, area);
      found.tiles.set(host.name, tile);
      if (tile.dots.length < own.length) found.hidden.set(host.name, own.length - tile.dots.length);
      continue;
    }
    const form = fitting(host, area, controls.has(host.name) ? IN_STRIP : SIZES.slice(largest)) ?? SIZES.at(-1)!;
    const shown = pack(own, area, form, host.k, found.places);
    if (shown < own.length) found.hidden.set(host.name, own.length - shown);
  }
  let waiting = byNode.get('') ?? [];
  const all = (form: Form) => layout.trays.reduce((sum, tray) => sum + holds(form, tray, 1), 0);
  const form = WAITING.find((item) => all(item) >= waiting.length) ?? WAITING.at(-1)!;
  for (const tray of layout.trays) waiting = waiting.slice(pack(waiting, tray, form, 1, found.places));
  if (waiting.length > 0) found.hidden.set('', waiting.length);
  return found;
}

/** Whether so many Pods fit into an area with their names. */
export const holdsNamed = (area: Box, count: number): boolean => NAMED.some((form) => holds(form, area, 1) >= count);

/** The number of Pods on the fullest of these nodes. */
export function mostPodsOn(nodes: ReadonlySet<string>, pods: Iterable<PodRecord>): number {
  const counts = new Map<string, number>();
  for (const pod of pods) if (pod.node !== null && nodes.has(pod.node) && !isProxyPod(pod)) counts.set(pod.node, (counts.get(pod.node) ?? 0) + 1);
  return Math.max(0, ...counts.values());
}

export const isProxyPod = (pod: Pick<PodRecord, 'namespace' | 'owner'>): boolean => pod.namespace === 'kube-system' && pod.owner === 'DaemonSet/kube-proxy';

const isStatic = (pod: PodRecord) => pod.owner?.startsWith('Node/') ?? false;

/** Whether control planes run Pods other than their own components. */
export const hasWorkloadPods = (controls: ReadonlySet<string>, pods: Iterable<PodRecord>): boolean => {
  for (const pod of pods) if (pod.node !== null && controls.has(pod.node) && !isStatic(pod) && !isProxyPod(pod)) return true;
  return false;
};

function inOrder(a: PodRecord, b: PodRecord): number {
  return a.created_ns - b.created_ns || (a.uid < b.uid ? -1 : 1);
}

function columnsOf(form: Form, area: Box, k: number): number {
  return Math.floor((area.w / k + form.gap) / (form.minW + form.gap));
}

function holds(form: Form, area: Box, k: number): number {
  return columnsOf(form, area, k) * Math.max(0, Math.floor((area.h / k + form.gap) / (form.h + form.gap)));
}

/** Fills the area row by row and returns how many Pods fit. */
function pack(pods: readonly PodRecord[], area: Box, form: Form, k: number, places: PodPlace[]): number {
  const columns = columnsOf(form, area, k);
  const shown = Math.min(pods.length, holds(form, area, k));
  const w = Math.min(form.maxW, (area.w / k - (columns - 1) * form.gap) / columns) * k;
  for (let i = 0; i < shown; i += 1) {
    places.push({
      pod: pods[i]!,
      size: form.size,
      k,
      x: area.x + (i % columns) * (w + form.gap * k),
      y: area.y + Math.floor(i / columns) * (form.h + form.gap) * k,
      w,
      h: form.h * k,
    });
  }
  return shown;
}

function dotted(pods: readonly PodRecord[], area: Box): Tile {
  const grid = (pitch: number) => [Math.floor(area.w / pitch), Math.floor(area.h / pitch)] as const;
  const pitch = PITCHES.find((item) => grid(item)[0] * grid(item)[1] >= pods.length) ?? PITCHES.at(-1)!;
  const [columns, rows] = grid(pitch);
  const dots = pods.slice(0, columns * rows).map((pod, i) => ({
    pod,
    x: area.x + ((i % columns) + 0.5) * pitch,
    y: area.y + (Math.floor(i / columns) + 0.5) * pitch,
  }));
  return { dots, pitch };
}

/** A Pod's name on its chip, without the hash of its ReplicaSet. */
export function shortPodName(pod: Pick<PodRecord, 'name' | 'owner'>): { app: string; suffix: string } {
  const owner = pod.owner?.split('/')[1] ?? '';
  if (owner && pod.name.startsWith(`${owner}-`)) {
    const app = pod.owner!.startsWith('ReplicaSet/') ? owner.replace(/-[a-z0-9]{6,10}$/, '') : owner.replace(/-\d{8}$/, ''); // a CronJob adds the minute
    return { app, suffix: pod.name.slice(owner.length + 1) };
  }
  // A Pod that its ReplicaSet has released keeps its generated name.
  const [, app = pod.name, suffix = ''] = /^(.+)-[b-df2-9]{8,10}-([a-z0-9]{5})$/.exec(pod.name) ?? [];
  return { app, suffix };
}

/** The width of a wide letter on a chip, and the chip's padding. */
const LETTER = 9.4;
const PADDING = 13;

/** Whether a name is too long for one line of its chip, so that its suffix moves to the second. */
export function needsTwoLines({ pod, size, w, k }: Pick<PodPlace, 'size' | 'w' | 'k'> & { pod: Pick<PodRecord, 'name' | 'owner'> }): boolean {
  const { app, suffix } = shortPodName(pod);
  if (!suffix || (size !== 'large' && size !== 'medium')) return false;
  return (app.length + 1 + suffix.length) * LETTER + PADDING > w / k;
}

/** Icon and colour of each state that the page shows of a Pod. */
export const POD_LOOKS = {
  running: { icon: 'tick', colour: 'var(--ok)' },
  unready: { icon: 'arc', colour: 'var(--amber)' },
  starting: { icon: 'arc', colour: 'var(--amber)' },
  pending: { icon: 'dots', colour: 'var(--amber)' },
  hung: { icon: 'hang', colour: 'var(--amber)' },
  off: { icon: 'cross', colour: 'var(--red-ink)' },
  failed: { icon: 'cross', colour: 'var(--red-ink)' },
  terminating: { icon: 'minus', colour: 'var(--grey)' },
  done: { icon: 'tick', colour: 'var(--grey)' },
} as const;
export type PodLook = keyof typeof POD_LOOKS;

const FAILING = /BackOff|Err|Error|Failed|OOM|Invalid|Evicted/;

/** State shown on the chip: the real one on the host if it is known, else the one from the API server. */
export function podLook(pod: PodRecord): PodLook {
  const isTakenUp = pod.status !== 'Pending' || pod.actual === 'running'; // a binding alone starts nothing
  if (!isTakenUp) return 'pending';
  if (pod.actual === 'hung') return 'hung';
  if (pod.actual === 'off' || isUnnoticed(pod)) return 'off';
  if (pod.lost) return pod.actual === 'running' ? 'running' : 'off';
  if (pod.terminating) return 'terminating';
  if (pod.phase === 'Failed' || FAILING.test(pod.status)) return 'failed';
  if (pod.phase === 'Succeeded') return 'done';
  if (pod.phase === 'Running') return pod.ready ? 'running' : 'unready';
  return pod.node !== null ? 'starting' : 'pending';
}

/** Nothing of it runs on its host, but the API server still reports it as running. */
function isUnnoticed(pod: PodRecord): boolean {
  return pod.actual === 'stopped' && pod.status === 'Running' && !pod.terminating;
}

/**
 * Why the API server's state of a Pod is wrong; null if it is right. `unheard`: the node sends no reports, so the state is
 * old; `unnoticed`: the API server does not know yet that the Pod has failed.
 */
export function podMismatch(pod: PodRecord): 'unheard' | 'unnoticed' | null {
  if (pod.lost) return 'unheard';
  const idle = pod.actual === 'off' || pod.actual === 'hung' || isUnnoticed(pod);
  return idle && pod.phase === 'Running' ? 'unnoticed' : null;
}
