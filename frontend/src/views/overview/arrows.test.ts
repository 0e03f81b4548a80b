import { expect, it } from 'vitest';
import { story } from '../../model/stories.fixture';
import type { HopRecord } from '../../wire';
import { exchangesOf, hopsOfStep } from './arrows';

const hop = (source: string, target: string, label: string, event: number, count = 1) =>
  ({ source, target, label, event, count, protocol: 'api', failed: false, last_ns: event }) as HopRecord;

it('makes one numbered arrow of the messages to all workers', () => {
  const hops = [
    hop('kube-apiserver', 'worker-1/kubelet', 'watch: Pod', 9, 2),
    hop('kubectl', 'kube-apiserver', 'create Pod', 1),
    hop('kube-apiserver', 'worker-2/kubelet', 'watch: Pod', 11),
  ];
  expect(exchangesOf(hops).map(({ arrow, ends }) => [arrow.number, arrow.label, ends.length])).toEqual([
    [1, 'create Pod', 1],
    [2, 'watch: Pod\u00a0×3', 2],
  ]);
});

it('numbers what etcd stores after the request, and not before there is one', () => {
  const stored = [hop('kube-apiserver', 'etcd', 'store', 1), hop('etcd', 'kube-apiserver', '', 2)].map((each) => ({
    ...each,
    protocol: 'etcd' as const,
  }));
  const all = [
    ...stored,
    hop('kube-apiserver', 'kube-scheduler', 'watch: Pod', 5),
    hop('kube-scheduler', 'kube-apiserver', 'bind Pod', 7),
  ];
  expect(exchangesOf(all).map(({ arrow }) => arrow.label)).toEqual(['watch: Pod', 'bind Pod', 'store', '']);
  expect([exchangesOf(stored, all).length, exchangesOf(stored).length]).toEqual([0, 2]);
});

it('keeps the order of a replaced Pod free of the endpoints that change meanwhile', () => {
  const [api, manager] = ['kube-apiserver', 'kube-controller-manager'];
  const hops = [
    hop(manager, api, 'delete Pod', 1),
    hop(manager, api, 'create Pod', 2),
    hop(api, 'worker-1/kube-proxy', 'watch: EndpointSlice', 3),
    hop('kube-scheduler', api, 'bind Pod', 4),
    hop(api, 'worker-2/kubelet', 'watch: Pod', 5),
    hop(manager, api, 'change ReplicaSet', 6),
  ];
  expect(exchangesOf(hops).map(({ arrow, ends }) => [arrow.label, ends.length])).toEqual([
    ['delete Pod, create Pod', 1],
    ['bind Pod', 1],
    ['watch: Pod', 1],
  ]);
});

it('keeps the label of the message whose number an arrow has', () => {
  const labels = ['change Node', 'change Endpoints', 'change EndpointSlice'];
  const [only] = exchangesOf(labels.map((label, at) => hop('kube-controller-manager', 'kube-apiserver', label, at)));
  expect(only!.labels).toEqual(['change Node', 'change EndpointSlice']);
});

it('crosses out only the messages that were lost', () => {
  const watch = (worker: string, event: number, failed: boolean) => ({
    ...hop('kube-apiserver', `${worker}/kube-proxy`, 'watch', event),
    failed,
  });
  const [mixed] = exchangesOf([watch('worker-1', 1, false), watch('worker-2', 2, true)]);
  expect([mixed!.arrow.refused, mixed!.ends[0]![1], mixed!.lost[0]![1]]).toEqual([
    false,
    'worker-1/kube-proxy',
    'worker-2/kube-proxy',
  ]);
  const [alone] = exchangesOf([watch('worker-2', 2, true)]);
  expect([alone!.arrow.refused, alone!.ends.length, alone!.lost]).toEqual([true, 1, []]);
});

it('gives a step only the messages that its actors have sent since the step before', () => {
  const whole = story(7, [10, 20, 30]);
  const hops = [
    hop('kubectl', 'kube-apiserver', 'create Pod', 11),
    hop('kube-apiserver', 'kube-scheduler', 'watch: Pod', 12),
    hop('kube-scheduler', 'kube-apiserver', 'bind Pod', 25, 3),
    hop('kube-apiserver', 'worker-1/kubelet', 'watch: Pod', 26),
  ].map((each) => ({ ...each, flow: 7 }));
  const shown = { whole, index: 2, step: whole.steps[2]!, isEnding: false, explains: [] };
  const found = hopsOfStep([...hops, { ...hops[2]!, flow: 8 }], shown, ['kube-scheduler']);
  expect(found.map(({ label, count }) => [label, count])).toEqual([['bind Pod', 1]]);
});

it('labels a refused arrow with the refusal, although other requests have succeeded', () => {
  const answers = [
    { ...hop('kube-apiserver', 'kubectl', '429 Too Many Requests', 21), failed: true, flow: 7 },
    { ...hop('kube-apiserver', 'kubectl', '201 Created', 22), flow: 7 },
  ];
  const whole = story(7, [10, 20]);
  const drawn = (tone: 'wait' | 'plain') => {
    const shown = { whole, index: 1, step: { ...whole.steps[1]!, tone }, isEnding: false, explains: [] };
    return exchangesOf(hopsOfStep(answers, shown, ['kubectl'])).map(({ arrow }) => [arrow.label, arrow.refused]);
  };
  expect(drawn('wait')).toEqual([['429 Too Many Requests', true]]);
  expect(drawn('plain')).toEqual([['201 Created', false]]);
});

it('draws only the messages of the controller whose name is in the box', () => {
  const hops = [
    { ...hop('kube-controller-manager', 'kube-apiserver', 'create ReplicaSet', 21), controller: 'Deployment' },
    { ...hop('kube-controller-manager', 'kube-apiserver', 'create Pod', 22), controller: 'ReplicaSet' },
  ].map((each) => ({ ...each, flow: 7 }));
  const whole = story(7, [10, 20]);
  const shown = { whole, index: 1, step: whole.steps[1]!, isEnding: false, explains: [] };
  const labels = (controller?: string) =>
    hopsOfStep(hops, shown, ['kube-controller-manager'], controller).map(({ label }) => label);
  expect([labels('Deployment'), labels('ReplicaSet')]).toEqual([['create ReplicaSet'], ['create Pod']]);
  expect(labels()).toHaveLength(2);
});
