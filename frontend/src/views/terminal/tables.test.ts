import { expect, it } from 'vitest';
import { withFoldedRows } from './tables';

const TABLE = [
  'NAME                    READY   STATUS              RESTARTS     AGE',
  'shop-5d4f8b9c7f-abcde   0/1     ContainerCreating   2 (5s ago)   12s',
  'shop-5d4f8b9c7f-fghij   1/1     Running             0            3m2s',
  '',
].join('\n');
const shown = (text: string, columns: number) =>
  text
    .split('\n')
    .flatMap((line) => line.match(new RegExp(`.{1,${columns}}`, 'g')) ?? [])
    .map((row) => row.trimEnd());
const LONG = TABLE + TABLE.replace(/.*\n/, '').repeat(3);

it('cuts a short table into bands on a phone, each with the names', () => {
  expect(withFoldedRows(`${TABLE}\nmore\n`, 41, true).split('\n')).toEqual([
    'NAME                    READY',
    'shop-5d4f8b9c7f-abcde   0/1',
    'shop-5d4f8b9c7f-fghij   1/1',
    '',
    'NAME                    STATUS',
    'shop-5d4f8b9c7f-abcde   ContainerCreating',
    'shop-5d4f8b9c7f-fghij   Running',
    '',
    'NAME                    RESTARTS     AGE',
    'shop-5d4f8b9c7f-abcde   2 (5s ago)   12s',
    'shop-5d4f8b9c7f-fghij   0            3m2s',
    '',
    'more',
    '',
  ]);
  const followed = `${TABLE}a line that is no row of the table above it\n`;
  expect(withFoldedRows(followed, 41, true).split(/\s+/)).toEqual(followed.split(/\s+/));
});

it('wraps all rows of a longer table between the same cells', () => {
  expect(shown(withFoldedRows(LONG, 41, true), 41).slice(0, 6)).toEqual([
    'NAME                    READY',
    '  STATUS              RESTARTS     AGE',
    'shop-5d4f8b9c7f-abcde   0/1',
    '  ContainerCreating   2 (5s ago)   12s',
    'shop-5d4f8b9c7f-fghij   1/1',
    '  Running             0            3m2s',
  ]);
});

it('cuts and joins no word at any width', () => {
  for (let columns = 24; columns < 80; columns++) {
    const text = withFoldedRows(LONG, columns, true);
    expect(shown(text, columns).join(' ').split(/ +/)).toEqual(LONG.trim().split(/\s+/));
    expect(text.split(/\s+/)).toEqual(LONG.split(/\s+/));
    const banded = shown(withFoldedRows(TABLE, columns, true), columns).join(' ');
    expect(new Set(banded.split(/ +/))).toEqual(new Set(TABLE.trim().split(/\s+/)));
    expect(banded).toMatch(/fghij +(1\/1 +)?Running/);
  }
});

it('leaves sentences and parts of lines as they are', () => {
  const row = TABLE.split('\n')[1]!;
  for (const text of ['Error from server (NotFound): pods "a" not found, and more\n', row])
    expect(withFoldedRows(text, 41, true)).toBe(text);
  expect(withFoldedRows(`${row}\n`, 41, false)).toBe(`${row}\n`);
});
