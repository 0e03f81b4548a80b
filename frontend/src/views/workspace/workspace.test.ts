import { expect, it } from 'vitest';
import { border, box } from '../../pictures/figure/make';
import type { Border, Graph } from '../../wire';
import { blocksOf, isCommand, spansOf } from '../exercises/markup';
import { withDetails } from './details';

const graph: Graph = {
  form: 'graph',
  columns: [[], [border('web', 'web', [box('pod:old', 'old'), box('pod:new', 'new')])]],
  arrows: [],
};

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
