import { expect, it } from 'vitest';
import type { Border, HostRecord, NodeRecord, PodRecord } from '../../wire';
import { blocksOf, isCommand, spansOf } from '../exercises/markup';
import { withDetails } from './details';
import { nodesGraph } from './nodes';

const node = (name: string) =>
  ({
    name,
    host: name,
    ready: 'True',
    unschedulable: false,
    taints: [],
    cpu_milli: 4000,
    cpu_requested_milli: 0,
  }) as unknown as NodeRecord;
const pod = (name: string, on: string | null, created_ns = 0, namespace = 'default') =>
  ({
    uid: name,
    name,
    namespace,
    node: on,
    created_ns,
    owner: null,
    phase: 'Running',
    status: 'Running',
    ready: true,
    actual: 'running',
    restarts: 0,
  }) as PodRecord;
const hosts = [
  { name: 'cp-1', role: 'control-plane', up: true },
  { name: 'worker-1', role: 'worker', up: true },
] as HostRecord[];
const pods = [
  pod('old', 'worker-1'),
  pod('new', 'worker-1', 9),
  pod('waits', null),
  pod('dns', 'cp-1', 0, 'kube-system'),
];
const graph = nodesGraph(
  { nodes: [node('cp-1'), node('worker-1')], hosts, pods, changedNs: 5, before: [pods[0]!, pod('gone', 'worker-1')] },
  false,
);

it("draws the users' Pods on their nodes, with what the last change did", () => {
  const drawn = (graph.columns.flat() as Border[]).map(({ id, items }) => [
    id,
    ...items.map((item) => item.type === 'box' && `${item.id}${item.added ? '+' : ''}${item.removed ? '-' : ''}`),
  ]);
  expect(drawn).toEqual([
    ['no node', 'pod:waits'],
    ['host:worker-1', 'pod:gone-', 'pod:old', 'pod:new+'],
  ]);
});

it('adds lines, and arrows only from what is drawn', () => {
  const related = [
    {
      address: 'object:a',
      kind: 'ConfigMap',
      name: 'a',
      namespace: 'default',
      lines: [],
      users: ['pod:old', 'pod:dns'],
      is_missing: false,
    },
  ];
  const detailed = withDetails(graph, new Map(), {
    type: 'details',
    id: 'details',
    lines: { 'pod:old': ['app=shop'] },
    related,
    namespaces: [],
  });
  expect(JSON.stringify(detailed.columns[1])).toContain('app=shop');
  expect(detailed.arrows.map(({ source, target }) => [source, target])).toEqual([['pod:old', 'object:a']]);
});

it('draws each namespace around what is in it, also an empty one', () => {
  const related = [
    { address: 'missing:test/a', kind: 'Role', name: 'a', namespace: 'test', lines: [], users: [], is_missing: true },
  ];
  const names = new Map([
    ['pod:old', { name: 'old', namespace: 'default' }],
    ['pod:new', { name: 'new', namespace: 'test' }],
  ]);
  const { columns } = withDetails(graph, names, {
    type: 'details',
    id: 'details',
    lines: {},
    related,
    namespaces: ['default', 'empty', 'test'],
  });
  expect((columns.flat() as Border[]).map(({ items }) => items.map(({ id }) => id))).toEqual([
    ['pod:old'],
    [],
    ['missing:test/a', 'pod:new'],
  ]);
});

it('reads terms, listings and lists', () => {
  expect(spansOf('[[pod|Pods]] `[[a]]` **Undo**').filter(({ text }) => text.trim())).toEqual([
    { text: 'Pods', isCode: false, term: 'pod' },
    { text: '[[a]]', isCode: true },
    { text: 'Undo', isCode: false, isBold: true },
  ]);
  expect(blocksOf('One\n\n```\n  a:\n\n- b\n```\n\n- c\n  d\n- e')).toEqual([
    { kind: 'paragraph', text: 'One' },
    { kind: 'listing', text: '  a:\n\n- b' },
    { kind: 'list', items: ['c\n  d', 'e'] },
  ]);
  expect(blocksOf('Look:\n- a\n- b')).toEqual([
    { kind: 'paragraph', text: 'Look:' },
    { kind: 'list', items: ['a', 'b'] },
  ]);
  expect(['kubectl get pods', 'ls', 'kubectl', 'shop'].map(isCommand)).toEqual([true, true, false, false]);
});
