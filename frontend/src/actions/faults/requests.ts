/** Requests that inject faults: how to undo them, and what to watch afterwards. */
import { store } from '../../state/store.svelte';
import { durationText } from '../../text/format';
import { fillWords, localize, t } from '../../text/index.svelte';
import type { FaultArgument, FaultRequest } from '../../wire';
import { amountOf, definitions } from '../../state/definitions.svelte';

/** A crash of a container is over at once. Only the kubelet starts it again, so there is nothing to undo. */
export const isMomentary = (fault: string): boolean => fault === 'crash-container';

/** The request that undoes a fault; null if the request is itself a repair, for example a delay of 0 ms. */
export function undoOf(request: FaultRequest): FaultRequest | null {
  const definition = definitions.get(request.fault);
  const undo = definitions.get(definition?.undo ?? '');
  const amount = definition && amountOf(definition);
  if (!undo || (amount && request[amount.name] === 0)) return null;
  const taken = undo.arguments.map(({ name }) => [name, request[name]] as const).filter(([, value]) => value !== undefined);
  return { ...Object.fromEntries(taken), fault: undo.name };
}

/** Whether a request has the same effect as `repair`. The two hosts of a link may be in either order. */
export function repairs(request: FaultRequest, repair: FaultRequest): boolean {
  const names = definitions.get(repair.fault)?.arguments.map(({ name }) => name) ?? [];
  const places = (of: FaultRequest) => names.map((name) => JSON.stringify(of[name])).sort().join();
  const name = definitions.get(request.fault)?.undo ?? request.fault;
  return request.fault === 'heal-all' || (undoOf(request) === null && name === repair.fault && places(request) === places(repair));
}

/** What to watch after a fault; empty for a repair. */
export function watchText(request: FaultRequest): string {
  const usual = usualText(request);
  return usual && (stalledFor(request) || usual);
}

/** What to watch instead of the usual, as long as the control plane cannot act or no other worker could take the Pods. */
function stalledFor(request: FaultRequest): string {
  const evicts = placesOf(request).some((place) => ['worker', 'kubelet'].includes(place));
  return stalledText(evicts) || (evicts ? lastNodeText(hostLostBy(request)) : '');
}

function hostLostBy({ fault, host, component, groups }: FaultRequest): string {
  if (Array.isArray(groups)) return (groups as string[][]).find(({ length }) => length === 1)?.[0] ?? '';
  return fault === 'crash-host' || fault === 'shutdown-host' ? String(host) : String(component ?? '').split('/')[0]!;
}

function usualText(request: FaultRequest): string {
  const watch = definitions.get(request.fault)?.watch ?? {};
  const found = undoOf(request) && [...placesOf(request), ''].map((place) => watch[place]).find((text) => text !== undefined);
  return found ? fillWords(found) : '';
}

/** What to expect when a worker goes and no other could take its Pods; empty if one could. */
function lastNodeText(name: string): string {
  const open = [...store.table('node').values()].filter((node) => {
    const host = store.table('host').get(`host/${node.host}`);
    return host?.role === 'worker' && (node.name === name || (host.up && node.ready === 'True' && !node.unschedulable));
  });
  const others = open.filter((node) => node.name !== name);
  if (others.length === open.length || others.some(({ taints }) => !taints?.some((taint) => /:No(Schedule|Execute)$/.test(taint)))) return '';
  return t(others.length ? 'faults.last-node.tainted' : 'faults.last-node', { node: name });
}

/** What to expect while the control plane cannot act; empty if it can. `evicts`: the fault should lead to evictions. */
function stalledText(evicts: boolean): string {
  const kinds = ['api', 'quorum', ...(evicts ? ['entry', 'controllers', 'eviction'] : [])];
  const outage = [...store.table('outage').values()].find(({ kind, is_of_drain }) => kinds.includes(kind) && !is_of_drain);
  return outage ? t('faults.stalled', { what: localize(outage.what) }) : '';
}

/** The keys under which a fault may have a text for the request's target, most specific first. */
function placesOf({ component, host, one_way, groups }: FaultRequest): string[] {
  if (Array.isArray(groups)) return placesOfSplit(groups as string[][]);
  const part = store.table('component').get(String(component))?.name;
  const role = store.table('host').get(`host/${host}`)?.role;
  const etcd = store.table('component').has(`${host}/etcd`) ? 'etcd' : undefined;
  return [one_way ? 'one-way' : undefined, part, role, etcd].filter((place) => place !== undefined);
}

/** Whether a partition parts etcd's members, or else cuts workers off from the load balancer. */
function placesOfSplit(groups: string[][]): string[] {
  const has = (role: string) => (group: string[]) => group.some((name) => store.table('host').get(`host/${name}`)?.role === role);
  if (groups.filter((group) => group.some((name) => store.table('component').has(`${name}/etcd`))).length > 1) return ['etcd'];
  const withEntry = groups.find(has('load-balancer'));
  return withEntry && has('control-plane')(withEntry) && groups.some((group) => group !== withEntry && has('worker')(group)) ? ['worker'] : [];
}

/** Formats an amount, for example "+250 ms", "30 %" or "normal". */
export function amountText({ kind }: FaultArgument, value: number): string {
  if (value === 0) return t('faults.none');
  return kind === 'share' ? `${Math.round(value * 100)} %` : `${value < 0 ? '−' : '+'}${durationText(Math.abs(value) * 1e6)}`;
}
