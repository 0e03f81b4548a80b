import { expect, it } from 'vitest';
import { problemsAt, type Tables } from './problems';

const scheduler = (host: string, fields = {}) => ({
  type: 'component',
  id: `${host}/kube-scheduler`,
  name: 'kube-scheduler',
  state: 'running',
  ...fields,
});
const OUTAGE = { type: 'outage', id: 'outage/scheduler', kind: 'scheduler', what: 'What.', why: 'Why.' };

function addresses(...records: { type: string; id: string }[]) {
  const table = (type: string) => new Map(records.filter((each) => each.type === type).map((each) => [each.id, each]));
  return problemsAt(table as unknown as Tables).map(({ address }) => address);
}

it('leads from a stalled control plane to the component that has stopped, or else to the leader', () => {
  const running = [scheduler('cp-1'), scheduler('cp-2', { leader: true })];
  expect(addresses(OUTAGE, ...running)).toEqual(['component:cp-2/kube-scheduler']);
  expect(addresses(OUTAGE, ...running, scheduler('cp-3', { state: 'hung' }))).toEqual([
    'component:cp-3/kube-scheduler',
  ]);
});
