import { expect, it, vi } from 'vitest';
import type { PresenterView } from '../../wire';
import { takeSecret } from '../../state/access.svelte';
import { ViewSender } from './following';

const view = (t_ns: number | null): PresenterView => ({ type: 'presenter', branch: 'main', route: '/raft', t_ns, step: '', story: '', story_step: 0 });

it('sends a changed view at once, then only the latest at intervals', async () => {
  vi.useFakeTimers();
  const sent: (number | null)[] = [];
  const sender = new ViewSender(async (shown) => sent.push(shown.t_ns));
  for (const t of [null, 1, 2, 3]) sender.show(view(t));
  expect(sent).toEqual([null]);
  await vi.advanceTimersByTimeAsync(1000);
  expect(sent).toEqual([null, 3]);
  sender.show(view(3));
  await vi.advanceTimersByTimeAsync(1000);
  expect(sent).toEqual([null, 3]);
  vi.useRealTimers();
});

it('takes the secret out of the address, and leaves other addresses alone', () => {
  const replaceState = vi.fn();
  vi.stubGlobal('history', { replaceState });
  vi.stubGlobal('location', { hash: '#present=a-b_c', pathname: '/', search: '?lang=ko' });
  expect(takeSecret()).toBe('a-b_c');
  expect(replaceState).toHaveBeenCalledWith(null, '', '/?lang=ko');
  vi.stubGlobal('location', { hash: '#/raft', pathname: '/', search: '' });
  expect(takeSecret()).toBeNull();
  vi.unstubAllGlobals();
});
