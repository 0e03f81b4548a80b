/** The details that a step of a lesson is about, from its subjects and from its records at all instants. Pure functions. */
import { groupBy } from '../../model/groupBy';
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
  const pods = instants.map((each) => [...each.table('pod').values()].filter((pod) => !isAddon(pod, subjects)));
  const widths = [...new Set(pods.flat())].map(spelledOut).map(widthOfCard);
  const counts = pods.flatMap((each) =>
    [...groupBy(each, ({ node }) => node ?? '')].map(([node, own]) => (node ? own.length : 0)),
  );
  const hasProxy = components.some(({ id, name }) => name === 'kube-proxy' && subjects.hasRole(id));
  const asks = moments.filter(({ kind }) => kind === 'asks' && subjects.hasRole('kube-scheduler'));
  const onlyDecides = asks.length > 0 && !moments.some(({ kind }) => kind === 'bound');
  return {
    parts: hasProxy ? 'all' : onlyDecides ? 'none' : 'no-proxy',
    bars: [
      ...(asks.some(({ cpu_milli }) => cpu_milli > 0) ? ['cpu' as const] : []),
      ...(asks.some(({ memory_bytes }) => memory_bytes > 0) ? ['memory' as const] : []),
    ],
    notes: onlyDecides ? 4 : 2,
    pods: 2.7,
    card: Math.max(7, ...widths),
    cardLines: 0,
    cards: Math.max(0, ...counts),
  };
}
