/** Adds to a picture what a student needs for typing: whole names, and the details that a chapter asks for. Pure functions. */
import { arrow, box, line } from '../../pictures/figure/make';
import { groupBy } from '../../model/groupBy';
import { localize } from '../../text/index.svelte';
import type { Border, Box, DetailsRecord, Graph, PodRecord } from '../../wire';
import { shortened } from '../applications/boxes';

const LONGEST_NAME = 32;
const typed = (text: string) => line(text, { mono: true });

export function withDetails(graph: Graph, pods: ReadonlyMap<string, PodRecord>, details: DetailsRecord | undefined): Graph {
  const drawn = new Set<string>();
  function detailed(item: Box | Border): Box | Border {
    if (item.type === 'border') return { ...item, note: [...(details?.lines[item.id] ?? []), localize(item.note)].filter(Boolean).join(', '), items: item.items.map(detailed) };
    drawn.add(item.id);
    const name = pods.get(item.id.replace(/^pod:/, 'pod/'))?.name;
    return { ...item, title: name ? shortened(name, LONGEST_NAME) : item.title, lines: [...item.lines, ...(details?.lines[item.id] ?? []).map(typed)] };
  }

  const columns = graph.columns.map((column) => column.map(detailed));
  const related = details?.related ?? [];
  for (const { address } of related) drawn.add(address);
  const added = [...groupBy(related, ({ kind }) => kind === 'Role').values()].map((same) => same.map(({ address, kind, name, lines }) => box(address, shortened(name), { kind, address, tone: 'violet', lines: lines.map(typed) })));
  const arrows = related.flatMap(({ address, users }) => users.filter((user) => drawn.has(user)).map((user) => arrow(user, address, { tone: 'violet' })));
  return { ...graph, columns: [...columns, ...added], arrows: [...graph.arrows, ...arrows] };
}
