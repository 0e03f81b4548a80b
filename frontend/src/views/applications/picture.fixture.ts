/** Records for the tests of the Applications. */
import type { AppRecord, PodRecord, TrafficRecord } from '../../wire';
import { namedOnly } from './applications';
import { OWN, pictureOf, type Tables, type Wanted } from './picture';

export const app = (
  role: AppRecord['role'],
  kind: string,
  name: string,
  fields: Partial<AppRecord> = {},
): AppRecord => ({
  ...namedOnly(role, 'default', kind, name, `object:object/${kind.toLowerCase()}s/default/${name}`),
  ...fields,
});

export const pod = (name: string, owner: string | null = null): PodRecord => ({
  type: 'pod',
  id: `pod/${name}`,
  uid: name,
  namespace: 'default',
  name,
  node: 'worker-1',
  phase: 'Running',
  status: 'Running',
  ready: true,
  actual: 'running',
  running: 1,
  cpu_milli: 0,
  memory_bytes: 0,
  revision: '',
  tag: '',
  lost: false,
  terminating: false,
  ip: null,
  owner,
  containers: [],
  restarts: 0,
  created_ns: 1,
  flow: 0,
  message: '',
  scheduler: '',
  decision: null,
});

export const way = (client: string, fields: Partial<TrafficRecord> = {}): TrafficRecord => ({
  type: 'traffic',
  id: client,
  protocol: 'traffic',
  client,
  balancer: '',
  node: '',
  service: 'default/db',
  server: 'pod:db-1-0',
  asked: '',
  result: '200 OK',
  ended: 'ok',
  count: 1,
  first_ns: 5,
  last_ns: 5,
  ...fields,
});

export const deployment = (name: string, count: number) => ({
  records: [
    app('owner', 'Deployment', name, { desired: count, actual: count }),
    app('owner', 'ReplicaSet', `${name}-1`, { owner: `Deployment/${name}`, desired: count, actual: count }),
  ],
  pods: Array.from({ length: count }, (_, index) => pod(`${name}-1-${index}`, `ReplicaSet/${name}-1`)),
});

export const draw = (
  records: AppRecord[],
  pods: PodRecord[],
  traffic: TrafficRecord[] = [],
  wanted: Partial<Wanted> = {},
  more: Partial<Tables> = {},
) =>
  pictureOf(
    { records: new Map(records.map((each) => [each.id, each])), pods, traffic, ...more },
    { marks: [], sinceNs: 0, namespace: OWN, opened: '', cardsInRow: 5, ...wanted },
  );
