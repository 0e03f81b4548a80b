import { afterEach, expect, it, vi } from 'vitest';
import { Reporter } from './reporter.svelte';

afterEach(() => vi.unstubAllGlobals());

/** `statuses`: the server's answer for each exercise; 0: none. */
function setUp(versions: Record<string, string>, statuses: Record<string, number> = {}) {
  const log: string[] = [];
  vi.stubGlobal('fetch', async (_: string, { body }: { body: string }) => {
    const { report, takes } = JSON.parse(body) as { report: { attempt: string }; takes: boolean };
    log.push(`${takes ? 'takes' : 'reports'} ${report.attempt}`);
    if (statuses[report.attempt] === 0) throw new TypeError('no network');
    return Response.json({ error: { message: 'too large' } }, { status: statuses[report.attempt] ?? 200 });
  });
  const reporter = new Reporter(async (path, { body }) => {
    if (body) log.push(`drops ${(JSON.parse(body) as { exercise: string }).exercise}`);
    return Response.json(path === '/api/own/attempts' ? versions : { attempt: path.split('=')[1] });
  }, () => true);
  return { reporter, log, open: async () => (log.push('opens'), Response.json({})) };
}

it('reports only what has changed', async () => {
  const versions = { a: '1', b: '1' };
  const { reporter, log } = setUp(versions);
  await reporter.send();
  versions.b = '2';
  await reporter.send();
  expect(log).toEqual(['reports a', 'reports b', 'reports b']);
});

it('claims an attempt until the server has answered', async () => {
  const [versions, statuses] = [{} as Record<string, string>, { a: 0 }];
  const { reporter, log, open } = setUp(versions, statuses);
  await reporter.takeOver('a', () => ((versions['a'] = '1'), open()));
  expect(reporter.problem).toBe('lost');
  statuses.a = 200;
  await reporter.send();
  versions['a'] = '2';
  await reporter.send();
  expect([log, reporter.problem]).toEqual([['opens', 'takes a', 'takes a', 'reports a'], null]);
});

it('gives up an attempt that continues elsewhere', async () => {
  const { reporter, log } = setUp({ a: '1' }, { a: 409 });
  reporter.onElsewhere = (exercise) => log.push(`tells ${exercise}`);
  await reporter.send();
  expect(log).toEqual(['reports a', 'tells a', 'drops a']);
});

it('neither hands in nor moves what the server has refused, but moves the others', async () => {
  const { reporter, log, open } = setUp({ a: '1', b: '1' }, { a: 413 });
  await expect(reporter.send()).rejects.toThrow();
  await expect(reporter.handOver('a', open)).rejects.toThrow();
  expect([log.includes('opens'), reporter.problem]).toEqual([false, { message: 'too large' }]);
  await reporter.handOver('b', open);
  expect(log.slice(-3)).toEqual(['reports b', 'opens', 'drops b']);
});
