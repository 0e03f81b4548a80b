import { expect, test } from 'vitest';
import { t } from '../../text/index.svelte';
import '../../text/later';
import type { AppRecord, AvailabilityRecord, PodRecord } from '../../wire';
import { bottomOf, rightOf } from '../overview/layout/rects';
import { type ColumnPlan, mostColumns, planOf, wayOf } from './columnLayout';
import { NO_SEATS, type Seats, seatsOf } from './columnSeats';
import type { Ends } from './mapLayout';
import type { Tables, Wanted } from './picture';
import { app, deployment, draw, pod, way } from './picture.fixture';
import { wordingOf } from './wording';

/** The least room for four columns. */
const ROOM = { w: 66.7, h: 24 };
const others = ['api', 'cart', 'mail'].map((name) => deployment(name, 1));
const service = app('service', 'Service', 'web', { pods: ['ReplicaSet/web-1'], endpoints: ['web-1-0', 'web-1-1'] });
const call = way('pod:mail-1-0', { service: 'default/web', server: 'pod:web-1-0' });
const web = deployment('web', 3);
const keyOf = (name: string) => `app/default/Deployment/${name}`;

const drawn = (records: AppRecord[], pods: PodRecord[], wanted: Partial<Wanted> = {}, more: Partial<Tables> = {}) =>
  draw(
    [...others.flatMap((each) => each.records), service, ...records],
    [...others.flatMap((each) => each.pods), ...pods],
    [call],
    { mostColumns: mostColumns(ROOM), ...wanted },
    more,
  );

function laidOut(records: AppRecord[], pods: PodRecord[], before: Seats = NO_SEATS, more: Partial<Tables> = {}) {
  const { columns, map } = drawn(records, pods, {}, more);
  const seats = seatsOf(
    before,
    columns!,
    map!.roads.map(({ source, target }): Ends => [source, target]),
  );
  const plans = planOf(columns!, seats, ROOM);
  return { seats, plans, plan: plans.find(({ id }) => id === keyOf('web'))! };
}
const podsIn = ({ items }: ColumnPlan) => items.filter(({ role }) => role === 'pod');

test('applications are opened if all fit, and only a Service opens into its requests', () => {
  const shows = (wanted: Partial<Wanted>) => drawn(web.records, web.pods, wanted).shows;
  expect([shows({}), shows({ opened: 'pod:web-1-0' }), shows({ opened: service.address })]).toEqual([
    'columns',
    'columns',
    'opened',
  ]);
  expect([shows({ mostColumns: 3 }), shows({ mostColumns: mostColumns({ ...ROOM, h: 20 }) })]).toEqual(['map', 'map']);
  expect(shows({ marks: ['pod:web-1-0'] })).toBe('few');
});

test('nothing moves during two rollouts, and the third version takes the place of the first', () => {
  const places = new Map<string, unknown>();
  let seats = NO_SEATS;
  // For each ReplicaSet, the numbers of its Pods.
  for (const sets of [
    ['012'],
    ['012', '0'],
    ['12', '01'],
    ['2', '012'],
    ['', '012'],
    ['', '02', '0'],
    ['', '', '012'],
  ]) {
    const records = sets.map((own, at) =>
      app('owner', 'ReplicaSet', `web-${at + 1}`, { owner: 'Deployment/web', desired: own.length }),
    );
    const pods = sets.flatMap((own, at) =>
      [...own].map((number) => pod(`web-${at + 1}-${number}`, `ReplicaSet/web-${at + 1}`)),
    );
    const selecting = { ...service, pods: records.map(({ name }) => `ReplicaSet/${name}`) };
    const now = laidOut([web.records[0]!, ...records, selecting], pods, seats);
    expect(podsIn(now.plan)).toHaveLength(pods.length);
    for (const { item, rect } of now.plans.flatMap(({ items }) => items)) {
      expect(rect, item.id).toEqual(places.get(item.id) ?? rect);
      places.set(item.id, rect);
    }
    seats = now.seats;
  }
  expect(places.get('pod:web-3-0')).toEqual(places.get('pod:web-1-0'));
});

test('a caller stays left of what it calls, also while it makes no calls', () => {
  const { columns } = drawn(web.records, web.pods);
  const first = seatsOf(NO_SEATS, columns!, [[keyOf('web'), keyOf('api')]]);
  expect(first.order).toEqual(['cart', 'mail', 'web', 'api'].map(keyOf));
  expect(seatsOf(first, columns!, []).order).toEqual(first.order);
});

test.each([1, 5, 9, 40, 400])('%i Pods stay in the room, and the failing one is drawn', (count) => {
  const { records, pods } = deployment('web', count);
  const failing = { ...pods.pop()!, status: 'CrashLoopBackOff', created_ns: 2 };
  const { plan } = laidOut(records, [...pods, failing]);
  const hidden = Number(plan.items.find(({ item }) => item.name.startsWith('+'))?.item.name ?? 0);
  expect(podsIn(plan).length + hidden).toBe(count);
  expect(podsIn(plan).filter(({ item }) => item.tone === 'bad')).toHaveLength(1);
  expect(plan.items.filter(({ rect }) => bottomOf(rect) > ROOM.h || rightOf(rect) > ROOM.w)).toEqual([]);
});

test('a Service leads to its endpoints, and fails at one that does not answer', () => {
  const availability = {
    service: 'default/web',
    state: 'partly',
    because: '',
    silent: ['web-1-1'],
  } as AvailabilityRecord;
  const { plan } = laidOut(web.records, web.pods, NO_SEATS, {
    services: new Map([['availability/default/web', availability]]),
  });
  expect(plan.feeds.map(({ target, answers }) => [target, answers])).toEqual([
    ['pod:web-1-1', false],
    ['pod:web-1-0', true],
  ]);
});

test('claims share one box, which shows the one that is not bound', () => {
  const claims = ['Bound', 'Pending'].map((state, at) =>
    app('claim', 'PersistentVolumeClaim', `data-${at}`, { state, pods: [`web-1-${at}`] }),
  );
  const { plan } = laidOut([...web.records, ...claims], web.pods);
  expect(plan.items.filter(({ role }) => role === 'attachment').map(({ item }) => [item.name, item.tone])).toEqual([
    ['data-1 +1', 'wait'],
  ]);
});

test('an autoscaler and a budget stand in the workload that they concern', () => {
  const scaler = {
    id: 'a',
    address: '',
    workload: keyOf('web'),
    least: 2,
    most: 8,
    metric: 'cpu',
    value: '145%',
    target: '50%',
  };
  const budget = {
    id: 'b',
    address: '',
    name: 'cart',
    needed: 1,
    healthy: 1,
    allowed: 0,
    pods: ['cart-1-0'],
    refused: ['cart-1-0'],
  };
  const { columns } = drawn(
    web.records,
    web.pods,
    {},
    { autoscalers: [{ type: 'autoscaler', ...scaler }], budgets: [{ type: 'budget', ...budget }] },
  );
  expect(columns!.map(({ workload }) => workload!.attachments.map(({ tone, states }) => [tone, states[0]]))).toEqual([
    [],
    [['bad', t('workload.refuses')]],
    [],
    [['plain', expect.stringMatching(/cpu 145%.*50%/)]],
  ]);
});

test('no call crosses a box, in whatever direction it goes', () => {
  const { columns } = drawn(web.records, web.pods);
  const calls = columns!.flatMap(({ id }) =>
    columns!.filter((each) => each.id !== id).map((each): Ends => [id, each.id]),
  );
  const seats = seatsOf(NO_SEATS, columns!, calls);
  const plans = planOf(columns!, seats, ROOM);
  const boxes = plans.flatMap(({ items, frames }) => [...items, ...frames]).map(({ rect }) => rect);
  const pieces = calls.flatMap((ends) =>
    wayOf(plans, seats, ends).map((to, at, all) => [all[at - 1] ?? to, to] as const),
  );
  const meets = (a: number, b: number, low: number, high: number) =>
    Math.max(a, b) > low + 0.01 && Math.min(a, b) < high - 0.01;
  expect(
    pieces.filter(([a, b]) =>
      boxes.some((box) => meets(a.x, b.x, box.x, rightOf(box)) && meets(a.y, b.y, box.y, bottomOf(box))),
    ),
  ).toEqual([]);
});

test('a narrow Pod gives up its kind, and then its name, before its state', () => {
  const item = { id: '', address: '', kind: 'Pod', name: 'x7k2p', tone: 'bad' as const, states: ['CrashLoopBackOff'] };
  const words = (w: number) =>
    Object.values(wordingOf({ item, rect: { x: 0, y: 0, w, h: 1 }, form: 'row', role: 'pod' }))
      .join(' ')
      .trim();
  expect([19, 16, 12.6].map(words)).toEqual([
    'Pod x7k2p CrashLoopBackOff',
    'x7k2p CrashLoopBackOff',
    'CrashLoopBackOff',
  ]);
});
