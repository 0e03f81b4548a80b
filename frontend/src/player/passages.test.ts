import { expect, it } from 'vitest';
import type { Version } from '../model/timeline';
import type { SceneRecord } from '../wire';
import { passagesOf } from './passages';

const at = (t: number, step: number | null, more: Partial<SceneRecord> = {}): Version => ({
  t,
  record: {
    type: 'scene',
    scene: 'first',
    state: 'playing',
    step: step ?? 0,
    say: step === null ? null : { en: '', ko: '' },
    ...more,
  } as SceneRecord,
});
const spans = (...versions: Version[]) =>
  passagesOf(versions).map(({ record, fromNs, toNs }) => [record.step, fromNs, toNs]);

it('has one passage for each caption, with the last record that showed it', () => {
  expect(spans(at(1, null), at(2, 0), at(3, 0), at(5, 1), at(5, 2))).toEqual([
    [0, 2, 5],
    [1, 5, 5],
    [2, 5, Infinity],
  ]);
  expect(passagesOf([at(2, 0), at(3, 0, { waits: true })])[0]!.record.waits).toBe(true);
});

it('ends a passage when its scene ends, is stopped, or another one starts', () => {
  expect(spans(at(2, 0), at(4, 1, { state: 'done' }), at(6, 0))).toEqual([
    [0, 2, 4],
    [0, 6, Infinity],
  ]);
  expect(spans(at(2, 0), { t: 5, record: null })).toEqual([[0, 2, 5]]);
  expect(spans(at(2, 0), at(6, 0, { scene: 'second' }))).toEqual([
    [0, 2, 6],
    [0, 6, Infinity],
  ]);
});
