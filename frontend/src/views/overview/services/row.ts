/** The boxes of the Services and their clients, each with its place. */
import type { Rect } from '../../../pictures/figure/geometry';
import { serviceName } from '../../../pictures/services/services';
import type { Tables } from '../../../state/store.svelte';
import { t } from '../../../text/index.svelte';
import type { PodRecord } from '../../../wire';
import { type Layout, MOST_IN_CHAIN, servicePlaces } from '../layout/layout';
import type { Memory } from '../memory';
import { applicationOf, ownWordsOf } from '../workers/pods';
import { atMost, chainOf, clientsLink, inSteadyOrder, type Link } from './chain';

/** `isLow`: it has room only for its name. `shorter`: what can stand for a title that does not fit. */
export type PlacedLink = Link & { rect: Rect; isLow: boolean; shorter: string[] };

const TWO_LINES = 2.5;

export function rowOf(layout: Layout, memory: Memory, pods: readonly PodRecord[], tables: Tables): PlacedLink[] {
  if (layout.services.h === 0) return [];
  const services = inSteadyOrder([...tables.table('availability').values()], memory.needs);
  memory.needs = new Map(services.map(({ service, needs }) => [service, needs]));
  const hasRoom = !layout.isUpright && services.length > 0 && services.length < MOST_IN_CHAIN;
  const first = hasRoom ? services[0]!.service : '';
  const link = first ? clientsLink(first, [...tables.table('traffic').values()], tables.table('pod')) : undefined;
  if (link) memory.clients = { of: first, link };
  const known = memory.clients?.of === first ? memory.clients.link : undefined;
  const seen = link ?? known;
  const own = pods.filter((pod) => applicationOf(pod) === seen?.application);
  const count = own.filter(({ actual }) => actual === 'running').length;
  const clients =
    seen && own.length > 0
      ? { ...seen, box: { ...seen.box, state: t('overview.clients', { count }), address: `pod:${own[0]!.uid}` } }
      : link;
  const places = servicePlaces(layout, services.length + Number(hasRoom));
  const links = atMost(chainOf(services, !!clients), places.length);
  const ownWords = ownWordsOf(services.map(({ service }) => service));
  return [...(hasRoom ? [clients] : []), ...links].flatMap((link, at) => {
    if (!link) return [];
    const shorter = link.service
      ? [serviceName(link.service), ...ownWords.get(link.service)!]
      : [link.brief].filter(Boolean);
    return [{ ...link, rect: places[at]!, isLow: places[at]!.h < TWO_LINES, shorter }];
  });
}
