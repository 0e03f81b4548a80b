import { beforeEach, expect, it } from 'vitest';
import { settings } from '../../settings/settings.svelte';
import type { ComponentRecord, HopRecord, HostRecord, PodRecord } from '../../wire';
import { exchangesOf } from './arrows';
import { DENSITY } from './density';
import { type Cluster, overviewOf, planeChips, Subjects } from './overview';

const host = (name: string, role: string, order = 0, up = true) => ({ name, role, order, up }) as HostRecord;
const component = (at: string, name: string, fields = {}) => ({ id: `${at}/${name}`, host: at, name, state: 'running', leader: null, ...fields }) as ComponentRecord;
const pod = (name: string, node: string | null, namespace = 'default') => ({ uid: name, name, node, namespace, phase: 'Running', status: 'Running', ready: true, owner: null, created_ns: 0 }) as PodRecord;
const hop = (source: string, target: string, label: string, event: number, count = 1) => ({ source, target, label, event, count, protocol: 'api', failed: false, last_ns: event }) as HopRecord;
const workers = (count: number) => Array.from({ length: count }, (_, index) => host(`worker-${index + 1}`, 'worker', index));
const cluster = (fields: Partial<Cluster>): Cluster => ({ hosts: workers(2), components: [], nodes: [], pods: [], links: [], quorum: undefined, ...fields });
const drawn = (fields: Partial<Cluster>, ...marks: string[]) => overviewOf(cluster(fields), new Subjects(marks), new Set());

beforeEach(() => void (settings.language = 'en'));

it('draws replicas as one stack that says how many are healthy', () => {
  const components = [component('cp-1', 'etcd', { leader: true }), component('cp-2', 'etcd', { leader: false }), component('cp-3', 'etcd', { state: 'crashed' })];
  const { etcd } = drawn({ components }).roles;
  expect([etcd?.stack, etcd?.state, etcd?.chips.map(({ tone }) => tone)]).toEqual([3, '2 of 3', ['leader', 'ok', 'bad']]);
});

it('puts Pods on their workers, among the add-ons, or among the waiting ones', () => {
  const { workers: cards, addons, waiting } = drawn({ pods: [pod('web', 'worker-2'), pod('coredns', 'worker-1', 'kube-system'), pod('late', null)] });
  expect(cards.map(({ pods }) => pods.map(({ title }) => title))).toEqual([[], ['web']]);
  expect([addons?.chips[0]?.text, waiting?.chips[0]?.text]).toEqual(['coredns', 'late']);
});

it('of many add-ons names those in trouble, and counts the rest', () => {
  const pods = ['a', 'b', 'c', 'ingress-nginx-controller'].map((name) => pod(name, 'worker-1', 'kube-system'));
  Object.assign(pods[3]!, { ready: false, status: 'CrashLoopBackOff' });
  expect(drawn({ pods }).addons?.chips.map(({ text }) => text)).toEqual(['ingress-nginx', 'a', '+2']);
});

it('of many workers shows the subject and the broken ones', () => {
  const hosts = workers(50).map((each) => ({ ...each, up: each.name !== 'worker-30' }));
  const { workers: cards, others } = drawn({ hosts }, 'host:worker-44');
  expect([cards.map(({ frame }) => frame.title), others.length]).toEqual([['worker-1', 'worker-2', 'worker-30', 'worker-44'], 46]);
});

it('makes one numbered arrow of the messages to all workers', () => {
  const hops = [hop('kube-apiserver', 'worker-1/kubelet', 'watch: Pod', 9, 2), hop('kubectl', 'kube-apiserver', 'create Pod', 1), hop('kube-apiserver', 'worker-2/kubelet', 'watch: Pod', 11)];
  expect(exchangesOf(hops).map(({ arrow, ends }) => [arrow.number, arrow.label, ends.length])).toEqual([[1, 'create Pod', 1], [2, 'watch: Pod\u00a0×3', 2]]);
});

it('numbers what etcd stores after the request, and not before there is one', () => {
  const stored = [hop('kube-apiserver', 'etcd', 'store', 1), hop('etcd', 'kube-apiserver', '', 2)].map((each) => ({ ...each, protocol: 'etcd' as const }));
  const all = [...stored, hop('kube-apiserver', 'kube-scheduler', 'watch: Pod', 5), hop('kube-scheduler', 'kube-apiserver', 'bind Pod', 7)];
  expect(exchangesOf(all).map(({ arrow }) => arrow.label)).toEqual(['watch: Pod', 'bind Pod', 'store', '']);
  expect([exchangesOf(stored, all).length, exchangesOf(stored).length]).toEqual([0, 2]);
});

it('keeps the order of a replaced Pod free of the endpoints that change meanwhile', () => {
  const [api, manager] = ['kube-apiserver', 'kube-controller-manager'];
  const hops = [
    hop(manager, api, 'delete Pod', 1), hop(manager, api, 'create Pod', 2), hop(api, 'worker-1/kube-proxy', 'watch: EndpointSlice', 3),
    hop('kube-scheduler', api, 'bind Pod', 4), hop(api, 'worker-2/kubelet', 'watch: Pod', 5), hop(manager, api, 'change ReplicaSet', 6),
  ];
  expect(exchangesOf(hops).map(({ arrow, ends }) => [arrow.label, ends.length])).toEqual([['delete Pod, create Pod', 1], ['bind Pod', 1], ['watch: Pod', 1]]);
});

it('gives the node of the followed Pod a frame', () => {
  const busy = new Set([...workers(20).map(({ name }) => `${name}/kubelet`), 'host:worker-18']);
  expect(overviewOf(cluster({ hosts: workers(20) }), new Subjects([]), busy).workers.map(({ frame }) => frame.title)).toContain('worker-18');
});

it('counts healthy Pods when room is short, and keeps a chip for each of the others', () => {
  const pods = Array.from({ length: 10 }, (_, at) => ({ ...pod(`web-${at}`, 'worker-1'), ready: at > 1 }));
  const chipsAt = (density: number) => overviewOf(cluster({ pods }), new Subjects([]), new Set(), density).workers[0]!.chips.map(({ text }) => text);
  expect([chipsAt(DENSITY.chips).length, chipsAt(DENSITY.counts), chipsAt(DENSITY.signs)]).toEqual([10, ['web-0', 'web-1', '×8'], ['', '', '×8']]);
});

it('shortens the names of workers only as far as they still differ', () => {
  const hosts = ['100', '101'].map((part, at) => host(`ip-10-0-${part}-217.eu-central-1.compute.internal`, 'worker', at));
  expect(overviewOf(cluster({ hosts }), new Subjects([]), new Set(), DENSITY.counts).workers.map(({ frame }) => frame.title)).toEqual(['ip-10-0-100-217', 'ip-10-0-101-217']);
});

it('names workers without a frame by the part in which they differ, when room is short', () => {
  const hosts = Array.from({ length: 6 }, (_, at) => host(`ip-10-0-10${at}-217.compute.internal`, 'worker', at));
  const namesAt = (density: number) => overviewOf(cluster({ hosts }), new Subjects([]), new Set(), density).others.map(([chip]) => chip!.text);
  expect([namesAt(DENSITY.signs), namesAt(DENSITY.oneFrame).length, namesAt(DENSITY.least).length]).toEqual([['104', '105'], 5, 6]);
});

it('counts starting Pods before failed ones, and those last of all', () => {
  const pods = ['ContainerCreating', 'ContainerCreating', 'ErrImagePull', 'ErrImagePull'].map((status, at) => ({ ...pod(`web-${at}`, 'worker-1'), phase: 'Pending', status }) as PodRecord);
  const chipsAt = (density: number) => overviewOf(cluster({ pods }), new Subjects([]), new Set(), density).workers[0]!.chips.map(({ tone, text }) => `${tone}${text}`);
  expect([DENSITY.noServices, DENSITY.startingCounted, DENSITY.allCounted].map(chipsAt)).toEqual([['wait', 'wait', 'bad', 'bad'], ['bad', 'bad', 'wait×2'], ['wait×2', 'bad×2']]);
});

it('as one row, the control plane names only what is in trouble', () => {
  const components = [component('cp-1', 'etcd', { leader: true }), component('cp-1', 'kube-scheduler', { state: 'crashed' })];
  expect([components.slice(0, 1), components].map((each) => planeChips(drawn({ components: each })).map(({ text, tone }) => `${text} ${tone}`))).toEqual([['Control plane ok'], ['Scheduler bad']]);
});

it('leaves a crossed-out ghost in the place of a removed Pod, unless many were removed', () => {
  const ghostsOf = (count: number) => drawn({ removed: Array.from({ length: count }, (_, at) => pod(`old-${at}`, 'worker-1')) }).workers[0]!.pods.map(({ title, removed }) => [title, removed]);
  expect([ghostsOf(1), ghostsOf(5)]).toEqual([[['old-0', true]], []]);
});

it('leaves no worker faint while the choice of the scheduler is still to come', () => {
  const faint = (isUndecided: boolean) => drawn({ isUndecided }, 'host:worker-2').workers.map(({ frame }) => frame.faint);
  expect([faint(true), faint(false)]).toEqual([[false, false], [true, false]]);
});

it('crosses out only the messages that were lost', () => {
  const watch = (worker: string, event: number, failed: boolean) => ({ ...hop('kube-apiserver', `${worker}/kube-proxy`, 'watch', event), failed });
  const [mixed] = exchangesOf([watch('worker-1', 1, false), watch('worker-2', 2, true)]);
  expect([mixed!.arrow.refused, mixed!.ends[0]![1], mixed!.lost[0]![1]]).toEqual([false, 'worker-1/kube-proxy', 'worker-2/kube-proxy']);
  const [alone] = exchangesOf([watch('worker-2', 2, true)]);
  expect([alone!.arrow.refused, alone!.ends.length, alone!.lost]).toEqual([true, 1, []]);
});
