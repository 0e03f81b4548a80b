import { expect, it } from 'vitest';
import { story } from '../../../model/stories.fixture';
import type { Tables } from '../../../state/store.svelte';
import type { StepView } from '../../../wire';
import { ALL_DETAILS, insideOf } from '../layout/inside';
import { layoutOf, servicePlaces } from '../layout/layout';
import { bottomOf, rightOf, within } from '../layout/rects';
import { formsOf, slotRect } from '../layout/seats';
import { piecesOf } from './chart';
import { feedOf } from './feeds';
import { focusOfSelection, focusOfStep, workloadAt } from './focus';
import { labelsOf } from './labelPlaces';
import { rowsOf } from './rows';

const app = (kind: string, name: string, created_ns: number, fields = {}) => ({
  ...{ type: 'app', id: `app/n/${kind}/${name}`, address: `object:object/${kind.toLowerCase()}s/n/${name}` },
  ...{ kind, name, namespace: 'n', role: 'owner', owner: null, gone_ns: null, desired: 1, revision: 1, detail: '' },
  ...{ created_ns, pods: [], ...fields },
});
const application = (name: string, age: number) => [
  app('Deployment', name, age),
  app('ReplicaSet', `${name}-1`, age, { owner: `Deployment/${name}`, detail: `${name}:1.0` }),
  app('Service', name, age, { role: 'service', pods: [`ReplicaSet/${name}-1`] }),
  {
    type: 'pod',
    id: `pod/${name}`,
    uid: name,
    namespace: 'n',
    owner: `ReplicaSet/${name}-1`,
    node: 'a',
    containers: [],
  },
];
function tablesWith(...more: object[]): Tables {
  const records = [...application('web', 1), ...application('cart', 2), ...more] as { type: string; id: string }[];
  const table = (type: string) => new Map(records.filter((each) => each.type === type).map((each) => [each.id, each]));
  return { table } as unknown as Tables;
}
const step = (fields: Partial<StepView>): StepView => ({ ...story(1, [100]).steps[0]!, ...fields });
const BOTH = step({ about: ['host:a', 'pod:web', 'pod:cart'] });
const downtime = (until_ns: number) => ({
  type: 'downtime',
  id: 'downtime/1',
  service: 'n/cart',
  state: 'down',
  until_ns,
});
const DECISION = { controller: 'Node controller', wants: 'heartbeats', sees: 'none', does: 'waits' };

it('is about the workload that has suffered most in the story, also in a step that names none', () => {
  const steps = [BOTH, step({ about: ['host:a'] })];
  const services = [50, 150].map((until) => focusOfStep(steps, tablesWith(downtime(until))).service);
  expect(services).toEqual(['n/web', 'n/cart']);
});

it('is about the workload that a budget holds in a drain', () => {
  const tables = tablesWith({ type: 'budget', id: 'budget/n/cart', pods: ['cart'], refused: ['cart'] });
  const focus = focusOfStep([{ ...BOTH, topic: 'budget' }], tables);
  const rows = rowsOf(workloadAt(focus.workload, tables)!, focus, false, tables);
  expect([focus.workload, ...rows.map(({ kind }) => kind)]).toEqual(['app/n/Deployment/cart', 'budget', 'eviction']);
});

it('shows what a controller waits for only while nobody else acts', () => {
  const tables = tablesWith({ type: 'reconciliation', id: 'reconciliation/host:a', decision: DECISION });
  const [waiting, acting] = [BOTH, { ...BOTH, actors: ['kubelet' as const] }].map((each) =>
    focusOfStep([each], tables),
  );
  expect([waiting!.decision, waiting!.roles]).toEqual([DECISION, ['kube-controller-manager']]);
  expect([acting!.decision, acting!.roles]).toEqual([null, ['a/kubelet']]);
});

it('finds the same workload for a Pod, its Service and its ReplicaSet, and none for a healthy worker', () => {
  const addresses = ['pod:cart', 'object:object/services/n/cart', 'object:object/replicasets/n/cart-1', 'host:a'];
  expect(addresses.map((each) => focusOfSelection(each, tablesWith())?.workload)).toEqual([
    ...Array<string>(3).fill('app/n/Deployment/cart'),
    undefined,
  ]);
});

it('keeps an old ReplicaSet without Pods only in the story of its rollout', () => {
  const tables = tablesWith(app('ReplicaSet', 'web-0', 0, { owner: 'Deployment/web', revision: 0, detail: 'web:0.9' }));
  const focus = focusOfSelection('pod:web', tables)!;
  const versions = (hasRolled: boolean) =>
    rowsOf(workloadAt(focus.workload, tables)!, focus, hasRolled, tables).map(
      (row) => row.kind === 'set' && row.version,
    );
  expect([versions(false), versions(true)]).toEqual([[''], ['0.9', '1.0']]);
});

it('leaves a gap in the chart where the share is unknown, and does not give the future away', () => {
  const readings = [100, 100, 67, null, 100, 0].map((success, at) => ({ t: 10 * at, success }));
  expect(piecesOf(readings, 5, 45)).toEqual([
    { from: 0, to: 37.5, success: 100, before: 100 },
    { from: 37.5, to: 62.5, success: 67, before: 100 },
    { from: 87.5, to: 100, success: 100, before: 100 },
  ]);
});

const PLANS = [
  [1195, 548, 13],
  [1280, 568, 17],
  [1835, 880, 13],
  [390, 539, 15],
].map(([width, height, rem]) => {
  const zones = ['a', 'b'].map((name) => ({ name, workers: [`${name}1`, `${name}2`] }));
  const space = { width: width!, height: height!, rem: rem!, isUpright: width! < 500 };
  const layout = layoutOf(space, { zones, hasCloud: false, hasServices: true, isLesson: false });
  const frame = layout.workers.get('a1')!;
  const inside = insideOf(frame, ALL_DETAILS);
  const form = formsOf(inside.pods, ALL_DETAILS.card).find(({ capacity }) => capacity > 2)!;
  const area = within(frame, inside.pods);
  const slots = [...Array(form.capacity).keys()].map((at) => within(area, slotRect({ ...form, bottom: area.h }, at)));
  return { plan: { ...layout, inside }, area, slots, form };
});

it('has two rows of cards while presenting at 1280x720, and a phone shows the Services without scrolling', () => {
  expect([PLANS[1]!.form.level, PLANS[1]!.form.capacity]).toEqual(['card', 4]);
  expect(bottomOf(PLANS[3]!.plan.services) * 15).toBeLessThanOrEqual(539);
});

it('leads no request through another Pod', () => {
  for (const { plan, area, slots } of PLANS)
    for (const slot of slots) {
      const { x, y } = feedOf(slot, area, plan.laneY).at(-1)!;
      expect(
        slots.filter((other) => other.x + 0.01 < x && x < rightOf(other) - 0.01 && bottomOf(other) > y + 0.01),
      ).toEqual([]);
    }
});

it('has a label for every symbol on a wide map, and for most on a phone', () => {
  const counts = PLANS.map(({ plan, slots }) => {
    const services = servicePlaces(plan, 3);
    const calm = { pods: slots.slice(0, 2), troubled: [], services, requested: [], hasSquares: false, hasPower: true };
    const busy = { ...calm, troubled: slots.slice(2, 3), requested: services.slice(1, 2), hasSquares: true };
    const names = labelsOf(plan, busy).map(({ name }) => name);
    if (!plan.isUpright) expect(names).toEqual(expect.arrayContaining(['requests', 'workload', 'pod']));
    return labelsOf(plan, calm).length;
  });
  expect(counts.slice(0, 3)).toEqual([7, 7, 7]);
  expect(counts[3]).toBeGreaterThanOrEqual(4);
});
