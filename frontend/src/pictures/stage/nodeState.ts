/** A host's real state, what the API server knows of it, and why the two differ. */
import { RUNTIMES } from '../../parts/runtimes';
import { store } from '../../state/store.svelte';
import { secondsText } from '../../text/format';
import { localize, t } from '../../text/index.svelte';
import type { HostRecord, NodeRecord } from '../../wire';

/** "up · heard 52 s ago", short enough for a card, if the two differ; else empty. */
export function hostMismatch(host: HostRecord, node: NodeRecord | undefined): string {
  if (!node) return '';
  const renewNs = store.table('settings').get('settings')?.lease_renew_ns ?? Infinity;
  const late = node.lease_renewed_ns !== null && store.second * 1e9 - node.lease_renewed_ns > 2 * renewNs;
  if (host.up && node.ready === 'True' && !late) return '';
  const ago = node.lease_renewed_ns === null ? '–' : t('node.ago', { time: roughly(store.second * 1e9 - node.lease_renewed_ns) });
  return t(host.up ? 'truth.cardUp' : 'truth.cardDown', { ago });
}

/** Seconds, or whole minutes. */
function roughly(ns: number): string {
  return ns < 100e9 ? secondsText(ns) : t('time.minutes', { count: Math.floor(ns / 60e9) });
}

export function hostStateText(host: HostRecord): string {
  return t(host.up ? 'truth.hostUp' : 'truth.hostDown');
}

export function heartbeat(node: NodeRecord): string {
  return node.lease_renewed_ns === null ? t('truth.never') : t('truth.heard', { time: secondsText(store.second * 1e9 - node.lease_renewed_ns) });
}

/** Why the API server gets no reports from the node, and what still runs there; empty if reports arrive. */
export function whyNotReported(host: HostRecord): string {
  if (!host.up) return t('truth.why.host');
  const stateOf = (name: string) => store.table('component').get(`${host.name}/${name}`)?.state ?? 'running';
  const kubelet = stateOf('kubelet');
  if (kubelet !== 'running') return t(kubelet === 'hung' ? 'truth.why.kubeletHangs' : 'truth.why.kubelet');
  const entry = [...store.table('host').values()].find((other) => other.role === 'load-balancer')?.name ?? '';
  const link = store.table('link').get(`link/${[host.name, entry].sort().join('|')}`);
  if (link && link.cut !== 'no') return t('truth.why.link');
  for (const kind of ['api', 'quorum', 'entry']) {
    const found = store.table('outage').get(`outage/${kind}`);
    if (found) return localize(found.why);
  }
  return RUNTIMES.every((name) => stateOf(name) === 'running') ? '' : t('truth.why.runtime');
}
