/** The details that a step of a lesson is about, from its subjects and from its records at all instants. Pure functions. */
import type { Tables } from '../../state/store.svelte';
import { localize } from '../../text/index.svelte';
import type { Box, MomentRecord } from '../../wire';
import type { Details } from './layout/inside';
import { textWidth } from './layout/rects';
import type { Subjects } from './subjects';
import { isAddon, spelledOut } from './workers/pods';

/** A card's colour, sign and padding. */
const [BESIDE_NAME, BESIDE_STATE] = [1, 2.2];

export const widthOfCard = ({ title, state, lines }: Box): number =>
  Math.max(
    textWidth(localize(state)) + BESIDE_STATE,
    ...[title, ...lines.map(({ text }) => text)].map((text) => textWidth(localize(text)) + BESIDE_NAME),
  );

export function detailsOf(subjects: Subjects, instants: readonly Tables[], moments: readonly MomentRecord[]): Details {
  const components = instants.flatMap((each) => [...each.table('component').values()]);
  const pods = new Set(instants.flatMap((each) => [...each.table('pod').values()]));
  const widths = [...pods]
    .filter((pod) => !isAddon(pod, subjects))
    .map(spelledOut)
    .map(widthOfCard);
  const asks = moments.filter(({ kind }) => kind === 'asks');
  return {
    parts: components.some(({ id, name }) => name === 'kube-proxy' && subjects.hasRole(id)) ? 'all' : 'no-proxy',
    bars: [
      ...(asks.some(({ cpu_milli }) => cpu_milli > 0) ? ['cpu' as const] : []),
      ...(asks.some(({ memory_bytes }) => memory_bytes > 0) ? ['memory' as const] : []),
    ],
    notes: asks.length > 0 && !moments.some(({ kind }) => kind === 'bound') ? 4 : 2,
    pods: 2.7,
    card: Math.max(7, ...widths),
    cardLines: 0,
  };
}
