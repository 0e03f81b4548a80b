import { expect, it } from 'vitest';
import { freshPod, samplePod } from './sixteenMessagesState.svelte';

it('chooses an unused Pod name', () => {
  expect(freshPod(new Set())).toBe('nginx');
  expect(freshPod(new Set(['nginx', 'nginx-2', 'web']))).toBe('nginx-3');
});

it('does not choose a node that is down', () => {
  expect(samplePod('nginx')).not.toContain('affinity');
  expect(samplePod('nginx', ['worker-1', 'worker-2'])).toContain('operator: NotIn, values: [worker-1, worker-2]');
});
