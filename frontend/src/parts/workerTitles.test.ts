import { expect, it } from 'vitest';
import type { HostRecord } from '../wire';
import { titlerOf } from './workerTitles';

it('shortens the name of a worker only as far as its card demands', () => {
  const names = [100, 101].map((number) => `ip-10-0-${number}-217.eu-central-1.compute.internal`);
  const titleOf = titlerOf(names.map((name) => ({ name }) as HostRecord));
  expect([60, 20, 12].map((most) => titleOf(names[1]!, most))).toEqual([names[1], 'ip-10-0-101-217', '101']);
  expect(titleOf('a-control-plane-host', 12)).toBe('a-control-plane-host');
});

it('keeps the word before a number if there is room', () => {
  const hosts = [1, 2].map((number) => ({ name: `gke-production-pool-${number}-west` }) as HostRecord);
  expect([8, 3].map((most) => titlerOf(hosts)(hosts[1]!.name, most))).toEqual(['pool-2', '2']);
});

it('keeps the workers of several pools apart in few letters', () => {
  const names = ['gke-prod-default-pool-a1', 'gke-prod-default-pool-a2', 'gke-prod-highmem-pool-a1', 'worker-4'];
  const titleOf = titlerOf(names.map((name) => ({ name }) as HostRecord));
  expect(names.map((name) => titleOf(name, 10))).toEqual(['default…a1', '…pool-a2', 'highmem…a1', 'worker-4']);
});
