import { expect, it } from 'vitest';
import { chances, choiceOf, fractionOf } from './chances';

it('three endpoints are equally likely', () => {
  expect(chances([1 / 3, 1 / 2, 1]).map((chance) => Number(chance.toFixed(3)))).toEqual([0.333, 0.333, 0.333]);
});

it('turns a rounded probability back into a fraction', () => {
  expect([0.333, 0.5, 1, 0.143].map(fractionOf)).toEqual(['1/3', '1/2', '1', '1/7']);
});

it('knows that only some schedulers of IPVS give each endpoint the same share', () => {
  expect(['rr', 'lc', 'sed', 'sh'].map((name) => choiceOf('ipvs', `IPVS ${name}`))).toEqual(['turns', 'least', 'least', 'hash']);
  expect(['iptables', 'nftables', 'userspace'].map((mode) => choiceOf(mode, 'chain'))).toEqual(['rules', 'even', 'userspace']);
});
