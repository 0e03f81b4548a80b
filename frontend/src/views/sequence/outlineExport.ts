/** Lays the diagram by role out as the exports expect it. */
import type { SequenceStep } from '../../wire';
import { type Diagram, GAP_HEIGHT, MARGIN, type Row, STEP_HEIGHT, stepRow } from './layout';
import type { Lane, OutlineRow } from './outline';

const COLUMN = 220;

export function outlineDiagram(
  lanes: readonly Lane[],
  bands: readonly { title: string; rows: readonly OutlineRow[] }[],
  textOf: (row: OutlineRow) => string,
): Diagram {
  const lifelines = lanes.map(({ id }, index) => ({ id, x: MARGIN + 20 + index * COLUMN, fromNs: 0 }));
  const width = Math.max(3 * COLUMN, (lifelines.at(-1)?.x ?? 0) + MARGIN + 20);
  const x = new Map(lifelines.map((line) => [line.id, line.x]));
  const rows: Row[] = [];
  let y = 0;
  bands.forEach(({ title, rows: own }, index) => {
    if (title) {
      rows.push({ kind: 'gap', key: `step-${index}`, y, tNs: 0, ns: 0, title: `${index + 1}. ${title}` });
      y += GAP_HEIGHT;
    }
    for (const row of own) {
      const placed = stepRow(asStep(row, lanes), y, { numbers: new Map(), words: () => textOf(row) }, x, width);
      rows.push({ ...placed, isLost: row.failed && !row.isAnswer && row.protocol !== null });
      y += STEP_HEIGHT;
    }
  });
  return { lifelines, column: COLUMN, rows, bars: [], width, rowOf: new Map() };
}

function asStep({ event, from, to, protocol, label, isAnswer }: OutlineRow, lanes: readonly Lane[]): SequenceStep {
  const part = !protocol ? 'act' : isAnswer ? 'response' : protocol === 'watch' ? 'item' : 'request';
  const [source, target] = [lanes[from]!.id, lanes[to]!.id];
  return {
    event,
    cause: 0,
    t_ns: 0,
    arrives_ns: 0,
    source,
    target,
    protocol,
    part,
    call: 0,
    message: 0,
    type: '',
    label,
  };
}
