/**
 * The component, host or Pod whose details are open on the stage. It is kept in the address
 * (`#/?open=component:cp-1/etcd`), so that it can be linked to. A host contains its components and Pods, which gives the
 * breadcrumbs.
 */
import { type Opened, route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';

export type { Opened };

const NODES = ['control-plane', 'etcd', 'worker'];

/** The breadcrumbs to an opened card, outermost first; empty: the whole cluster is shown. */
export function pathTo(open: Opened | null): Opened[] {
  if (!open) return [];
  const host = hostOf(open);
  if (open.kind === 'host' || !host || !NODES.includes(store.table('host').get(`host/${host}`)?.role ?? '')) return [open];
  return [{ kind: 'host', id: host }, open];
}

function hostOf({ kind, id }: Opened): string | null {
  if (kind === 'host') return id;
  if (kind === 'component') return store.table('component').get(id)?.host ?? null;
  return store.table('pod').get(`pod/${id}`)?.node ?? null;
}

/** Whether it exists at the instant on the screen. */
export function exists({ kind, id }: Opened): boolean {
  if (kind === 'component') return store.table('component').has(id);
  return kind === 'host' ? store.table('host').has(`host/${id}`) : store.table('pod').has(`pod/${id}`);
}

export function open(what: Opened | null): void {
  route.set({ view: 'stage', choice: route.choice, open: what });
}

/** Closes one level; false if nothing is open. */
export function goUp(): boolean {
  if (!route.open) return false;
  open(pathTo(route.open).at(-2) ?? null);
  return true;
}

/** The host, component or Pod of the card under an event. */
export function cardOf(target: EventTarget | null): Opened | null {
  const card = (target as Element | null)?.closest?.<HTMLElement>('[data-pod], [data-component], [data-host]');
  if (!card) return null;
  const { pod, component, host } = card.dataset;
  if (pod) return { kind: 'pod', id: pod };
  return component ? { kind: 'component', id: component } : { kind: 'host', id: host! };
}
