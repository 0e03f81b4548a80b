import { beforeEach, expect, it } from 'vitest';
import { settings } from '../../settings/settings.svelte';
import type { ConsequenceRecord } from '../../wire';
import type { Tables } from './problems';
import { calmSentence, isOutdated } from './situation';

const only = (type: string, ...records: object[]) =>
  ((asked: string) => new Map(asked === type ? records.entries() : [])) as unknown as Tables;
const app = { namespace: 'n', gone_ns: null };
const WEB = { ...app, id: 'app/n/Deployment/web', kind: 'Deployment', name: 'web', revision: 2, desired: 3 };
const set = (revision: number, count: number) => ({
  ...app,
  owner: 'Deployment/web',
  revision,
  desired: count,
  actual: count,
});

beforeEach(() => void (settings.language = 'en'));

it('tells a rollout until the old ReplicaSet is empty', () => {
  expect(calmSentence(only('app', WEB, set(1, 3), set(2, 1)), false, 0)).toBe(
    'Rolling out web: 1 of 3 new Pods ready.',
  );
  expect(calmSentence(only('app', WEB, set(1, 0), set(2, 3)), false, 0)).not.toContain('web');
});

it.each([
  ['kubectl -n shop rollout pause deployment/api', true],
  ['curl http://web', false],
])('drops the summary of an old outage after %s: %s', (title, expected) => {
  const summary = { tone: 'ok', began_ns: 0, hosts: [] } as unknown as ConsequenceRecord;
  expect(isOutdated(summary, only('flow', { kind: 'request', started_ns: 9e9, title }), [])).toBe(expected);
});

it('tells what an autoscaler measures', () => {
  const table = only('object', { kind: 'HorizontalPodAutoscaler', summary: 'web: 70%/50%' });
  expect(calmSentence(table, false, 0)).toContain('Autoscaling web: 70%/50%');
});
