/** Rows of a table that are wider than the terminal. Pure functions. */

const GAP = 3;
const INDENT = '  ';
/** A phone's terminal has fewer columns. */
const NARROW = 60;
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

/** Prints each row as its name, followed by its other cells with their headings. */
function asEntries(table: string, columns: number): string {
  const rows = table.trimEnd().split('\n');
  const starts = [...rows[0]!.matchAll(/(?<=^| {3})\S/g)].map(({ index }) => index);
  const isAligned = rows.every((row) => starts.every((start) => (row[start - 1] ?? ' ') === ' '));
  if (!isAligned || rows.every((row) => row.length <= columns)) return table;
  const [headings = [], ...entries] = rows.map((row) =>
    starts.map((start, at) => row.slice(start, starts[at + 1]).trim()),
  );
  const name = Math.max(0, headings.indexOf('NAME'));
  const lines = entries.flatMap((cells) => {
    const fields = cells.flatMap((cell, at) => (at === name || !cell ? [] : `${INDENT}${headings[at]}: ${cell}`));
    return [cells[name], ...packed(fields, columns)];
  });
  return `${lines.join('\n')}\n`;
}

function packed(fields: string[], columns: number): string[] {
  const lines: string[] = [];
  for (const field of fields) {
    if (lines.length > 0 && lines.at(-1)!.length + field.length <= columns) lines[lines.length - 1] += field;
    else lines.push(field);
  }
  return lines;
}

/** Lets such rows wrap between their cells, or on a phone turns them into entries. Only whole lines are changed. */
export function withFoldedRows(output: string, columns: number, atLineStart: boolean): string {
  const listed = columns < NARROW && atLineStart ? output.replace(TABLE, (table) => asEntries(table, columns)) : output;
  return listed
    .split('\n')
    .map((line, index, all) =>
      line.length > columns && (index > 0 || atLineStart) && index < all.length - 1 && isRow(line)
        ? folded(line, columns)
        : line,
    )
    .join('\n');
}
