import { expect, it } from 'vitest';
import type { PodRecord, SceneRecord } from '../../wire';
import { passagesOf } from './passages';
import { choiceOf } from '../../figure/addresses';
import { placeOf } from './showing';

const at = (t: number, say: string | null, more: Partial<SceneRecord> = {}) => ({
  t,
  record: { scene: 'first', state: 'playing', step: t, steps: 9, say: say === null ? null : { en: say, ko: say }, ...more } as SceneRecord,
});
const captions = (...versions: Parameters<typeof passagesOf>[0][number][]) => passagesOf(versions).map(({ record, fromNs, toNs }) => [record.say?.en, fromNs, toNs]);

it('has one passage for each caption, with the last record that showed it', () => {
  expect(captions(at(1, null), at(2, 'one'), at(3, 'one'), at(5, 'two'), at(5, 'three'))).toEqual([['one', 2, 5], ['two', 5, 5], ['three', 5, Infinity]]);
  expect(passagesOf([at(2, 'one'), at(3, 'one', { waits: true })])[0]!.record.waits).toBe(true);
});

it('starts over when a scene is played again, another scene starts, or the scene was stopped', () => {
  const before = [at(2, 'one'), at(4, 'two', { state: 'done' })];
  expect(captions(...before, at(6, 'one', { step: 1 }))).toEqual([['one', 6, Infinity]]);
  expect(captions(...before, at(6, 'other', { scene: 'second' }))).toEqual([['other', 6, Infinity]]);
  expect(captions(...before, { t: 5, record: null }, at(6, 'two'))).toEqual([['two', 6, Infinity]]);
});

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
