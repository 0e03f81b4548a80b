/** Names of components, Pods and members as the page shows them. */
import { store } from '../state/store.svelte';
import { t, tryText } from '../text/index.svelte';
import type { ComponentRecord } from '../wire';
import { titlerOf } from './workerTitles';

/** "etcd-2", "scheduler", "kube-apiserver": a component's name without its host. */
export function componentName(component: Pick<ComponentRecord, 'id' | 'name'>): string {
  if (component.name === 'etcd') {
    const raft = store.table('raft').get(`raft/${component.id}`);
    if (raft && !raft.member.includes('/')) return raft.member;
  }
  return tryText(`name.${component.name}`, component.name);
}

/** A component's name with its host where there are several: "kube-apiserver(cp-2)". */
export function fullName(id: string): string {
  const record = store.table('component').get(id);
  if (!record && id.endsWith('/shell')) return `${t('name.shell')}(${id.slice(0, -'/shell'.length)})`;
  if (!record && id.endsWith(':bridge')) return `${t('protocol.cni')}(${id.split('/')[0]})`;
  if (!record) return id.includes('/') ? shortObject(podName(id)) : tryText(`name.${id}`, id);
  const name = componentName(record);
  if (record.host.startsWith(name)) return record.host;
  const alike = [...store.table('component').values()].filter((other) => other.name === record.name).length;
  return alike > 1 && name === tryText(`name.${record.name}`, record.name) ? `${name}(${record.host})` : name;
}

/** The Pod of an endpoint such as "worker-1/web-7d9f", or "worker-1/web-7d9f:curl" for a command in it. */
function podName(id: string): string {
  return id.slice(id.indexOf('/') + 1).split(':')[0]!;
}

/** The uid of the Pod that sends or receives a message; null if it is not a Pod. */
export function podAt(id: string): string | null {
  const name = podName(id);
  for (const pod of store.table('pod').values()) if (pod.name === name && id.startsWith(`${pod.node}/`)) return pod.uid;
  return null;
}

/** The shortest clear name: "apiserver(cp-2)", for lists. */
export function shortName(id: string): string {
  return fullName(id).replace('kube-apiserver', 'apiserver');
}

/** "kubelet → containerd(worker-1)": a message's ends, with the host only once if it is the same. */
export function endsText(source: string, target: string | null): string {
  const [from, to] = [shortName(source), target ? shortName(target) : ''];
  const host = /\(.+\)$/.exec(to)?.[0];
  return to ? `${host && from.endsWith(host) ? from.slice(0, -host.length) : from} → ${to}` : from;
}

/** The name of a mark's subject: a component's, or an object's without its namespace. */
export function subjectName(subject: string): string {
  if (store.table('component').has(subject)) return fullName(subject);
  if (subject.includes(' / ')) return sidesOf(subject);
  const [namespace, pod = '', container] = subject.split('/');
  if (!container || !store.table('object').has(`object/namespaces//${namespace}`)) return shortObject(subject);
  return pod.startsWith(container) ? shortObject(pod) : `${shortObject(pod)}/${container}`;
}

const MOST_ON_A_SIDE = 3;

/** The sides of a partition, the smallest first. The largest is only counted if it has many machines. */
function sidesOf(partition: string): string {
  const sides = partition.split(' / ').map((side) => side.split(',')).sort((a, b) => a.length - b.length);
  return sides.map((side) => (side === sides.at(-1) && side.length > MOST_ON_A_SIDE ? t('name.otherMachines', { count: side.length }) : side.join(', '))).join(' / ');
}

/** "default/web-5d9f8c7b6-x7k2p" without namespace and hash: "web-x7k2p". */
export function shortObject(key: string): string {
  return key.replace(/^default\//, '').replace(/^link\//, '').replace('|', ' – ').replace(/-[a-z0-9]{8,10}-([a-z0-9]{5})$/, '-$1');
}

/** "registry.k8s.io/coredns/coredns:v1.14.2" without registry, folders and version: "coredns". */
export const programOf = (image: string): string => image.replace(/^.*\//, '').replace(/[:@].*/, '');

/** A Raft member's name, which may be the name of its process. */
export function memberName(member: string): string {
  return store.table('component').has(member) ? fullName(member) : member;
}

/** An etcd member's host, for places where it is clear that hosts stand for members. */
export function memberHost(member: string): string {
  return store.table('component').get(member)?.host ?? member;
}

/** A name of about `most` letters that tells a machine from the others of its role. */
export function shortHost(name: string, most = 10): string {
  if (name.length <= most) return name;
  const role = store.table('host').get(`host/${name}`)?.role;
  return titlerOf([...store.table('host').values()].filter((host) => host.role === role))(name, most);
}

export function hostUp(host: string): boolean {
  return store.table('host').get(`host/${host}`)?.up ?? true;
}
