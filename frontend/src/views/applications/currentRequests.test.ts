import { expect, test } from 'vitest';
import { serviceAddress } from '../../pictures/services/services';
import type { AppRecord, AvailabilityRecord, PodRecord, TrafficRecord } from '../../wire';
import { namedOnly } from './applications';
import { currentRequests } from './currentRequests';

const RESULTS = { ok: '200 OK', error: '403', server: 'refused', service: 'no ready Pod', ingress: 'dropped' };

/** Requests from one client through the Service shop; the last of them ended at `ns`. */
const way = (ns: number, pod: string, ended: keyof typeof RESULTS, fields: Partial<TrafficRecord> = {}) =>
  ({
    ...{ type: 'traffic', id: `${ns}`, protocol: 'traffic', client: 'pod:visitors', balancer: '', node: '', asked: '' },
    ...{ service: 'default/shop', server: pod && `pod:${pod}`, result: RESULTS[ended], ended },
    ...{ count: 1, first_ns: ns, last_ns: ns, ...fields },
  }) satisfies TrafficRecord;

interface Given {
  state?: AvailabilityRecord['state'];
  shop?: Partial<AppRecord>;
  sinceNs?: number;
  spreadNs?: number;
}

/** The Pods a and b are endpoints, and the Pod old was deleted at 5. */
function current(traffic: TrafficRecord[], { state = 'partly', shop, sinceNs = 0, spreadNs = 0 }: Given = {}) {
  const service = namedOnly('service', 'default', 'Service', 'shop', serviceAddress('default/shop'));
  const records = [
    { ...service, endpoints: ['a', 'b'], actual: 2, ...shop },
    { ...namedOnly('pod', 'default', 'Pod', 'old', 'pod:old'), gone_ns: 5 },
  ];
  const cluster = {
    records: new Map(records.map((each) => [each.id, each])),
    pods: ['a', 'b'].map((uid) => ({ uid }) as PodRecord),
    services: new Map([['availability/default/shop', { state } as AvailabilityRecord]]),
  };
  const found = currentRequests(traffic, cluster, { sinceNs, spreadNs, countedNs: 0 });
  return found.map(({ server, ended, count }) => `${server.slice(4) || 'Service'} ${ended} ${count}`);
}

const served = [way(1, 'a', 'ok'), way(2, 'b', 'ok')];

test('a refusal at the Service replaces all answers, and the next answer replaces the refusal', () => {
  const refused = [...served, way(3, '', 'service')];
  expect(current(refused)).toEqual(['Service service 1']);
  expect(current([...refused, way(4, 'a', 'ok')])).toEqual(['a ok 2']);
});

test('each Pod has only its latest result', () => {
  expect(current([...served, way(3, 'a', 'server')])).toEqual(['b ok 1', 'a server 1']);
  expect(current([way(0, 'a', 'error'), ...served])).toEqual(['a ok 1', 'b ok 1']);
});

test('no answer is drawn while the Service is down, even before every Pod has refused a request', () => {
  expect(current([...served, way(3, 'a', 'server')], { state: 'down' })).toEqual(['a server 1']);
});

test('without DNS, earlier answers are left out, but a request to the address is still drawn', () => {
  const lookup = way(3, '', 'service', { protocol: 'dns', service: 'kube-system/kube-dns' });
  expect(current([...served, lookup, way(4, 'a', 'ok')], { state: 'failing' })).toEqual([
    'a ok 2',
    'Service service 1',
  ]);
});

test('refusals at all Pods end with the first answer once the Service is up', () => {
  const traffic = [way(1, 'a', 'server'), way(2, 'b', 'ok')];
  expect(current(traffic)).toEqual(['a server 1', 'b ok 1']);
  expect(current(traffic, { state: 'up' })).toEqual(['b ok 1']);
});

test('a policy that drops a client takes away its answers, but not those of other clients', () => {
  const other = way(1, 'b', 'ok', { client: 'pod:other', count: 7 });
  expect(current([...served, way(3, 'a', 'ingress'), other])).toEqual(['a ingress 1', 'b ok 7']);
});

test('different paths keep their own results', () => {
  const traffic = [way(1, 'a', 'ok', { asked: 'shop/' }), way(2, 'a', 'error', { asked: 'shop/cart' })];
  expect(current(traffic)).toEqual(['a ok 1', 'a error 1']);
});

test('a Pod that has left the Service loses its arrow with the next request', () => {
  const shop = { endpoints: ['b'], actual: 1 };
  expect(current([way(1, 'a', 'error')], { shop })).toEqual(['a error 1']);
  expect(current([way(1, 'a', 'error'), way(2, 'b', 'ok')], { shop })).toEqual(['b ok 1']);
  expect(current(served, { shop: { ...shop, actual: 30 } })).toEqual(['a ok 1', 'b ok 1']);
});

test('nothing leads to a deleted Pod or through a deleted Service', () => {
  expect(current([way(3, 'old', 'ok')])).toEqual([]);
  expect(current([way(3, 'old', 'server')])).toEqual([]);
  expect(current(served, { shop: { gone_ns: 3 } })).toEqual([]);
});

test('a request that old rules send to a deleted Pod fails at the Service', () => {
  expect(current([way(6, 'old', 'server')])).toEqual(['Service server 1']);
  expect(current([way(6, 'old', 'server'), way(7, 'a', 'ok')])).toEqual(['a ok 1']);
});

test('a count does not fall as its requests get older, and a silent client has no arrows', () => {
  const traffic = [way(1, 'a', 'ok', { count: 8 }), way(9, 'a', 'ok')];
  const at = (ns: number) => current(traffic, { sinceNs: ns, spreadNs: ns });
  expect([at(0), at(5), at(10)]).toEqual([['a ok 9'], ['a ok 9'], []]);
});
