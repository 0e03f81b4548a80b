/** The cells of the table of objects: their text, and their order by value. */
import type { ObjectRow } from '../../wire';

export type Cell = ObjectRow['wide'][number];

export interface Column {
  id: string;
  title: string;
  cell: (row: ObjectRow) => Cell;
}

const SECONDS = { s: 1, m: 60, h: 3600, d: 86_400, y: 365 * 86_400 };
type Unit = keyof typeof SECONDS;
/** The units in which kubectl prints an age below each limit. */
const AGES: [limit: number, unit: Unit, finer?: Unit][] = [
  [120, 's'],
  [10 * SECONDS.m, 'm', 's'],
  [3 * SECONDS.h, 'm'],
  [8 * SECONDS.h, 'h', 'm'],
  [2 * SECONDS.d, 'h'],
  [8 * SECONDS.d, 'd', 'h'],
  [2 * SECONDS.y, 'd'],
  [8 * SECONDS.y, 'y', 'd'],
];
const DURATION = /^(\d+[smhdy])+$/;
const QUANTITY = /^(-?\d+(?:\.\d+)?)(?:(m)|([kKMGTPE])(i?))?$/;
const EMPTY = /^(<\w+>|N\/A)?$/;

export const isEmpty = (cell: Cell): boolean => typeof cell === 'string' && EMPTY.test(cell);

export function cellText(cell: Cell, nowS: number): string {
  if (typeof cell === 'string') return cell;
  const age = Math.max(0, nowS - cell.since_s);
  const [, unit, finer] = AGES.find(([limit]) => age < limit) ?? [Infinity, 'y'];
  const rest = finer && Math.floor((age % SECONDS[unit]) / SECONDS[finer]);
  return `${cell.before}${Math.floor(age / SECONDS[unit])}${unit}${rest ? `${rest}${finer}` : ''}${cell.after}`;
}

function durationOf(cell: Cell, nowS: number): number {
  if (typeof cell !== 'string') return cell.before ? NaN : nowS - cell.since_s;
  if (!DURATION.test(cell)) return NaN;
  return [...cell.matchAll(/(\d+)(\D)/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * SECONDS[unit as Unit],
    0,
  );
}

function quantityOf(cell: Cell): number {
  const [, count, milli, prefix, binary] = (typeof cell === 'string' && QUANTITY.exec(cell)) || [];
  const power = prefix ? 'KMGTPE'.indexOf(prefix.toUpperCase()) + 1 : milli ? -1 : 0;
  return Number(count) * (binary ? 1024 : 1000) ** power;
}

/** Numbers inside a text are padded, so that worker-2 comes before worker-10. */
const naturalOf = (cell: Cell): string =>
  (typeof cell === 'string' ? cell : cell.before).toLowerCase().replace(/\d+/g, (digits) => digits.padStart(12, '0'));

/** The whole column decides how it is read, because "5m" may be minutes or millicores. Empty cells come last. */
export function sortedBy(rows: readonly ObjectRow[], { cell }: Column, direction: 1 | -1, nowS: number): ObjectRow[] {
  const filled = rows.filter((row) => !isEmpty(cell(row)));
  const valueOf: (cell: Cell, nowS: number) => number | string =
    [durationOf, quantityOf].find((read) => filled.every((row) => !Number.isNaN(read(cell(row), nowS)))) ?? naturalOf;
  const valued = filled.map((row) => ({ row, value: valueOf(cell(row), nowS) }));
  valued.sort((a, b) => (a.value < b.value ? -direction : a.value > b.value ? direction : 0));
  return [...valued.map(({ row }) => row), ...rows.filter((row) => isEmpty(cell(row)))];
}
