/** The order of objects and of their kinds. */
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import type { KindView, ObjectRow } from '../../wire';

const FIRST = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'jobs',
  'cronjobs',
  'replicasets',
  'pods',
  'services',
  'nodes',
  'namespaces',
  'configmaps',
  'secrets',
];
const LAST = ['leases', 'events'];
const HEALTHS = { failing: 0, warning: 1, ok: 2 };

/** Objects that users create come first, Events last. */
function rank({ resource }: { resource: string }): number {
  const first = FIRST.indexOf(resource);
  return first >= 0 ? first : FIRST.length + 1 + LAST.indexOf(resource);
}

/** Unhealthy objects come first. A warning Event is not itself unhealthy, so it only leads the other Events. */
export function inUsualOrder(rows: readonly ObjectRow[]): ObjectRow[] {
  const isEvent = (row: ObjectRow) => Number(row.resource === 'events');
  const isAddon = (row: ObjectRow) => Number(ADDON_NAMESPACES.test(row.namespace));
  return [...rows].sort(
    (a, b) =>
      isEvent(a) - isEvent(b) || HEALTHS[a.health] - HEALTHS[b.health] || rank(a) - rank(b) || isAddon(a) - isAddon(b),
  );
}

/** The number of `rows` of each kind. Kinds without any object in `all` come last, so a search does not move them. */
export function countKinds(
  rows: readonly ObjectRow[],
  kinds: readonly KindView[],
  all: readonly ObjectRow[],
): { kind: KindView; count: number }[] {
  const used = new Set(all.map((row) => row.resource));
  const isUnused = (kind: KindView) => Number(!used.has(kind.resource));
  const counts = new Map<string, number>();
  for (const row of rows) counts.set(row.resource, (counts.get(row.resource) ?? 0) + 1);
  return [...kinds]
    .sort((a, b) => isUnused(a) - isUnused(b) || rank(a) - rank(b))
    .map((kind) => ({ kind, count: counts.get(kind.resource) ?? 0 }));
}

export function namespacesOf(rows: readonly ObjectRow[]): string[] {
  return [...new Set(rows.map((row) => row.namespace).filter(Boolean))].sort();
}
