import { describe, expect, it } from 'vitest';
import { story } from '../../model/stories.fixture';
import type { OutlineEntry, SequenceReply, StoryRecord } from '../../wire';
import { mermaidOf } from './mermaid';
import { Sequence } from './model';
import { lanesOf, rowsOf } from './outline';
import { entriesOf } from './outlineEntries';
import { outlineDiagram } from './outlineExport';
import { reply } from './sequence.fixture';

const S = 1e9;
const [API, MANAGER] = ['kube-apiserver', 'kube-controller-manager'];

function entry(ns: number, source: string, target: string, label: string, more: Partial<OutlineEntry> = {}) {
  const protocol = source === target ? null : 'api';
  return {
    event: ns,
    shown_ns: ns,
    source,
    target,
    protocol,
    label,
    failed: false,
    is_answer: false,
    ...more,
  } as const;
}

/** The rows of each step as text. */
function drawn(entries: OutlineEntry[], told?: StoryRecord): Record<number, string[]> {
  const steps = [...rowsOf(entries, lanesOf(entries), told)];
  return Object.fromEntries(
    steps.map(([step, rows]) => [step, rows.map(({ label, count, hosts }) => [label, count, ...hosts].join(' '))]),
  );
}

describe('the lanes', () => {
  const ids = (entries: OutlineEntry[]) => lanesOf(entries).map(({ id }) => id);

  it('are the roles in the order of the lecture, whatever the machine or runtime', () => {
    const entries = [
      entry(1, 'worker-1/kubelet', 'worker-1/containerd', 'start'),
      entry(2, 'worker-2/kubelet', 'worker-2/crio', 'start'),
      entry(3, 'kubectl', API, 'create'),
    ];
    expect(ids(entries)).toEqual(['kubectl', API, 'kubelet', 'runtime']);
  });

  it('are the members of etcd in an election', () => {
    const vote = entry(2, 'cp-3/etcd', 'cp-1/etcd', 'vote', { protocol: 'raft' });
    expect(ids([entry(1, 'cp-2/etcd', 'cp-2/etcd', 'down'), vote])).toEqual(['cp-1/etcd', 'cp-2/etcd', 'cp-3/etcd']);
  });

  it('are there from the start of a fault', () => {
    const crash = entry(1, 'worker-1/kubelet', 'worker-1/kubelet', 'down');
    expect(ids([crash])).toEqual(ids([crash, entry(50 * S, MANAGER, API, 'change Node')]));
  });
});

describe('the rows', () => {
  it('count equal messages, and name machines unless the previous row does', () => {
    const entries = [
      entry(1, API, 'worker-2/kubelet', 'assigned'),
      entry(2, API, 'worker-1/kubelet', 'assigned'),
      entry(3, 'worker-1/kubelet', API, 'status'),
      entry(4, 'worker-2/kubelet', API, 'status'),
      entry(5, API, 'worker-3/kubelet', 'assigned', { failed: true }),
    ];
    expect(drawn(entries)).toEqual({ 0: ['assigned 2 worker-1 worker-2', 'status 2', 'assigned 1 worker-3'] });
  });

  it('keep an answer with its request, and a burst in its first step', () => {
    const entries = [
      entry(1, 'kubectl', API, 'scale'),
      entry(2, MANAGER, API, 'create'),
      entry(5001, API, 'kubectl', '200', { is_answer: true }),
      entry(5002, MANAGER, API, 'create'),
      entry(S, MANAGER, API, 'create'),
    ];
    expect(drawn(entries, story(1, [0, 5000]))).toEqual({ 0: ['scale 1', 'create 2', '200 1'], 1: ['create 1'] });
  });

  it.each([
    ['leads to the next step', 1, 2, 'plain', 1],
    ['does not lead to a step long after it', 1, 300, 'plain', 0],
    ['does not lead to a wait', 1, 2, 'wait', 0],
    ['leads to bad news at the end of a wait', 49, 50, 'bad', 1],
  ] as const)('a message between two steps %s', (_, sentS, nextS, tone, step) => {
    const told = story(1, [0, nextS * S]);
    told.steps[1]!.tone = tone;
    expect(drawn([entry(sentS * S, MANAGER, API, 'change')], told)).toEqual({ [step]: ['change 1'] });
  });

  it('after the last step wait for the next one only while the story is running', () => {
    const entries = [entry(S, MANAGER, API, 'change')];
    expect(drawn(entries, story(1, [0], { state: 'running' }))).toEqual({ 1: ['change 1'] });
    expect(drawn(entries, story(1, [0]))).toEqual({ 0: ['change 1'] });
  });
});

describe('the entries', () => {
  const request = entry(1000e6, 'kubectl', API, 'create Pod', { event: 10 });
  const entries = (fields: Partial<SequenceReply>) =>
    entriesOf([new Sequence(9).with({ ...reply, ...fields })], String);

  it('of a single Pod are the messages of the lecture, with the old watch just before its event', () => {
    const found = entries({ outline: [request] });
    expect(found.map(({ label }) => label).join('')).toBe('12345678');
    expect(found[5]).toMatchObject({ source: 'kube-scheduler', target: API, shown_ns: found[6]!.shown_ns });
  });

  it('are the outline if kubectl asks for more, or a message is lost', () => {
    expect(entries({ outline: [request, entry(1001e6, 'kubectl', API, 'create Service')] })).toHaveLength(2);
    const lost = { message: 1010, t_ns: 0, state: 'dropped', where: 'link', reason: '', arrives_ns: null } as const;
    expect(entries({ outline: [request], outcomes: [lost] })).toEqual([{ ...request, failed: true }]);
  });

  it('are empty in a recording of an earlier release', () => expect(entries({ outline: undefined })).toEqual([]));
});

it('the export has the steps, and marks lost messages', () => {
  const entries = [entry(1, 'kubectl', API, 'create'), entry(2, API, 'worker-1/kubelet', 'watch', { failed: true })];
  const lanes = lanesOf(entries);
  const bands = [{ title: 'Stored', rows: rowsOf(entries, lanes, undefined).get(0)! }];
  const diagram = outlineDiagram(lanes, bands, ({ label }) => String(label));
  const text = mermaidOf(new Sequence(0), diagram, 3, { title: 'Pod', name: String, gap: String, fold: String });
  expect(text).toContain('    Note over p1,p3: 1. Stored\n    p1->>p2: create\n    p2-xp3: watch\n');
});
