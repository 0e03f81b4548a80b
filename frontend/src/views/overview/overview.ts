/** The Overview's boxes, from the records. Pure functions. */
import { border, box, line, podBox, podChip } from '../../pictures/figure/make';
import type { Tone } from '../../pictures/figure/tones';
import { groupBy } from '../../model/groupBy';
import { RUNTIMES } from '../../parts/runtimes';
import { isProxyPod, shortPodName } from '../../pictures/stage/pods';
import { t } from '../../text/index.svelte';
import type { Border, Box, ComponentRecord, HostRecord, Line, LinkRecord, NodeRecord, PodRecord, QuorumRecord } from '../../wire';

export interface Cluster {
  hosts: readonly HostRecord[];
  components: readonly ComponentRecord[];
  nodes: readonly NodeRecord[];
  pods: readonly PodRecord[];
  links: readonly LinkRecord[];
  quorum: QuorumRecord | undefined;
}

export interface Worker {
  frame: Border;
  parts: Box[];
  pods: Box[];
  /** Instead of `pods`, where there are many. */
  chips: Line[];
}

export interface Overview {
  client: Box;
  roles: Partial<Record<Role, Box>>;
  workers: Worker[];
  /** Workers that have no room. */
  others: Line[];
  addons: Box | null;
  waiting: Box | null;
}

export const ROLES = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager', 'kube-apiserver', 'etcd'] as const;
export type Role = (typeof ROLES)[number];
export const CLIENT = 'kubectl';
const MOST_WORKERS = 5;
const MOST_BOXES = 4;
const MOST_NAMES = 8;
const MOST_CHIPS = 24;
const ADDON_NAMESPACES = /^(kube-.*|kubernetes-dashboard|monitoring|ingress-nginx)$/;

/** What a scene is about: its marks, and the roles that they stand for. Without marks, everything is. */
export class Subjects {
  private readonly roles = new Set<string>();

  /** `brief`: there is no room for the names of replicas. `bare`: nor for the parts of a worker that do nothing. */
  constructor(readonly marks: readonly string[], readonly brief = false, readonly bare = false) {
    for (const [, kind, host, name = ''] of marks.map((mark) => /^(\w+):([^/]+)(?:\/(.+))?$/.exec(mark) ?? [])) {
      if (kind === 'host') this.roles.add(`${host}/kubelet`);
      if (kind === 'component') this.roles.add(name === CLIENT || ROLES.some((role) => role === name) ? name : `${host}/${name}`);
    }
    if (this.roles.size > 0) this.roles.add('kube-apiserver');
  }

  get all(): boolean {
    return this.marks.length === 0;
  }

  hasRole(role: string): boolean {
    return this.all || this.roles.has(role);
  }

  has(mark: string): boolean {
    return this.all || this.marks.includes(mark);
  }
}

/** `busy`: the roles that have an arrow. `mostBoxes`: with more Pods on a worker, all are chips. */
export function overviewOf(cluster: Cluster, subjects: Subjects, busy: ReadonlySet<string>, mostBoxes = MOST_BOXES): Overview {
  const isAddon = (pod: PodRecord) => ADDON_NAMESPACES.test(pod.namespace) && !subjects.marks.includes(`pod:${pod.uid}`);
  const own = cluster.pods.filter((pod) => !isAddon(pod)).sort((a, b) => a.created_ns - b.created_ns || a.name.localeCompare(b.name));
  const podsOn = groupBy(own, (pod) => pod.node);
  const hosts = cluster.hosts.filter((host) => !host.deleted && (host.role === 'worker' || podsOn.has(host.name))).sort((a, b) => b.role.localeCompare(a.role) || a.order - b.order);
  const states = new Map(hosts.map((host) => [host, workerState(cluster, host)]));
  const weight = (host: HostRecord) =>
    4 * Number(subjects.marks.includes(`host:${host.name}`) || (podsOn.get(host.name) ?? []).some((pod) => subjects.marks.includes(`pod:${pod.uid}`))) + 2 * Number(states.get(host)!.tone !== 'plain') + Number(busy.has(`${host.name}/kubelet`));
  const shown = new Set(hosts.length <= MOST_WORKERS ? hosts : [...hosts].sort((a, b) => weight(b) - weight(a)).slice(0, MOST_WORKERS - 1));
  const fullest = Math.max(0, ...[...shown].map((host) => podsOn.get(host.name)?.length ?? 0));
  const client = cluster.components.find(({ name }) => name === CLIENT);
  return {
    client: box(CLIENT, CLIENT, { symbol: 'kubectl', faint: !subjects.hasRole(CLIENT), address: client ? `component:${client.id}` : '' }),
    roles: Object.fromEntries(ROLES.flatMap((role) => roleBox(cluster, role, subjects))),
    workers: hosts.filter((host) => shown.has(host)).map((host) => worker(cluster, host, podsOn.get(host.name) ?? [], fullest <= mostBoxes, subjects, busy)),
    others: hosts.filter((host) => !shown.has(host)).map((host) => line('', { tone: states.get(host)!.tone === 'plain' ? 'ok' : states.get(host)!.tone, address: `host:${host.name}` })),
    addons: subjects.all ? addonsBox(cluster.pods.filter(isAddon)) : null,
    waiting: podsOn.has(null) ? box('waiting', t('overview.waiting'), { tone: 'wait', chips: chipsOf(podsOn.get(null)!, 2, 12) }) : null,
  };
}

function chipsOf(pods: readonly PodRecord[], named: number, most: number): Line[] {
  const chips = pods.slice(0, most).map((pod) => podChip(pod, pods.length <= named));
  return pods.length > most ? [...chips, line(`+${pods.length - most}`)] : chips;
}

const isCut = ({ links }: Cluster, a: string, b: string) => links.some((link) => link.cut !== 'no' && ((link.a === a && link.b === b) || (link.a === b && link.b === a)));
const entryOf = ({ hosts }: Cluster) => hosts.find(({ role }) => role === 'load-balancer')?.name ?? '';

function toneOf(cluster: Cluster, component: ComponentRecord): Tone {
  if (component.state === 'hung') return 'wait';
  if (component.state !== 'running' || cluster.hosts.some(({ name, up }) => name === component.host && !up)) return 'bad';
  return component.leader ? 'leader' : 'ok';
}

/** Whether a running replica can do its work: a member reaches the others, an API server its clients. */
function isReached(cluster: Cluster, { name, host }: ComponentRecord, replicas: readonly ComponentRecord[]): boolean {
  if (name === 'kube-apiserver') return !isCut(cluster, host, entryOf(cluster));
  return name !== 'etcd' || replicas.length === 1 || replicas.some((other) => other.host !== host && !isCut(cluster, host, other.host));
}

function roleBox(cluster: Cluster, role: Role, subjects: Subjects): [Role, Box][] {
  const replicas = cluster.components.filter(({ name }) => name === role).sort((a, b) => a.id.localeCompare(b.id));
  if (replicas.length === 0) return [];
  const tones = replicas.map((each) => (toneOf(cluster, each) === 'bad' || isReached(cluster, each, replicas) ? toneOf(cluster, each) : 'unknown'));
  const healthy = tones.filter((tone) => tone === 'ok' || tone === 'leader').length;
  const marked = replicas.filter(({ id }) => subjects.marks.includes(`component:${id}`));
  const named = (subjects.all && !subjects.brief) || (marked.length > 0 && healthy < replicas.length);
  const chips = replicas.map(({ id, host }, index) => line(named && replicas.length <= 3 ? host : '', { tone: tones[index]!, address: `component:${id}` }));
  const lines: Line[] = [];
  const entry = role === 'kube-apiserver' ? cluster.components.find(({ name }) => name === 'load-balancer') : undefined;
  if (entry && toneOf(cluster, entry) !== 'ok') chips.push(line(t('name.load-balancer'), { tone: toneOf(cluster, entry), address: `component:${entry.id}` }));
  const leaderless = healthy > 0 && replicas.some(({ leader }) => leader !== null) && !tones.includes('leader');
  const lost = role === 'etcd' && cluster.quorum?.state === 'lost';
  if (lost || leaderless) lines.push(line(t(lost ? 'overview.noQuorum' : 'overview.noLeader'), { tone: lost ? 'bad' : 'wait' }));
  const faint = !subjects.hasRole(role) && healthy === replicas.length && !leaderless;
  return [[role, box(role, t(`overview.${role}`), {
    symbol: role, stack: replicas.length, lines, faint,
    chips: faint ? [] : chips,
    state: healthy < replicas.length ? t('overview.healthy', { healthy, count: replicas.length }) : '',
    tone: healthy === 0 || lost ? 'bad' : healthy < replicas.length || leaderless ? 'wait' : role === 'etcd' ? 'green' : 'blue',
    address: `component:${(marked[0] ?? replicas.find(({ leader }) => leader) ?? replicas[0]!).id}`,
  })]];
}

function workerState(cluster: Cluster, host: HostRecord): { tone: Tone; state: string } {
  const node = cluster.nodes.find((each) => each.host === host.name);
  const words = [!host.up && t('overview.off'), host.up && isCut(cluster, host.name, entryOf(cluster)) && t('overview.cut'), node && node.ready !== 'True' && 'NotReady'].filter(Boolean);
  if (words.length > 0) return { tone: 'bad', state: words.join(', ') };
  return node?.unschedulable ? { tone: 'wait', state: t('overview.cordoned') } : { tone: 'plain', state: '' };
}

function worker(cluster: Cluster, host: HostRecord, pods: readonly PodRecord[], hasBoxes: boolean, subjects: Subjects, busy: ReadonlySet<string>): Worker {
  const address = `host:${host.name}`;
  const parts = ['kubelet', 'kube-proxy', ...RUNTIMES].flatMap((name) => {
    const component = cluster.components.find(({ id }) => id === `${host.name}/${name}`);
    if (!component) return [];
    const [tone, isSubject] = [toneOf(cluster, component), subjects.hasRole(component.id)];
    const isBroken = host.up && tone !== 'ok';
    if (name !== 'kubelet' && !isBroken && (!isSubject || (subjects.bare && subjects.all && !busy.has(component.id)))) return [];
    const hue = RUNTIMES.includes(name) ? 'orange' : name === 'kubelet' ? 'teal' : 'pink';
    return [box(component.id, name, { address: `component:${component.id}`, tone: tone === 'ok' ? hue : tone, state: isBroken ? t(`state.${component.state}`) : '', faint: !isSubject && tone === 'ok' })];
  });
  const state = workerState(cluster, host);
  const faint = state.tone === 'plain' && parts.every((part) => part.faint) && !pods.some((pod) => subjects.has(`pod:${pod.uid}`));
  const hasMarkedPods = subjects.marks.some((mark) => mark.startsWith('pod:'));
  return {
    frame: border(address, host.name, [], { address, faint, ...state }),
    parts,
    pods: hasBoxes ? pods.map((pod) => podBox(pod, { faint: hasMarkedPods && !subjects.has(`pod:${pod.uid}`) && !pod.terminating })) : [],
    chips: hasBoxes ? [] : chipsOf(pods, MOST_NAMES, MOST_CHIPS),
  };
}

/** One chip for each program; it is the Pod that is worst off. */
function addonsBox(pods: readonly PodRecord[]): Box | null {
  const programs = groupBy(pods.filter((pod) => !pod.owner?.startsWith('Node/') && !isProxyPod(pod)), (pod) => shortPodName(pod).app);
  const chips = [...programs].map(([name, all]) => ({ ...podChip(all.find(({ ready }) => !ready) ?? all[0]!), text: name }));
  return chips.length > 0 ? box('addons', t('overview.addons'), { chips: chips.slice(0, MOST_NAMES) }) : null;
}
