/** Rows of a table that are wider than the terminal. Pure functions. */

const GAP = 3;
const INDENT = '  ';
/** A phone's terminal has fewer columns. */
const NARROW = 60;
/** A larger table would scroll out of sight, so its rows wrap instead. */
const MOST_BANDED_ROWS = 6;
const MOST_BANDS = 4;
const TABLE = /^NAME(?:SPACE)?(?: {3,}[A-Z][-A-Z()/]*(?: [A-Z]+)?)+\n(?:[ -~]+\n)+/gm;
const CELL = /^ +|\S+(?: {1,2}\S+)* */g;
const isRow = (line: string) => /^[ -~]*$/.test(line) && line.trim().split(/ {3,}/).length > 2;

/** Spaces fill the terminal's row, so it wraps by itself and a copied line stays one line. */
function folded(line: string, columns: number): string {
  let text = '';
  for (const cell of line.match(CELL) ?? []) {
    const [left, needed] = [columns - (text.length % columns), Math.max(cell.trimEnd().length, cell.length - GAP)];
    if (text && needed + INDENT.length <= columns && (needed > left || left === columns))
      text += ' '.repeat(left % columns) + INDENT;
    const room = columns - (text.length % columns);
    text += needed <= room ? cell.slice(0, room) : cell;
  }
  return text;
}

/** The columns that fit, with their headings; then the next ones below them. Each band repeats the names. */
function inBands(table: string, columns: number): string {
  const rows = table.trimEnd().split('\n');
  const starts = [...rows[0]!.matchAll(/(?<=^| {3})\S/g)].map(({ index }) => index);
  if (
    rows.length > MOST_BANDED_ROWS + 1 ||
    !rows.every((row) => starts.every((start) => start === 0 || (row[start - 1] ?? ' ') === ' '))
  )
    return table;
  const named = table.startsWith('NAMESPACE') ? 2 : 1;
  const part = (from: number, to: number) =>
    rows.map((row) => (row.slice(0, starts[named]) + row.slice(starts[from], starts[to])).trimEnd());
  const fits = (band: string[]) => band.every((row) => row.length <= columns);
  const bands: string[][] = [];
  for (let from = named, to = named + 1; to <= starts.length; to++) {
    if (to < starts.length && fits(part(from, to + 1))) continue;
    bands.push(part(from, to));
    from = to;
  }
  if (bands.length === 0 || bands.length > MOST_BANDS || !bands.every(fits)) return table;
  return bands.map((band) => `${band.join('\n')}\n`).join('\n');
}

/** Lets such rows wrap between their cells, or on a phone cuts a short table into bands. Only whole lines are changed. */
export function withFoldedRows(output: string, columns: number, atLineStart: boolean): string {
  const banded = columns < NARROW && atLineStart ? output.replace(TABLE, (table) => inBands(table, columns)) : output;
  return banded
    .split('\n')
    .map((line, index, all) =>
      line.length > columns && (index > 0 || atLineStart) && index < all.length - 1 && isRow(line)
        ? folded(line, columns)
        : line,
    )
    .join('\n');
}
