/** The picture of a term. `>` separates columns and joins them by arrows, `|` only separates them, a comma separates the things in a
 * column, and parentheses put things into another. `*` marks the term, and `!` what has failed: `Service > node(*Pod, !Pod)`. */
import { arrow, border, box } from '../../pictures/figure/make';
import type { Border, Box, Graph } from '../../wire';

export function graphOf(sketch: string): Graph {
  const tokens = sketch
    .split(/([(),>|])/)
    .map((token) => token.trim())
    .filter(Boolean);
  let count = 0;

  function things(): (Box | Border)[] {
    const found: (Box | Border)[] = [];
    while (tokens.length > 0 && !')>|'.includes(tokens[0]!)) {
      const word = tokens.shift()!;
      if (word === ',') continue;
      const [id, title] = [`sketch ${(count += 1)}`, word.replace(/^[*!]/, '')];
      const tone = word.startsWith('*') ? 'blue' : word.startsWith('!') ? 'bad' : 'plain';
      if (tokens[0] !== '(') found.push(box(id, title, { tone }));
      else {
        tokens.shift();
        const items = things();
        tokens.shift();
        found.push(border(id, title, items, { tone, per_row: Math.min(2, Math.max(1, items.length)) }));
      }
    }
    return found;
  }

  const graph: Graph = { form: 'graph', columns: [things()], arrows: [] };
  while (tokens.length > 0) {
    const [isJoined, before, column] = [tokens.shift() === '>', graph.columns.at(-1)!, things()];
    if (isJoined) graph.arrows.push(...before.flatMap((source) => column.map((target) => arrow(source.id, target.id))));
    graph.columns.push(column);
  }
  return graph;
}
