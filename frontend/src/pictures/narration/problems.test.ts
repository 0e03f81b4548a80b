import { expect, it } from 'vitest';
import { DEFINITIONS } from '../../actions/faults/faults.fixture';
import { definitions } from '../../state/definitions.svelte';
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

it('lists a fault and its diagnosis once', () => {
  definitions.set(DEFINITIONS);
  const fault = { type: 'fault', id: 'fault/fill-disk/a', fault: 'fill-disk', subject: 'a' };
  const found = {
    type: 'problem',
    id: `problem/${fault.id}`,
    about: 'workload',
    title: '',
    text: '',
    address: 'pod:1',
  };
  expect([addresses(fault), addresses(fault, found)]).toEqual([[''], ['pod:1']]);
});
