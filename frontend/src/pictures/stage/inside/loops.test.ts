import { expect, it } from 'vitest';
import type { InteriorRecord } from '../../../wire';
import { Items, type Part } from './items';
import { loopsOf } from './loops';

const itemsOf = (...parts: Part[]) => new Items(parts.map((part, i): InteriorRecord => ({ type: 'interior', id: `${i}`, of: 'manager', part })), 'manager');
const about = (name: string) => ({ name, watches: ['Node'], compares: 'this with that' });
const work = (name: string): Part => ({ kind: 'controller', name, waiting: 0, working: [], synced: 1, failed: 0, last_key: 'a', last_ns: 0, acts: [], acted: 0, failure: '' });

it('lists idle loops too, and gives the zones to the loop that reported them', () => {
  const zone = { name: 'a', ready: 1, not_ready: 0, state: 'Normal', eviction_period_ns: 1e10 };
  const loops = loopsOf(itemsOf({ kind: 'loops', loops: ['job', 'node-lifecycle', 'cronjob'].map(about) }, work('job'), { kind: 'zones', controller: 'node-lifecycle', zones: [zone] }));
  expect(loops.map((loop) => [loop.name, loop.work !== undefined, loop.zones.length])).toEqual([['node-lifecycle', false, 1], ['cronjob', false, 0], ['job', true, 0]]);
});

it('lists the loops of a recording that has only their work', () => {
  expect(loopsOf(itemsOf(work('job')))).toMatchObject([{ name: 'job', about: undefined }]);
});
