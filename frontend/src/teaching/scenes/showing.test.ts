import { expect, it } from 'vitest';
import { choiceOf } from '../../pictures/figure/addresses';
import type { PodRecord } from '../../wire';
import { placeOf } from './showing';

const show = (view: string, open = '', ...marks: string[]) => ({ view, open, marks, figure: null, file: [], since_ns: 0 });
const pod = { uid: 'u1', flow: 12, decision: 'decision/3' } as PodRecord;
const place = (view: string, open = '', ...marks: string[]) => placeOf(show(view, open, ...marks), (uid) => (uid === 'u1' ? pod : undefined));

it('opens the component that a step is about on the stage, and otherwise closes the open one', () => {
  expect(place('', '', 'host:worker-1')).toEqual({ view: 'stage', choice: null, open: null });
  expect(place('', 'component:cp-1/etcd')).toEqual({ view: 'stage', choice: null, open: { kind: 'component', id: 'cp-1/etcd' } });
});

it('selects the first mark in a view that shows a single item', () => {
  expect(place('objects/history', '', 'object:object/configmaps/default/a')).toEqual({ view: 'objects', part: 'history', choice: { kind: 'object', id: 'object/configmaps/default/a' }, open: null });
  expect(place('scheduling', '', 'pod:u1').choice).toEqual({ kind: 'decision', id: 'decision/3' });
  expect(place('sequence', '', 'pod:u1').choice).toEqual({ kind: 'flow', id: 12 });
  expect(place('raft', '', 'component:cp-1/etcd').choice).toBeNull();
  expect(choiceOf('nonsense')).toBeNull();
});
