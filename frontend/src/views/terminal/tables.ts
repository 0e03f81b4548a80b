/** Rows of a table that are wider than the terminal. Pure functions. */

const GAP = 3;
const INDENT = '  ';
const CELL = /^ +|\S+(?: {1,2}\S+)* */g;
const isRow = (line: string) => /^[ -~]*$/.test(line) && line.trim().split(/ {3,}/).length > 2;

/** Spaces fill the terminal's row, so it wraps by itself and a copied line stays one line. */
function folded(line: string, columns: number): string {
  let text = '';
  for (const cell of line.match(CELL) ?? []) {
    const [left, needed] = [columns - (text.length % columns), Math.max(cell.trimEnd().length, cell.length - GAP)];
    if (text && needed + INDENT.length <= columns && (needed > left || left === columns)) text += ' '.repeat(left % columns) + INDENT;
    const room = columns - (text.length % columns);
    text += needed <= room ? cell.slice(0, room) : cell;
  }
  return text;
}

/** Lets such rows wrap between their cells. Only whole lines are changed. */
export function withFoldedRows(output: string, columns: number, atLineStart: boolean): string {
  return output.split('\n').map((line, index, all) => (line.length > columns && (index > 0 || atLineStart) && index < all.length - 1 && isRow(line) ? folded(line, columns) : line)).join('\n');
}
