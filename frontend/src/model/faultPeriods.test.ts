import { expect, it } from 'vitest';
import type { Mark } from '../wire';
import { faultPeriodsOf } from './faultPeriods';

const mark = (t_ns: number, kind: Mark['kind'], subject: string, ...over: number[]): Mark => ({ id: t_ns, t_ns, kind, flow: 0, subject, prominent: true, args: {}, over });
const periods = (marks: Mark[], now: number) => faultPeriodsOf(marks, now).map((item) => [item.kind, item.subject, item.fromNs, item.toNs, item.row]);

it('lasts from the fault to its repair, or until now', () => {
  expect(periods([mark(10, 'fault', 'cp-1/etcd'), mark(30, 'heal', 'cp-1/etcd', 10), mark(40, 'fault', 'worker-1'), mark(60, 'node-not-ready', 'worker-1')], 90)).toEqual([
    ['fault', 'cp-1/etcd', 10, 30, 0],
    ['fault', 'worker-1', 40, 90, 0],
    ['not-ready', 'worker-1', 60, 90, 1],
  ]);
});

it('ends all faults when everything is repaired, but nodes stay NotReady until their own mark', () => {
  expect(periods([mark(1, 'fault', 'a'), mark(2, 'fault', 'b'), mark(3, 'node-not-ready', 'a'), mark(5, 'heal', '', 1, 2), mark(8, 'node-ready', 'a')], 9)).toEqual([
    ['fault', 'a', 1, 5, 0],
    ['fault', 'b', 2, 5, 1],
    ['not-ready', 'a', 3, 8, 2],
  ]);
});

it('ignores marks after the shown time', () => {
  expect(periods([mark(10, 'fault', 'a'), mark(20, 'heal', 'a', 10)], 15)).toEqual([['fault', 'a', 10, 15, 0]]);
});

it('continues a fault of a host when another fault of the same host ends', () => {
  expect(periods([mark(1, 'fault', 'a'), mark(2, 'fault', 'a'), mark(5, 'heal', 'a', 2)], 9)).toEqual([
    ['fault', 'a', 1, 9, 0],
    ['fault', 'a', 2, 5, 1],
  ]);
});
