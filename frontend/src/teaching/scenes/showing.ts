/** Converts what a scene's step shows, written as in the page's address, to a view, a selection and page elements. Pure functions. */
import { choiceOf } from '../../pictures/figure/addresses';
import { type Address, parseAddress } from '../../state/route.svelte';
import type { PodRecord, SceneRecord } from '../../wire';

type Focus = NonNullable<SceneRecord['show']>;

/** The view for a step. Views that show a single item show the first mark; the stage highlights all marks. */
export function placeOf(show: Focus, podOf: (uid: string) => PodRecord | undefined): Address {
  const { view, part } = parseAddress(`#/${show.view || 'stage'}`);
  const address: Address = { view, choice: null, open: null, ...(part ? { part } : {}) };
  if (view === 'stage') return { ...address, open: parseAddress(`?${new URLSearchParams({ open: show.open }).toString()}`).open ?? null };
  const choice = show.marks[0] ? choiceOf(show.marks[0]) : null;
  const pod = choice?.kind === 'pod' ? podOf(choice.id) : undefined;
  if (view === 'objects') return { ...address, choice };
  if (view === 'scheduling') return { ...address, choice: pod?.decision ? { kind: 'decision', id: pod.decision } : choice };
  if (view === 'sequence') return { ...address, choice: pod && pod.flow > 0 ? { kind: 'flow', id: pod.flow } : choice };
  return address;
}

/** The elements of the page for a mark. */
export function selectorOf(mark: string): string {
  if (mark.startsWith('part:')) return `[data-part="${CSS.escape(mark.slice('part:'.length))}"]`;
  const choice = choiceOf(mark);
  if (!choice) return '';
  const id = CSS.escape(String(choice.id));
  if (choice.kind === 'component') return `[data-component="${id}"], [data-testid="raft-${id}"]`;
  if (choice.kind === 'host') return `[data-host="${id}"]`;
  if (choice.kind === 'pod') return `[data-pod="${id}"]`;
  return choice.kind === 'link' ? `[data-link="${id}"]` : '';
}
