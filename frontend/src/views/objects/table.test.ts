import { expect, it } from 'vitest';
import type { KindView, ObjectRow } from '../../wire';
import { type Cell, cellText, sortedBy } from './columns';
import { countKinds, inUsualOrder } from './rows';
import { matching } from './search';

const row = (name: string, fields: Partial<ObjectRow> = {}) =>
  ({ name, resource: 'pods', kind: 'Pod', labels: {}, wide: [], health: 'ok', ...fields }) as ObjectRow;
const names = (rows: ObjectRow[]) => rows.map(({ name }) => name).join(' ');
const age = (seconds: number, before = '', after = ''): Cell => ({ before, since_s: -seconds, after });

it.each<Cell[]>([
  ['-5', '9', '10'],
  ['500m', '1', '1500m'],
  ['512Mi', '1G', '1Gi'],
  ['90s', age(100), '2m5s', '11m', '3h'],
  ['0', age(50, '2 ('), age(5, '10 (')],
  ['10.0.2.9', '10.0.2.10', '10.0.10.1'],
])('sorts %j and what follows it by value, with empty cells last', (...cells) => {
  const rows = ['<none>', ...[...cells].reverse()].map((cell) => row('', { wide: [cell] }));
  const cell = ({ wide }: ObjectRow) => wide[0]!;
  const sorted = (direction: 1 | -1) => sortedBy(rows, { id: '', title: '', cell }, direction, 0).map(cell);
  expect(sorted(1)).toEqual([...cells, '<none>']);
  expect(sorted(-1)).toEqual([...cells.reverse(), '<none>']);
});

it('prints ages as kubectl does', () => {
  expect([119, 120, 192, 2825, 19_200, 183_600].map((seconds) => cellText(age(seconds), 0)).join()).toBe(
    '119s,2m,3m12s,47m,5h20m,2d3h',
  );
  expect(cellText(age(2, '3 (', ' ago)'), 10)).toBe('3 (12s ago)');
});

it.each([
  ['crashloop', 'b'],
  ['app=web', 'a'],
  ['app != web', 'b c'],
  ['app in (web, web2),!tier', 'b'],
  ['pod app notin (web2) tier', 'a'],
  ['(', ''],
])('finds the rows for %j', (search, found) => {
  const rows = [
    row('a', { labels: { app: 'web', tier: 'x' } }),
    row('b', { labels: { app: 'web2' }, wide: ['CrashLoopBackOff'] }),
    row('c'),
  ];
  expect(names(matching(rows, search))).toBe(found);
});

it('puts unhealthy objects first, and Events and empty kinds last', () => {
  const rows = [
    row('event', { resource: 'events', health: 'warning' }),
    row('pod'),
    row('web', { resource: 'deployments' }),
    row('slow', { health: 'warning' }),
    row('bad', { health: 'failing' }),
  ];
  expect(names(inUsualOrder(rows))).toBe('bad slow web pod event');
  const kinds = countKinds(
    rows,
    ['jobs', 'events', 'pods'].map((resource) => ({ resource }) as KindView),
    rows,
  );
  expect(kinds.map(({ kind, count }) => `${kind.resource} ${count}`)).toEqual(['pods 3', 'events 1', 'jobs 0']);
});
