/** Adds to a picture what a student needs for typing: whole names, and the details that a chapter asks for. Pure functions. */
import { arrow, border, box, line } from '../../pictures/figure/make';
import { groupBy } from '../../model/groupBy';
import { localize, t } from '../../text/index.svelte';
import type { Border, Box, DetailsRecord, Graph } from '../../wire';
import { shortened } from '../applications/boxes';

export interface Named {
  name: string;
  namespace: string;
}
/** By their addresses. */
type Names = ReadonlyMap<string, Named>;

const LONGEST_NAME = 32;
const DISK = 'PersistentVolume';
const typed = (text: string) => line(text, { mono: true });
const withGap = (short: string, whole: string) =>
  short === whole || short.includes('…') ? short : short.replace(/-(?=[^-]*$)/, '…');
const boxesIn = (item: Box | Border): Box[] => (item.type === 'border' ? item.items.flatMap(boxesIn) : [item]);

function relatedBox({ address, kind, name, lines, is_missing }: DetailsRecord['related'][number]): Box {
  const look = kind === DISK ? { kind: t('apps.volume'), tone: 'orange' as const } : { kind, tone: 'violet' as const };
  return box(address, shortened(name), {
    ...look,
    lines: lines.map(typed),
    ...(is_missing ? { missing: true, tone: 'bad', state: t('apps.absent') } : { address }),
  });
}

/** Each namespace is a border around what is in it. */
function byNamespace(graph: Graph, names: Names, { namespaces, related }: DetailsRecord): Graph {
  const boxes = graph.columns
    .flat()
    .flatMap(boxesIn)
    .filter(({ kind }) => kind !== 'ReplicaSet');
  const borders = namespaces.map((namespace) => {
    const items = [
      ...related.filter((each) => each.namespace === namespace).map(relatedBox),
      ...boxes.filter(({ id }) => names.get(id)?.namespace === namespace),
    ];
    return border(`namespace ${namespace}`, `Namespace ${shortened(namespace)}`, items, {
      tone: 'blue',
      per_row: items.length > 2 ? 3 : 1,
      address: `object:object/namespaces//${namespace}`,
    });
  });
  return { form: 'graph', columns: borders.map((each) => [each]), arrows: [] };
}

/** `isUpright`: Pods stand side by side, with their short names. */
export function withDetails(graph: Graph, names: Names, details: DetailsRecord | undefined, isUpright = false): Graph {
  const drawn = new Set<string>();
  /** Inside an owner there is no room for the word Pod, or for what the owner's title says. */
  function detailed(item: Box | Border, owner?: Border): Box | Border {
    if (item.type === 'border')
      return {
        ...item,
        note: [...(details?.lines[item.id] ?? []), localize(item.note)].filter(Boolean).join(', '),
        items: item.items.map((each) => detailed(each, item)),
      };
    drawn.add(item.id);
    const pod = item.id.startsWith('pod:') ? names.get(item.id) : undefined;
    return {
      ...item,
      ...(pod && {
        kind: item.kind || (owner ? '' : 'Pod'),
        title: isUpright || pod.name.length > LONGEST_NAME ? withGap(localize(item.title), pod.name) : pod.name,
      }),
      lines: [
        ...item.lines,
        ...(details?.lines[item.id] ?? []).filter((text) => !localize(owner?.title ?? '').endsWith(text)).map(typed),
      ],
    };
  }

  const columns = graph.columns.map((column) => column.map((item) => detailed(item)));
  if (details?.namespaces.length) return byNamespace({ ...graph, columns }, names, details);
  const related = details?.related ?? [];
  for (const { address } of related) drawn.add(address);
  // The last column is that of the volumes.
  columns.at(-1)?.push(...related.filter(({ kind }) => kind === DISK).map(relatedBox));
  const added = [
    ...groupBy(
      related.filter(({ kind }) => kind !== DISK),
      ({ kind }) => kind === 'Role' || kind === 'ServiceAccount',
    ).values(),
  ].map((same) => same.map(relatedBox));
  const arrows = related.flatMap(({ address, users }) =>
    users.filter((user) => drawn.has(user)).map((user) => arrow(user, address, { tone: 'violet' })),
  );
  return { ...graph, columns: [...columns, ...added], arrows: [...graph.arrows, ...arrows] };
}
