import { expect, it } from 'vitest';
import { pressures } from './pressures';

it('names the pressures of a node, except that of a full disk', () => {
  const taints = ['node.kubernetes.io/disk-pressure:NoSchedule', 'node.kubernetes.io/memory-pressure:NoSchedule', 'gpu:NoSchedule'];
  expect(pressures(taints, false)).toEqual(['MemoryPressure', 'DiskPressure']);
  expect(pressures(taints, true)).toEqual(['MemoryPressure']);
});
