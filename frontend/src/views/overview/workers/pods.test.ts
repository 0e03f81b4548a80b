import { beforeEach, expect, it } from 'vitest';
import { settings } from '../../../settings/settings.svelte';
import type { PodRecord } from '../../../wire';
import { shortName } from '../layout/rects';
import { briefState, inShort, ownWordsOf } from './pods';

const POD = {
  namespace: 'n',
  name: 'web-7ff4d84747-abcde',
  owner: 'ReplicaSet/web-7ff4d84747',
  node: 'a',
  phase: 'Running',
  status: 'Running',
  actual: 'running',
  ready: true,
  message: '',
  containers: [{ name: 'c' }],
};

beforeEach(() => void (settings.language = 'en'));

it.each([
  ['abcde', {}, ''],
  ['hung', {}, 'hang-container'],
  ['leaks memory', {}, 'leak-memory'],
  ['no owner', { owner: null }, ''],
  ['Pending', { phase: 'Pending', status: 'Pending', actual: 'stopped', lost: true }, ''],
  ['Evicted', { phase: 'Failed', status: 'Completed', message: 'Evicted: The node was low on memory.' }, ''],
])('labels a Pod "%s"', (label, fields, fault) => {
  const faults = new Map([[`fault/${fault}/n/${POD.name}/c`, null]]);
  expect(inShort({ ...POD, ...fields } as unknown as PodRecord, false, faults).state).toBe(label);
});

it('keeps shortened names apart and recognizable', () => {
  const names = ['cartservice', 'checkoutservice', 'currencyservice', 'adservice', 'recommendationservice', 'frontend'];
  const words = ownWordsOf([...names, 'redis-cart'].map((name) => `shop/${name}`));
  expect(names.map((name) => shortName(name, words.get(`shop/${name}`), 5.2))).toEqual([
    'cart',
    'checkout',
    'currency',
    'adservice',
    'recomm…',
    'frontend',
  ]);
  expect([9.5, 7, 1].map((room) => briefState('CrashLoopBackOff', room))).toEqual([
    'CrashLoopBackOff',
    'CrashLoop',
    'CrashLoopBackOff',
  ]);
});

it('keeps the beginning of each word in a name that shares all its words', () => {
  const names = ['billing-api', 'billing-worker', 'invoice-api', 'invoice-worker'];
  const words = ownWordsOf(names.map((name) => `shop/${name}`));
  const short = names.map((name) => shortName(name, words.get(`shop/${name}`), 4.2));
  expect(short.map((each) => each.replace(/^(..).*-(..).*$/, '$1 $2'))).toEqual(['bi ap', 'bi wo', 'in ap', 'in wo']);
});
