import { beforeEach, expect, it } from 'vitest';
import { line } from '../../pictures/figure/make';
import { settings } from '../../settings/settings.svelte';
import type { Tables } from '../../state/store.svelte';
import type {
  AppRecord,
  AvailabilityRecord,
  ComponentRecord,
  FaultRecord,
  HostRecord,
  LinkRecord,
  MomentRecord,
  NodeRecord,
  PodRecord,
} from '../../wire';
import { detailsOf } from './details';
import { addonChips, roleBox } from './plane/roles';
import { atMost, chainOf, inSteadyOrder } from './services/chain';
import { Subjects } from './subjects';
import { taskBox } from './task';
import { machinesOf } from './troubles';
import { onLines, statesOf, taintsOf } from './workers/notes';
import { applicationsByAge, initialsOf, ownWordsOf, paintAt } from './workers/pods';

const HOSTS = ['a', 'b', 'c', 'd', 'lb'].map(
  (name) => ({ name, role: name === 'lb' ? 'load-balancer' : 'worker', up: true, clock_skew_ns: 0 }) as HostRecord,
);
const link = (a: string, b: string, fields = {}) => ({ a, b, cut: 'both', ...fields }) as LinkRecord;
const etcd = (host: string, fields = {}) =>
  ({ id: `${host}/etcd`, host, name: 'etcd', state: 'running', leader: false, ...fields }) as ComponentRecord;
const service = (name: string, needs: string[] = [], state = 'up') =>
  ({ service: `x/${name}`, needs, state, because: '', created_ns: 0 }) as AvailabilityRecord;
const told = (...links: LinkRecord[]) =>
  [...machinesOf(HOSTS, [], links, new Map())].flatMap(([name, { troubles }]) =>
    troubles.map(({ text }) => `${name} ${text}`),
  );

beforeEach(() => void (settings.language = 'en'));

it('tells a faulty link at both ends, and a partition at its smaller side', () => {
  expect(told(link('a', 'b', { cut: 'a-to-b' }))).toEqual(['a cannot send to b', 'b cannot hear a']);
  expect(told(...['b', 'c', 'd', 'lb'].map((peer) => link('a', peer)))).toEqual(['a cut off']);
  expect(told(...['c', 'd', 'lb'].flatMap((peer) => [link('a', peer), link('b', peer)]))).toEqual([
    'a reaches only b',
    'b reaches only a',
  ]);
  expect(told(link('a', 'b'), link('a', 'c'), link('a', 'd'), link('b', 'c'))).toContain('b no link to a, c');
  expect(told(link('a', 'lb'))[0]).toBe('a no link to Load balancer');
});

it('names a broken GPU and a damaged disk on their machine', () => {
  const faults = new Map([['fault/break-gpu/a', {} as FaultRecord]]);
  const machines = machinesOf([HOSTS[0]!, { ...HOSTS[1]!, disk_damaged: true }], [], [], faults);
  expect([...machines.values()].map(({ troubles }) => troubles.map(({ icon, tone }) => [icon, tone]))).toEqual([
    [['chip', 'bad']],
    [['disk', 'bad']],
  ]);
});

it('gives the step of a lesson only the details that it is about', () => {
  const components = new Map([['proxy', etcd('a', { id: 'a/kube-proxy', name: 'kube-proxy' })]]);
  const instant = { table: (type: string) => (type === 'component' ? components : new Map()) } as Tables;
  const detailsFor = (mark: string, ...kinds: string[]) =>
    detailsOf(
      new Subjects([mark]),
      [instant],
      kinds.map((kind) => ({ kind, cpu_milli: 100 }) as MomentRecord),
    );
  expect(detailsFor('component:a/kube-proxy', 'asks')).toMatchObject({ parts: 'all', bars: [] });
  expect(detailsFor('component:a/kube-scheduler', 'asks', 'bound')).toMatchObject({
    parts: 'no-proxy',
    bars: ['cpu'],
    notes: 2,
  });
  expect(detailsFor('component:a/kube-scheduler', 'asks')).toMatchObject({ parts: 'none', bars: ['cpu'], notes: 4 });
});

it('keeps the order of applications when their Pods are replaced', () => {
  const apps = ['web', 'db'].map(
    (name, created_ns) => ({ kind: 'StatefulSet', namespace: 'x', name, created_ns, gone_ns: null }) as AppRecord,
  );
  const pods = ['db', 'web'].map(
    (name, at) =>
      ({ namespace: 'x', name: `${name}-0`, owner: `StatefulSet/${name}`, created_ns: 5 + at }) as PodRecord,
  );
  expect(applicationsByAge(pods, apps)).toEqual(['x/web', 'x/db']);
});

it('shortens a long name to a word that no other application has', () => {
  expect([...ownWordsOf(['x/payment-gateway', 'x/payment-worker-v2']).values()]).toEqual([['gateway'], ['worker']]);
});

it('tells 7 applications apart without colour, and 56 with it', () => {
  const paints = Array.from({ length: 56 }, (_, slot) => paintAt(slot));
  expect(new Set(paints).size).toBe(56);
  expect(new Set(paints.slice(0, 7).map((paint) => paint.split(';')[1])).size).toBe(7);
});

it('is loud about a replica that has crashed, but not about one that only waits for another', () => {
  const boxWith = (fields: object) =>
    roleBox(
      'etcd',
      machinesOf(HOSTS, [etcd('a', { leader: true }), etcd('b', fields)], [], new Map()),
      true,
      new Subjects([]),
    );
  expect(boxWith({ state: 'crashed' })).toMatchObject({
    state: 'crashed on b',
    tone: 'wait',
    chips: [{ tone: 'leader' }, { tone: 'bad' }],
  });
  expect(boxWith({ blocked: 'why' })).toMatchObject({ state: 'b cannot serve', tone: 'green' });
});

it('names the conditions and taints of a worker once, and counts what has no line', () => {
  const node = {
    ready: 'True',
    unschedulable: true,
    taints: ['node.kubernetes.io/disk-pressure:NoSchedule', 'gpu=yes:NoSchedule'],
  } as NodeRecord;
  const notes = [...statesOf(machinesOf(HOSTS, [], [], new Map()).get('a')!, node), ...taintsOf(node)];
  expect(notes.map(({ text }) => text)).toEqual(['DiskPressure', 'cordoned', 'taint gpu=yes:NoSchedule']);
  expect(onLines(notes, 1)[0]!.brief).toBe('DiskPressure +2');
});

it('of many add-ons puts the one in trouble first', () => {
  const pods = ['Running', 'CrashLoopBackOff'].map(
    (status) => ({ name: status, status, phase: 'Running', ready: status === 'Running', owner: null }) as PodRecord,
  );
  expect(addonChips(pods, [], () => false).map(({ tone }) => tone)).toEqual(['bad', 'ok']);
  const partly = [line('kube-dns', { tone: 'wait' })];
  expect([pods.slice(0, 1), pods].map((each) => addonChips(each, partly, () => false)[0]!.text)).toEqual([
    'kube-dns',
    'CrashLoopBackOff',
  ]);
  expect(addonChips(pods.slice(0, 1), [], () => true)[0]!.tone).toBe('bad');
});

it('beside a task, gives a Pod its whole name and its details, and marks it if it is new', () => {
  const pod = {
    uid: 'a',
    name: 'web-766486c5b6-z62ct',
    owner: 'ReplicaSet/web-766486c5b6',
    node: 'a',
    created_ns: 9,
  } as PodRecord;
  const task = { withCpu: false, changedNs: 5, lines: { 'pod:a': ['nginx:1.27'] } };
  expect(taskBox(pod, task)).toMatchObject({ title: pod.name, added: true, lines: [{ text: 'nginx:1.27' }] });
  expect(taskBox({ ...pod, node: null, created_ns: 1 }, task)).toMatchObject({
    added: false,
    state: 'Pending · nginx:1.27',
  });
});

it('gives applications with similar names different initials', () => {
  expect([...initialsOf(['x/cart', 'x/cache', 'x/web', 'x/web-2']).values()]).toEqual(['c', 'ce', 'w', 'w2']);
});

it('keeps the order of Services when the Pods that call are gone', () => {
  const ordered = inSteadyOrder([service('api'), service('web')], new Map([['x/web', ['x/api']]]));
  expect(chainOf(ordered, false).map(({ service, isCalled }) => [service, isCalled])).toEqual([
    ['x/web', false],
    ['x/api', true],
  ]);
});

it('names a Service in trouble that has no place of its own', () => {
  const links = chainOf([service('a'), service('b'), service('c', [], 'down')], false);
  expect(atMost(links, 2).map(({ box }) => [box.title, box.tone])).toEqual([
    ['a', 'ok'],
    ['c +1', 'bad'],
  ]);
});

it('keeps the chain when a second Service is added for the same Pods', () => {
  const all = [service('web', ['x/api']), service('api'), service('web-2', ['x/api'])];
  const ordered = inSteadyOrder(
    all.map((each, at) => ({ ...each, created_ns: at })),
    new Map(),
  );
  expect(chainOf(ordered, true).map(({ isCalled }) => isCalled)).toEqual([true, true, false]);
});
