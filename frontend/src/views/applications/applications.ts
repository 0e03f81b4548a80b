/** Sorts records into applications, and finds those that a scene or a selection is about. Pure functions. */
import { groupBy } from '../../model/groupBy';
import { serviceAddress } from '../../pictures/services/services';
import type { AppRecord, PodRecord, TrafficRecord } from '../../wire';

/** The Pods of one owner, or a Pod without one. */
export interface Group {
  owner: AppRecord | null;
  pods: PodRecord[];
  gone: AppRecord[];
}

/** An owner that has no owner itself, with all that it owns; or a Pod without an owner. */
export interface Application {
  key: string;
  namespace: string;
  name: string;
  top: AppRecord | null;
  groups: Group[];
}

export interface Deployed {
  applications: Application[];
  /** Services, Ingresses, policies, claims, namespaces and custom objects. */
  others: AppRecord[];
  /** By the address of each of their Pods and owners. */
  applicationAt: Map<string, Application>;
}

export interface Selection {
  applications: Application[];
  others: AppRecord[];
}

const MOST_OWNERS = 6;

export const podAddress = (pod: PodRecord): string => `pod:${pod.uid}`;
export const podsOf = ({ groups }: Application): PodRecord[] => groups.flatMap(({ pods }) => pods);
export const isRefused = ({ ended }: TrafficRecord): boolean => ended !== 'ok' && ended !== 'error';
const inOrder = (a: { created_ns: number; name: string }, b: typeof a) => a.created_ns - b.created_ns || a.name.localeCompare(b.name);

/** What is known of a thing from its name alone. */
export const namedOnly = (role: AppRecord['role'], namespace: string, kind: string, name: string, address = ''): AppRecord => ({
  type: 'app', id: `app/${namespace}/${kind}/${name}`, address, role, kind, namespace, name, owner: null, created_ns: 0, gone_ns: null, deleting: false,
  desired: null, actual: 0, state: '', detail: '', outside: '', revision: 0, node_port: 0, affinity: false, pods: [], endpoints: [], routes: [], admits: null, reaches: null,
});

/** `keeps`: whether a deleted thing is still drawn. */
export function deployedOf(records: ReadonlyMap<string, AppRecord>, pods: Iterable<PodRecord>, keeps: (gone: AppRecord) => boolean): Deployed {
  const applications = new Map<string, Application>();
  const groups = new Map<string, Group>();
  const applicationAt = new Map<string, Application>();
  const ownerOf = ({ namespace, owner }: { namespace: string; owner: string | null }) => {
    if (!owner) return null;
    const [kind = '', name = ''] = owner.split('/');
    return records.get(`app/${namespace}/${owner}`) ?? records.get(`app//${owner}`) ?? namedOnly('owner', namespace, kind, name, kind === 'Node' ? `host:${name}` : '');
  };
  function groupOf(owner: AppRecord | null, { namespace, name }: { namespace: string; name: string }, address: string): Group {
    let top = owner;
    for (let depth = 0; top?.owner && depth < MOST_OWNERS; depth += 1) top = ownerOf(top);
    const key = top?.id ?? `${namespace}/${name}`;
    if (!applications.has(key)) applications.set(key, { key, namespace, name: top?.name ?? name, top, groups: [] });
    const application = applications.get(key)!;
    for (const each of [address, owner?.address, top?.address]) if (each) applicationAt.set(each, application);
    const groupKey = owner?.id ?? key;
    if (!groups.has(groupKey)) {
      groups.set(groupKey, { owner, pods: [], gone: [] });
      application.groups.push(groups.get(groupKey)!);
    }
    return groups.get(groupKey)!;
  }

  const shown = [...records.values()].filter((record) => record.gone_ns === null || keeps(record)).sort(inOrder);
  for (const record of shown) {
    if (record.role === 'owner') groupOf(record, record, record.address);
    if (record.role === 'pod') groupOf(ownerOf(record), record, record.address).gone.push(record);
  }
  for (const pod of [...pods].sort(inOrder)) groupOf(ownerOf(pod), pod, podAddress(pod)).pods.push(pod);
  for (const application of applications.values()) application.groups = telling(application.groups);
  return {
    applications: [...applications.values()].sort((a, b) => a.namespace.localeCompare(b.namespace) || a.name.localeCompare(b.name)),
    others: shown.filter(({ role, address }) => role !== 'owner' && role !== 'pod' && !applicationAt.has(address)).sort((a, b) => a.name.localeCompare(b.name)),
    applicationAt,
  };
}

/** Leaves out owners of other owners, and all but the last ReplicaSet that was scaled to nothing. */
function telling(groups: Group[]): Group[] {
  const isEmpty = ({ pods, gone }: Group) => pods.length + gone.length === 0;
  const parents = new Set(groups.map(({ owner }) => owner?.owner));
  const leaves = groups.filter((group) => !isEmpty(group) || !parents.has(`${group.owner?.kind}/${group.owner?.name}`));
  const retired = leaves.filter((group) => isEmpty(group) && group.owner?.desired === 0);
  return leaves.filter((group) => !retired.slice(0, -1).includes(group));
}

/** Whether a Service or a policy selects a Pod, or the Pod uses a claim. */
export const isTied = (other: AppRecord, pod: PodRecord): boolean => other.namespace === pod.namespace && (other.pods.includes(pod.owner ?? '') || other.pods.includes(pod.uid));
export const concerns = (other: AppRecord, application: Application): boolean => other.namespace === application.namespace && other.pods.length > 0 && podsOf(application).some((pod) => isTied(other, pod));
export const leadsTo = (ingress: AppRecord, service: AppRecord): boolean => ingress.namespace === service.namespace && service.role === 'service' && ingress.routes.some((route) => route.service === service.name);

/** The applications that these addresses belong to, with their Services, Ingresses, policies and claims. */
export function selectionOf({ applications, others, applicationAt }: Deployed, addresses: readonly string[]): Selection {
  const marked = others.filter(({ address }) => addresses.includes(address));
  const spaces = marked.filter(({ role }) => role === 'namespace').map(({ name }) => name);
  const named = others.filter((other) => marked.includes(other) || spaces.includes(other.namespace) || marked.some((ingress) => leadsTo(ingress, other)));
  const direct = new Set(addresses.map((address) => applicationAt.get(address)));
  const chosen = applications.filter((each) => direct.has(each) || spaces.includes(each.namespace) || named.some((other) => concerns(other, each)));
  const near = others.filter((other) => named.includes(other) || chosen.some((each) => concerns(other, each)));
  return { applications: chosen, others: others.filter((other) => near.includes(other) || near.some((service) => leadsTo(other, service))) };
}

/** What users have put into some namespaces. */
export function selectionIn({ applications, others }: Deployed, has: (namespace: string) => boolean): Selection {
  const isOwn = ({ role, address, namespace }: AppRecord) => role !== 'namespace' && role !== 'custom' && address !== serviceAddress('default/kubernetes') && has(namespace);
  return { applications: applications.filter(({ namespace }) => has(namespace)), others: others.filter(isOwn) };
}

/** The requests from or to a selection. DNS queries count if their server is selected, or if they did not reach it. */
export function trafficOf({ applicationAt }: Deployed, { applications, others }: Selection, traffic: readonly TrafficRecord[]): TrafficRecord[] {
  const chosen = new Set<Application | undefined>(applications);
  const services = groupBy(others, ({ address }) => address);
  return traffic
    .filter((way) => chosen.has(applicationAt.get(way.server)) || services.has(serviceAddress(way.service)) || (chosen.has(applicationAt.get(way.client)) && (way.protocol !== 'dns' || isRefused(way))))
    .sort((a, b) => a.first_ns - b.first_ns);
}
