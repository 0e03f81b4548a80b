import { expect, it } from 'vitest';
import type { AvailabilityRecord, DowntimeRecord } from '../../wire';
import { downtimeAt, lanesOf, outagesOfStep, summaryOf } from './lanes';

const service = (key: string, ...needs: string[]) =>
  ({ service: key, needs, because: '', created_ns: 0, state: 'up' }) as unknown as AvailabilityRecord;
const downtime = (key: string, from_ns: number, until_ns: number | null, fields = {}) =>
  ({ service: key, from_ns, until_ns, because: '', is_starting: false, ...fields }) as DowntimeRecord;
const services = [
  service('shop/cart'),
  service('kube-system/kube-dns'),
  service('shop/api', 'shop/cart'),
  service('shop/web', 'shop/api'),
];
const lanes = (downtimes: DowntimeRecord[], room = 4) =>
  lanesOf({ services, downtimes, endNs: 100 }, { fromNs: 10, toNs: 120 }, room);
const names = (...given: Parameters<typeof lanes>) => lanes(...given).map(({ service }) => service.split('/')[1]);

it('has a lane for each Service of the users, callers first', () => {
  expect(names([])).toEqual(['web', 'api', 'cart']);
});

it('sums all lanes up in one, which shows the worst state at each time', () => {
  const { downtimes } = summaryOf(
    lanes([
      downtime('shop/web', 15, null, { state: 'partly' }),
      downtime('shop/cart', 20, 30, { state: 'down' }),
      downtime('shop/api', 25, 40, { state: 'failing' }),
    ]),
  )!;
  expect(downtimes.map(({ state, from_ns, until_ns }) => `${state} ${from_ns} ${until_ns}`)).toEqual([
    'partly 15 20',
    'down 20 40',
    'partly 40 null',
  ]);
});

it('puts those with trouble in the window first if not all fit', () => {
  expect(names([downtime('shop/api', 2, 5), downtime('shop/cart', 20, 30)], 1)).toEqual(['cart', 'web', 'api']);
});

it('shows the DNS only if another Service has failed because of it', () => {
  const because = 'kube-system/kube-dns';
  expect(names([downtime('shop/api', 11, 12, { because, is_starting: true })])).not.toContain('kube-dns');
  expect(names([downtime('shop/api', 20, 30, { because })])).toContain('kube-dns');
});

it('begins a lane when its Service is first up', () => {
  expect(lanes([downtime('shop/web', 0, 15, { is_starting: true })])[0]).toMatchObject({ fromNs: 15, downtimes: [] });
});

it('finds the outage under a click, or a short one near it', () => {
  const [lane] = lanes([downtime('shop/web', 20, 21), downtime('shop/web', 60, null)]);
  expect([23, 40, 99].map((ns) => downtimeAt(lane!, ns, 3)?.from_ns)).toEqual([20, undefined, 60]);
});

it('gives a step the lanes of its own outages, but not of earlier ones, very short ones or those of add-ons', () => {
  const inStep = (...downtimes: DowntimeRecord[]) => outagesOfStep({ services, downtimes, endNs: 100e9 }, 50e9, 3);
  expect(
    inStep(
      downtime('shop/api', 2e9, 9e9),
      downtime('shop/web', 60e9, 60.5e9),
      downtime('kube-system/kube-dns', 60e9, null),
    ),
  ).toBeNull();
  expect(inStep(downtime('shop/cart', 40e9, null))).toMatchObject({
    lanes: [{ name: 'cart' }],
    window: { fromNs: 34e9, toNs: 100e9 },
  });
});

it('leaves out the moment in which the nodes follow a change, unless a request has failed in it', () => {
  const shown = (failed: number) => lanes([downtime('shop/web', 20, 21, { state: 'partly', failed })])[0]!.downtimes;
  expect([shown(0).length, shown(1).length]).toEqual([0, 1]);
});
