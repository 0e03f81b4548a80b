import { expect, it, vi } from 'vitest';
import { api } from '../state/api';
import { remove, scaleBy } from './actions';

const calls: unknown[] = [];
vi.mock('./branches', () => ({
  inThePresent: async (act: (run: unknown) => Promise<unknown>) => {
    calls.push('a branch, where this is the past');
    return act(api);
  },
}));

it('creates a branch, if needed, before it scales or deletes anything', async () => {
  vi.spyOn(api, 'object').mockImplementation(async () => (calls.push('read'), { object: { spec: { replicas: 3 } } }) as never);
  vi.spyOn(api, 'scale').mockImplementation(async (...to) => calls.push(to));
  vi.spyOn(api, 'remove').mockImplementation(async (...what) => calls.push(what));
  const web = { resource: 'deployments', namespace: 'default', name: 'web' };
  await scaleBy(web, 1);
  await remove(web);
  expect(calls).toEqual([
    'a branch, where this is the past', 'read', ['default', 'web', 4],
    'a branch, where this is the past', ['deployments', 'default', 'web'],
  ]);
});
