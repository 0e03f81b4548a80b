import { expect, it } from 'vitest';
import type { AppRecord, PodRecord } from '../../../wire';
import { versionsOf } from './versions';

const [FIRST, SECOND] = ['5d9f8c7b6', '7c6b5d4f9'];
const pod = (revision: string, tag: string) =>
  ({
    uid: revision,
    namespace: 'n',
    name: `web-${revision}-bcdfg`,
    owner: `ReplicaSet/web-${revision}`,
    revision,
    tag,
  }) as PodRecord;
const numbered = (...order: string[]) =>
  new Map(order.map((hash, at) => [`app/n/ReplicaSet/web-${hash}`, { revision: at + 1 } as AppRecord]));

it('marks nothing while all Pods have one version', () => {
  expect(versionsOf([pod(FIRST, '1.0')], numbered(FIRST)).size).toBe(0);
});

it('takes the younger Pod for the old version after a rollback', () => {
  const found = versionsOf([pod(FIRST, '1.0'), pod(SECOND, '1.1')], numbered(SECOND, FIRST));
  expect([...found.values()]).toEqual([
    { isOld: false, tag: '1.0' },
    { isOld: true, tag: '1.1' },
  ]);
});

it('shows no tags if they are the same, as in a restart', () => {
  const found = versionsOf([pod(FIRST, '1.0'), pod(SECOND, '1.0')], new Map());
  expect([...found.values()]).toEqual([
    { isOld: true, tag: '' },
    { isOld: false, tag: '' },
  ]);
});
