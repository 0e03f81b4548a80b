import { expect, test } from 'vitest';
import { withoutWorker } from './workers';

test('the mirror of a static Pod does not wait for the kubelet', () => {
  const [etcd, fresh, running] = [{ uid: 'a', owner: 'Node/cp-1' }, { uid: 'b', owner: null }, { uid: 'c', owner: 'ReplicaSet/web' }];
  expect(withoutWorker([etcd, fresh, running], [{ uid: 'c' }])).toEqual({ mirrors: [etcd], waiting: [fresh] });
});
