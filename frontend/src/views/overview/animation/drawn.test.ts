import { expect, test } from 'vitest';
import { moment } from '../../../model/moments.fixture';
import { cardOf, decisionOf, drawnAt, totalOf, traceOf, verdictsOf } from './drawn';
import { pointAlong } from './ways';

const pod = { pod: 'a', subject: 'Pod web' };
const on = (...points: number[]) => points.map((each, at) => ({ node: `w${at}`, text: '', points: each }));
const WAY = [
  moment(1, { source: 'kubectl', subject: 'Pod' }),
  moment(2, { ...pod, kind: 'stored' }),
  moment(3, { ...pod, protocol: 'watch', target: 'kube-scheduler' }),
  moment(4, { ...pod, kind: 'asks', label: 'needs 2 CPU' }),
  moment(5, { ...pod, kind: 'filter', nodes: [{ node: 'w2', text: 'taint', points: 0 }] }),
  moment(6, { ...pod, kind: 'score', nodes: on(400, 400) }),
  moment(7, { ...pod, kind: 'score', nodes: on(0, 14) }),
  moment(8, { ...pod, kind: 'choice', node: 'w1', label: 'highest score' }),
  moment(9, { ...pod, kind: 'stored', node: 'w1' }),
  moment(10, { ...pod, kind: 'bound', node: 'w1' }),
  moment(11, { ...pod, kind: 'sandbox', node: 'w1', protocol: 'cri', label: '10.244.1.2' }),
];

test('the Pod is one card from its request to its node', () => {
  const cards = WAY.map((_, at) => cardOf(WAY.slice(0, at + 1))!);
  expect(cards.map(({ place }) => place)).toEqual([
    WAY[0],
    'etcd',
    ...Array<string>(7).fill('waiting'),
    'node',
    'node',
  ]);
  expect(cards.map(({ label }) => label).slice(-4)).toEqual(['needs 2 CPU', 'needs 2 CPU', '', '10.244.1.2']);
  expect(Object.keys(cards.at(-1)!.stages)).toEqual(['sandbox']);
  expect(cardOf([moment(1, { kind: 'stored', subject: 'Node w1' })])).toBeNull();
});

test('each node has its result', () => {
  const verdicts = verdictsOf(decisionOf(WAY));
  expect([...verdicts].map(([node, each]) => [node, each.refusal, totalOf(each), each.wins])).toEqual([
    ['w2', 'taint', 0, null],
    ['w0', null, 400, null],
    ['w1', null, 414, 'highest score'],
  ]);
});

test('each worker keeps its result in one line', () => {
  const traces = [...verdictsOf(WAY.slice(3, 7)).values()].map((each) => traceOf(each)!);
  expect(traces.map(({ text, brief, tone }) => `${brief ?? text} ${tone}`).sort()).toEqual([
    '400 plain',
    '414 plain',
    'taint bad',
  ]);
});

test('a lot passes all tied nodes and ends at the winner', () => {
  const lot = moment(1, { kind: 'lot', node: 'w1', nodes: on(0, 0, 0) });
  expect(new Set([0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6].map((progress) => drawnAt(lot, progress))).size).toBe(3);
  expect(drawnAt(lot, 1)).toBe('w1');
});

test('a point moves evenly along a way with corners', () => {
  const way = [
    { x: 0, y: 0 },
    { x: 0, y: 10 },
    { x: 30, y: 10 },
  ];
  expect([0, 0.5, 1].map((share) => pointAlong(way, share))).toEqual([way[0], { x: 10, y: 10 }, way[2]]);
});

test('an object that was not stored does not stay on the map', () => {
  expect(cardOf([WAY[0]!, moment(2, { source: 'kubectl', protocol: 'api' })])).toBeNull();
});
