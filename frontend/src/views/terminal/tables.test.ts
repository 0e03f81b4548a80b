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
const ROWS = TABLE.replace(/.*\n/, '');

it('keeps the cells of a row under its name on a phone', () => {
  expect(withFoldedRows(`${TABLE}\nmore\n`, 41, true).split('\n')).toEqual([
    'shop-5d4f8b9c7f-abcde',
    '  READY: 0/1  STATUS: ContainerCreating',
    '  RESTARTS: 2 (5s ago)  AGE: 12s',
    'shop-5d4f8b9c7f-fghij',
    '  READY: 1/1  STATUS: Running',
    '  RESTARTS: 0  AGE: 3m2s',
    '',
    'more',
    '',
  ]);
  const followed = `${TABLE}a line that is no row of the table above it\n`;
  expect(withFoldedRows(followed, 41, true).split(/\s+/)).toEqual(followed.split(/\s+/));
});

it('wraps rows without headings between the same cells', () => {
  expect(shown(withFoldedRows(ROWS, 41, true), 41)).toEqual([
    'shop-5d4f8b9c7f-abcde   0/1',
    '  ContainerCreating   2 (5s ago)   12s',
    'shop-5d4f8b9c7f-fghij   1/1',
    '  Running             0            3m2s',
  ]);
});

it('cuts and joins no word at any width', () => {
  for (let columns = 24; columns < 80; columns++) {
    const text = withFoldedRows(ROWS, columns, true);
    expect(shown(text, columns).join(' ').split(/ +/)).toEqual(ROWS.trim().split(/\s+/));
    expect(text.split(/\s+/)).toEqual(ROWS.split(/\s+/));
  }
});

it('leaves sentences and parts of lines as they are', () => {
  const row = TABLE.split('\n')[1]!;
  for (const text of ['Error from server (NotFound): pods "a" not found, and more\n', row])
    expect(withFoldedRows(text, 41, true)).toBe(text);
  expect(withFoldedRows(`${row}\n`, 41, false)).toBe(`${row}\n`);
});
