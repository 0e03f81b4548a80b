import { expect, test } from 'vitest';
import type { AppRecord, Border, Box, Graph, TrafficRecord } from '../../wire';
import type { Wanted } from './picture';
import { app, deployment, draw, pod, way } from './picture.fixture';

const within = (item: Box | Border): (Box | Border)[] => [item, ...(item.type === 'border' ? item.items.flatMap(within) : [])];
const things = ({ columns }: Graph) => columns.flat().flatMap(within);
const boxes = (graph: Graph) => things(graph).filter((each) => each.type === 'box');

const db = deployment('db', 2);
const service = app('service', 'Service', 'db', { pods: ['ReplicaSet/db-1'], endpoints: ['db-1-0', 'db-1-1'], desired: 2, actual: 2 });
const policy = (name: string, admits: string[]) => app('policy', 'NetworkPolicy', name, { pods: ['ReplicaSet/db-1'], admits });

test('a cluster with only its own Service and add-ons has nothing to show', () => {
  expect(draw([app('service', 'Service', 'kubernetes')], [{ ...pod('coredns'), namespace: 'kube-system' }]).shows).toBe('nothing');
});

test('a Pod that is wanted and not there is an outline, and a deleted one is drawn only in the step that deleted it', () => {
  const gone = { ...app('pod', 'Pod', 'db-1-1', { owner: 'ReplicaSet/db-1', gone_ns: 10 }), address: 'pod:db-1-1' };
  const outlines = (sinceNs: number) => boxes(draw([...db.records, gone], db.pods.slice(0, 1), [], { marks: ['pod:db-1-0'], sinceNs }).graph).filter(({ missing }) => missing).map(({ tone }) => tone);
  expect([outlines(9), outlines(11)]).toEqual([['bad', 'wait'], ['wait']]);
});

test('a step counts its own requests, where they ended', () => {
  const traffic = [way('pod:shop', { count: 11 }), way('pod:shop', { count: 9, server: 'pod:db-1-1' }), way('pod:shop', { count: 50, last_ns: 1 })];
  const { arrows } = draw([...db.records, service], [...db.pods, pod('shop')], traffic, { sinceNs: 2, isStep: true }).graph;
  expect(arrows.map(({ target, label, count }) => [target, label, count])).toEqual([[service.address, '200 OK', 1], ['pod:db-1-0', '×11', 1], ['pod:db-1-1', '×9', 1]]);
});

test('earlier requests stay drawn while their Service answers, but only to its endpoints', () => {
  const earlier = way('pod:shop', { server: 'pod:db-1-1', last_ns: 1 });
  const counted = (now: TrafficRecord, endpoints: string[]) => draw([...db.records, { ...service, endpoints, actual: endpoints.length }], [...db.pods, pod('shop')], [now, earlier], { sinceNs: 2, spreadNs: 0 }).graph.arrows.some(({ target, label }) => target === earlier.server && label);
  expect([counted(way('pod:shop'), service.endpoints), counted(way('pod:shop'), ['db-1-0']), counted(way('pod:shop', { ended: 'service', server: '' }), service.endpoints)]).toEqual([true, false, false]);
});

test('requests for different paths have different colours, and their paths', () => {
  const traffic = ['/', '/cart'].map((path, at) => way('pod:proxy', { asked: `shop.example.com${path}`, server: `pod:db-1-${at}` }));
  const { arrows } = draw(db.records, [...db.pods, pod('proxy')], traffic).graph;
  expect(arrows.map(({ label, tone }) => [label, tone])).toEqual([['/\n200 OK', 'blue'], ['/cart\n200 OK', 'violet']]);
});

test('in a low room an Ingress takes no column of its own', () => {
  const ingress = app('ingress', 'Ingress', 'web', { routes: [{ rule: 'shop.example.com/', service: 'db' }] });
  const columns = (isLow: boolean) => draw([...db.records, service, ingress], [...db.pods, pod('guest')], [way('pod:guest')], { isLow }).graph.columns.filter((each) => each.length > 0).length;
  expect([columns(false), columns(true)]).toEqual([4, 3]);
});

test('a dropped request ends at the border, which looks different once a rule admits something', () => {
  const drawn = (...policies: AppRecord[]) => draw([...db.records, service, ...policies], [...db.pods, pod('guest')], [way('pod:guest', { ended: 'ingress', result: 'dropped' })]).graph;
  const fence = (graph: Graph) => things(graph).find(({ id }) => id === graph.arrows.find(({ refused }) => refused)?.target);
  expect(fence(drawn(policy('deny', [])))).toMatchObject({ type: 'border', tone: 'bad', dashed: false });
  expect(fence(drawn(policy('deny', []), policy('shop', ['app=shop'])))).toMatchObject({ tone: 'violet', dashed: true, note: expect.stringContaining('app=shop') });
});

test('a recording without these records still shows Pods with their owners', () => {
  expect(boxes(draw([], db.pods).graph).map(({ kind }) => kind)).toEqual(['ReplicaSet', '', '']);
});

test('many applications are cards, and one of them can be opened', () => {
  const many = Array.from({ length: 30 }, (_, index) => deployment(`web${index}`, 17));
  const [records, pods] = [many.flatMap((each) => each.records), many.flatMap((each) => each.pods)];
  const cards = draw(records, pods);
  expect([cards.shows, boxes(cards.graph).length, Math.max(...boxes(cards.graph).map(({ chips }) => chips.length))]).toEqual(['cards', 30, 6]);
  const opened = draw(records, pods, [], { opened: 'pod:web7-1-3' });
  expect([opened.shows, ...boxes(opened.graph).map(({ title }) => title)]).toEqual(['opened', 'web7', 'web7-1', 'Pod ×17']);
});

test('a step with a rollout has each ReplicaSet around its Pods from its beginning', () => {
  const borders = (rollsOut: boolean) => things(draw(db.records, db.pods, [], { rollsOut }).graph).filter(({ type }) => type === 'border').length;
  expect([borders(false), borders(true)]).toEqual([0, 1]);
  const next = app('owner', 'ReplicaSet', 'db-2', { owner: 'Deployment/db', desired: 1 });
  expect([draw(db.records, db.pods).rollsOut, draw([...db.records, next], db.pods).rollsOut]).toEqual([false, true]);
});

test('a step crosses out the Service and the policy that it has deleted, also if it names no subjects', () => {
  const gone = [app('service', 'Service', 'db', { gone_ns: 10 }), app('policy', 'NetworkPolicy', 'deny', { gone_ns: 10 })];
  const removed = (wanted: Partial<Wanted>) => boxes(draw([...db.records, ...gone], db.pods, [], wanted).graph).filter((each) => each.removed).map(({ title }) => title);
  expect([removed({ marks: ['pod:db-1-0'] }), removed({ isStep: true })]).toEqual([['db', 'deny'], ['db', 'deny']]);
  expect([removed({}), removed({ isStep: true, sinceNs: 11 })]).toEqual([[], []]);
});

test('a step marks the Pods that an older owner has got in it', () => {
  const pods = [db.pods[0]!, { ...db.pods[1]!, created_ns: 10 }];
  const added = (wanted: Partial<Wanted>) => boxes(draw(db.records, pods, [], wanted).graph).filter((each) => each.added).map(({ id }) => id);
  expect([added({ isStep: true, sinceNs: 5 }), added({ isStep: true }), added({ sinceNs: 5 })]).toEqual([['pod:db-1-1'], [], []]);
});
