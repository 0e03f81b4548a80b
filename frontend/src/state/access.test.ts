import { afterEach, expect, it, vi } from 'vitest';
import { WITHOUT_CLASS } from '../backends/backend';
import { access } from './access.svelte';
import { api } from './api';

afterEach(() => void vi.useRealTimers());

it('learns its role after a restart if the server stopped while the page was loading', async () => {
  vi.useFakeTimers();
  const asked = vi.spyOn(api, 'access').mockRejectedValue(new Error('no answer'));
  await expect(access.load()).rejects.toThrow('no answer');
  await vi.runOnlyPendingTimersAsync();
  asked.mockResolvedValue({ ...WITHOUT_CLASS, is_class: true, role: 'viewer' });
  await vi.runOnlyPendingTimersAsync();
  expect([access.isKnown, access.follows, vi.getTimerCount()]).toEqual([true, true, 0]);
});
