/** The Overview's boxes, from the records. Pure functions. */
import { border, box, line, podBox, podChip, podTitle, REMOVED } from '../../pictures/figure/make';
import type { Tone } from '../../pictures/figure/tones';
import { groupBy } from '../../model/groupBy';
import { middled } from '../../parts/ends';
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import { RUNTIMES } from '../../parts/runtimes';
import { distinctParts, MOST_LETTERS, titlesOf } from '../../parts/workerTitles';
import { isProxyPod, shortPodName } from '../../pictures/stage/pods';
import { t } from '../../text/index.svelte';
import type { Border, Box, ComponentRecord, HostRecord, Line, LinkRecord, NodeRecord, PodRecord, QuorumRecord } from '../../wire';
import { DENSITY } from './density';
import { isHealthy, listed, podChips } from './podChips';

export interface Cluster {
  hosts: readonly HostRecord[];
  components: readonly ComponentRecord[];
  nodes: readonly NodeRecord[];
  pods: readonly PodRecord[];
  /** Pods that are gone, but were there when what is shown began. */
  removed?: readonly PodRecord[];
  links: readonly LinkRecord[];
  quorum: QuorumRecord | undefined;
  /** The scheduler's choice is still to come: no worker is faint, or the winner would stand out. */
  isUndecided?: boolean;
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
  /** The workers without a frame: the chip of each, then those of its Pods that are not healthy. */
  others: Line[][];
  addons: Box | null;
  waiting: Box | null;
}

export const ROLES = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager', 'kube-apiserver', 'etcd'] as const;
export type Role = (typeof ROLES)[number];
export const CLIENT = 'kubectl';
const MOST_WORKERS = 5;
const MOST_BOXES = 4;
const MOST_GHOSTS = 4;
const MOST_NAMES = 8;
const MOST_ADDONS = 3;
const ADDON_LETTERS = 14;
/** Of the workers without a frame: with more, healthy ones have no names, and then are only counted. */
const [MOST_NAMED_OTHERS, MOST_OTHERS] = [40, 100];

const byAge = (a: PodRecord, b: PodRecord) => a.created_ns - b.created_ns || a.name.localeCompare(b.name);

/** What a scene is about: its marks, and the roles that they stand for. Without marks, everything is. */
export class Subjects {
  private readonly roles = new Set<string>();

  constructor(readonly marks: readonly string[]) {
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

/** `busy`: the roles that have an arrow, and as "host:NAME" the node of the Pod that is followed. `density`: one of DENSITY. */
export function overviewOf(cluster: Cluster, subjects: Subjects, busy: ReadonlySet<string>, density: number = DENSITY.full): Overview {
  const isAddon = (pod: PodRecord) => ADDON_NAMESPACES.test(pod.namespace) && !subjects.marks.includes(`pod:${pod.uid}`);
  const own = cluster.pods.filter((pod) => !isAddon(pod)).sort(byAge);
  const podsOn = groupBy(own, (pod) => pod.node);
  const hosts = cluster.hosts.filter((host) => !host.deleted && (host.role === 'worker' || podsOn.has(host.name))).sort((a, b) => b.role.localeCompare(a.role) || a.order - b.order);
  const states = new Map(hosts.map((host) => [host, workerState(cluster, host)]));
  const podsOf = (host: HostRecord) => podsOn.get(host.name) ?? [];
  const isMarked = (pod: PodRecord) => subjects.marks.includes(`pod:${pod.uid}`);
  const matters = (pod: PodRecord) => isMarked(pod) || !isHealthy(pod);
  const weight = (host: HostRecord) =>
    8 * Number(busy.has(`host:${host.name}`)) + 4 * Number(subjects.marks.includes(`host:${host.name}`) || podsOf(host).some(isMarked)) + 2 * Number(states.get(host)!.tone !== 'plain') + Number(busy.has(`${host.name}/kubelet`));
  const shown = new Set([...hosts].sort((a, b) => weight(b) - weight(a)).slice(0, density >= DENSITY.oneFrame ? Number(density < DENSITY.least) : hosts.length > MOST_WORKERS ? MOST_WORKERS - 1 : MOST_WORKERS));
  const fullest = Math.max(0, ...[...shown].map((host) => podsOf(host).length));
  const hasBoxes = fullest <= MOST_BOXES && density < DENSITY.chips;
  const removed = (cluster.removed ?? []).filter((pod) => pod.node && !isAddon(pod));
  const ghostsOf = (host: HostRecord) => (removed.length <= MOST_GHOSTS ? removed.filter(({ node }) => node === host.name) : []);
  const titles = titlesOf(hosts, density < DENSITY.chips && hosts.length <= MOST_WORKERS ? MOST_LETTERS : 12);
  const chipTitles = density < DENSITY.signs || hosts.length <= MOST_WORKERS ? titles : distinctParts(titles);
  const client = cluster.components.find(({ name }) => name === CLIENT);
  return {
    client: box(CLIENT, CLIENT, { symbol: 'kubectl', faint: !subjects.hasRole(CLIENT), address: client ? `component:${client.id}` : '' }),
    roles: Object.fromEntries(ROLES.flatMap((role) => roleBox(cluster, role, subjects, density))),
    workers: hosts.filter((host) => shown.has(host)).map((host) => ({
      ...worker(cluster, host, titles.get(host.name)!, podsOf(host), subjects, busy, density),
      pods: hasBoxes ? podBoxes(podsOf(host), ghostsOf(host), subjects) : [],
      chips: hasBoxes ? [] : [...podChips(podsOf(host), matters, density), ...(density < DENSITY.signs ? ghostsOf(host).map((pod) => line(middled(podTitle(pod), MOST_LETTERS), { tone: 'unknown', struck: true })) : [])],
    })),
    others: othersOf(hosts.filter((host) => !shown.has(host)).map((host) => ({ name: host.name, title: chipTitles.get(host.name)!, tone: chipToneOf(cluster, host, states.get(host)!.tone), pods: podsOf(host).filter(matters) })), density),
    addons: subjects.all ? addonsBox(cluster.pods.filter(isAddon)) : null,
    waiting: podsOn.has(null) ? box('waiting', t('overview.waiting'), { tone: 'wait', chips: listed(podsOn.get(null)!, density < DENSITY.flat ? 2 : 1, density < DENSITY.flat ? 12 : 4) }) : null,
  };
}

/** The control plane in one row: its roles and add-ons that are in trouble, or else one chip for all. */
export function planeChips({ roles, addons }: Overview): Line[] {
  const troubled = Object.values(roles).filter(({ tone }) => tone === 'bad' || tone === 'wait').map(({ title, tone, address }) => line(title, { tone, address }));
  return [...(troubled.length > 0 ? troubled : [line(t('caption.controlPlane'), { tone: 'ok' })]), ...(addons?.chips.filter(({ tone }) => tone !== 'ok') ?? [])];
}

function othersOf(workers: readonly { name: string; title: string; tone: Tone; pods: PodRecord[] }[], density: number): Line[][] {
  const isQuiet = ({ tone, pods }: (typeof workers)[number]) => tone === 'plain' && pods.length === 0;
  const shown = workers.length <= MOST_OTHERS ? workers : workers.filter((each) => !isQuiet(each)).slice(0, MOST_OTHERS);
  const isNamed = (each: (typeof workers)[number]) => (density < DENSITY.allCounted ? workers.length <= MOST_NAMED_OTHERS || !isQuiet(each) : workers.length <= MOST_NAMES || each.tone !== 'plain');
  const groups = shown.map((each) => [
    line(isNamed(each) ? each.title : '', { tone: each.tone === 'plain' ? 'ok' : each.tone, address: `host:${each.name}` }),
    ...podChips(each.pods, () => true, Math.max(density, DENSITY.signs)),
  ]);
  return shown.length < workers.length ? [...groups, [line(t('overview.others', { count: workers.length - shown.length }))]] : groups;
}

function podBoxes(pods: readonly PodRecord[], ghosts: readonly PodRecord[], subjects: Subjects): Box[] {
  const hasMarkedPods = subjects.marks.some((mark) => mark.startsWith('pod:'));
  return [...pods, ...ghosts].sort(byAge).map((pod) => {
    const title = middled(podTitle(pod), MOST_LETTERS);
    if (ghosts.includes(pod)) return box(`pod:${pod.uid}`, title, { ...REMOVED, tone: 'unknown', state: t('apps.deleted') });
    return podBox(pod, { title, faint: hasMarkedPods && !subjects.has(`pod:${pod.uid}`) && !pod.terminating });
  });
}

const isCut = ({ links }: Cluster, a: string, b: string) => links.some((link) => link.cut !== 'no' && ((link.a === a && link.b === b) || (link.a === b && link.b === a)));
const entryOf = ({ hosts }: Cluster) => hosts.find(({ role }) => role === 'load-balancer')?.name ?? '';

function toneOf(cluster: Cluster, component: ComponentRecord): Tone {
  if (component.state === 'hung') return 'wait';
  if (component.state !== 'running' || cluster.hosts.some(({ name, up }) => name === component.host && !up)) return 'bad';
  return component.blocked ? 'unknown' : component.leader ? 'leader' : 'ok';
}

function roleBox(cluster: Cluster, role: Role, subjects: Subjects, density: number): [Role, Box][] {
  const replicas = cluster.components.filter(({ name }) => name === role).sort((a, b) => a.id.localeCompare(b.id));
  if (replicas.length === 0) return [];
  const tones = replicas.map((each) => toneOf(cluster, each));
  const healthy = tones.filter((tone) => tone === 'ok' || tone === 'leader').length;
  const running = healthy + tones.filter((tone) => tone === 'unknown').length;
  const marked = replicas.filter(({ id }) => subjects.marks.includes(`component:${id}`));
  const named = subjects.all ? density < DENSITY.brief : marked.length > 0 && healthy < replicas.length && density < DENSITY.flat;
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
    state: healthy < replicas.length ? t('overview.healthy', { healthy: lost ? running : healthy, count: replicas.length }) : '',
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

/** A chip has no kubelet of its own. */
function chipToneOf(cluster: Cluster, { name }: HostRecord, tone: Tone): Tone {
  const kubelet = cluster.components.find(({ id }) => id === `${name}/kubelet`);
  return tone === 'plain' && kubelet && toneOf(cluster, kubelet) !== 'ok' ? 'wait' : tone;
}

function worker(cluster: Cluster, host: HostRecord, title: string, pods: readonly PodRecord[], subjects: Subjects, busy: ReadonlySet<string>, density: number): Pick<Worker, 'frame' | 'parts'> {
  const address = `host:${host.name}`;
  const parts = ['kubelet', 'kube-proxy', ...RUNTIMES].flatMap((name) => {
    const component = cluster.components.find(({ id }) => id === `${host.name}/${name}`);
    if (!component) return [];
    const [tone, isSubject] = [toneOf(cluster, component), subjects.hasRole(component.id)];
    const isBroken = host.up && tone !== 'ok';
    const worksOnFollowed = density < DENSITY.signs && busy.has(address) && busy.has(component.id);
    if (!isBroken && density >= DENSITY.chips && !worksOnFollowed && (density >= DENSITY.signs || !subjects.marks.includes(`component:${component.id}`))) return [];
    if (name !== 'kubelet' && !isBroken && (!isSubject || (density >= DENSITY.bare && subjects.all && !busy.has(component.id)))) return [];
    const hue = RUNTIMES.includes(name) ? 'orange' : name === 'kubelet' ? 'teal' : 'pink';
    return [box(component.id, name, { address: `component:${component.id}`, tone: tone === 'ok' ? hue : tone, state: isBroken ? t(`state.${component.state}`) : '', faint: !isSubject && tone === 'ok' && !cluster.isUndecided })];
  });
  const state = workerState(cluster, host);
  const faint = state.tone === 'plain' && !cluster.isUndecided && !subjects.hasRole(`${host.name}/kubelet`) && parts.every((part) => part.faint) && !pods.some((pod) => subjects.has(`pod:${pod.uid}`));
  return { frame: border(address, title, [], { address, faint, ...state }), parts };
}

/** One chip for each program; it is the Pod that is worst off. Of many, those in trouble are named first. */
function addonsBox(pods: readonly PodRecord[]): Box | null {
  const programs = groupBy(pods.filter((pod) => !pod.owner?.startsWith('Node/') && !isProxyPod(pod)), (pod) => shortPodName(pod).app);
  const chips = [...programs].map(([name, all]) => ({ ...podChip(all.find(({ ready }) => !ready) ?? all[0]!), text: middled(name.replace(/-controller$/, ''), ADDON_LETTERS) }));
  const ordered = [...chips.filter(({ tone }) => tone !== 'ok'), ...chips.filter(({ tone }) => tone === 'ok')];
  const rest = ordered.slice(MOST_ADDONS - 1);
  const shown = chips.length > MOST_ADDONS ? [...ordered.slice(0, MOST_ADDONS - 1), line(`+${rest.length}`, { tone: rest[0]!.tone })] : chips;
  return chips.length > 0 ? box('addons', t('overview.addons'), { chips: shown }) : null;
}
