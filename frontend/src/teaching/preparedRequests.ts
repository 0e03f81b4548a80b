/** Answers the requests about a prepared step: from its recording if possible, else by a live copy. */
import { posting, scopeOf, type Sent } from '../backends/backend';
import { backend } from '../backends/current';
import { store } from '../state/store.svelte';
import { t } from '../text/index.svelte';
import type { ControlRequest } from '../wire';
import { lessonSource } from './lessonSource.svelte';
import { teaching } from '../actions/teaching.svelte';

const NEW_BRANCHES = ['/api/fork', '/api/access/branch'];

const reply = (status: number, body: unknown) => new Response(JSON.stringify(body ?? null), { status });
const refusal = (error: unknown) => reply(404, { error: { message: (error as Error).message } });

/** `address`: without a branch. */
export function askPrepared(address: string, request: Sent): Promise<Response> {
  lessonSource.requests += 1;
  return answer(address, request).finally(() => (lessonSource.requests -= 1));
}

async function answer(address: string, request: Sent): Promise<Response> {
  const { playback } = lessonSource;
  const [scope, body] = [scopeOf(address, request), JSON.parse(request.body ?? '{}') as object];
  const inBranch = (branch: string) =>
    backend.fetch(`${address}${address.includes('?') ? '&' : '?'}branch=${branch}`, request);
  if (playback && NEW_BRANCHES.includes(address))
    return backend.fetch(address, posting({ ...body, t_ns: Math.round(store.ns), run: playback.step.run }));
  if (['fixed', 'class', 'server'].includes(scope)) return backend.fetch(address, request);
  if (!playback) return refusal(new Error(t('teach.preparing')));
  if (scope === 'change')
    return lessonSource
      .goLive()
      .then((branch) => (branch ? inBranch(branch) : refusal(new Error(t('teach.notLive')))), refusal);
  if (address === '/api/control') {
    const { action } = body as ControlRequest;
    if (action === 'play' || action === 'pause')
      await teaching.request({
        action: 'seek',
        ms: playback.isAtEnd && action === 'play' ? 0 : Math.round(playback.ms),
        plays: action === 'play',
      });
    if (action === 'step' || action === 'skip') await teaching.request({ action: 'seek' });
    return reply(200, store.pace);
  }
  const answers = request.method === 'POST' ? undefined : await playback.answers().catch(() => undefined);
  const found = answers?.answer(address.slice('/api'.length), Math.ceil(store.playback.displayNs));
  if (found) return reply(...found);
  const branch = await lessonSource.copy().catch(() => '');
  return branch ? inBranch(branch) : refusal(new Error(t(backend.isLive ? 'teach.notRecorded' : 'saved.missing')));
}
