/** The control plane when it gives its space to the workers: one low row of hosts, with an icon for each component. */
import type { ComponentRecord, HostRecord } from '../../wire';
import { type StageLayout, STRIP, TITLE } from './layout';

export const CLOUD_MANAGER = 'cloud-controller-manager';
const ORDER = ['kubelet', 'etcd', 'kube-scheduler', 'kube-controller-manager', CLOUD_MANAGER, 'kube-apiserver'];
const ICON = { least: 19, most: 110, h: 32, gap: 2 };
const MARGIN = 5;
const APART = 9;
const NARROWEST = 76;

export interface FoldedRow {
  hosts: { host: HostRecord; own: ComponentRecord[]; least: number }[];
  /** The width that it needs. */
  least: number;
  h: number;
  /** The height of the strip for Pods on each host; 0: none. */
  strip: number;
}

export function foldedRow(hosts: readonly HostRecord[], components: readonly ComponentRecord[], hasPods: boolean): FoldedRow {
  const row = hosts.map((host) => {
    const own = ORDER.flatMap((name) => components.filter((each) => each.host === host.name && each.name === name));
    return { host, own, least: Math.max(NARROWEST, own.length * (ICON.least + ICON.gap) - ICON.gap + 2 * MARGIN) };
  });
  const strip = hasPods ? STRIP + 8 : 0;
  return { hosts: row, least: row.reduce((sum, { least }) => sum + least + APART, -APART), h: TITLE + strip + ICON.h + 10, strip };
}

export function placeFolded(result: StageLayout, row: FoldedRow, at: { x: number; y: number; w: number }): void {
  const gaps = (row.hosts.length - 1) * APART;
  const grown = Math.min(ICON.most / ICON.least, (at.w - gaps) / (row.least - gaps));
  let { x } = at;
  for (const { host, own, least } of row.hosts) {
    const w = least * grown;
    const inner = w - 2 * MARGIN;
    const look = host.role === 'etcd' ? 'etcd' : 'control-plane';
    result.hosts.push({ x, y: at.y, w, h: row.h, name: host.name, look, k: 1, slim: true });
    if (row.strip > 0 && look === 'control-plane') result.podAreas.set(host.name, { x: x + MARGIN, y: at.y + TITLE, w: inner, h: STRIP });
    const step = (inner + ICON.gap) / own.length;
    own.forEach(({ id, name }, i) => {
      const box = { x: x + MARGIN + i * step, y: at.y + TITLE + row.strip, w: step - ICON.gap, h: ICON.h };
      result.components.set(id, { ...box, id, host: host.name, name, k: 1, slim: true, inTile: false, folded: true });
    });
    x += w + APART;
  }
}
