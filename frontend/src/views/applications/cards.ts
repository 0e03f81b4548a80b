/** Many applications at once: one card for each, by namespace. Pure functions. */
import { border, box, line } from '../../pictures/figure/make';
import { groupBy } from '../../model/groupBy';
import { serviceAddress } from '../../pictures/services/services';
import { t } from '../../text/index.svelte';
import type { AppRecord, Box, Graph, Line, TrafficRecord } from '../../wire';
import { type Application, concerns, type Deployed, leadsTo, podsOf, type Selection } from './applications';
import { chipsOf, livePodBox, objectBox, shortened } from './boxes';

const MOST_CARDS = 60;
const MOST_CHIPS = 6;
const MOST_LETTERS = 17;
const TIES = { service: 'pink', ingress: 'blue', policy: 'violet', claim: 'orange' } as const;

/** What else belongs to an application, by kind. */
function tiesOf(others: readonly AppRecord[]): Line[] {
  return Object.entries(TIES).flatMap(([role, tone]) => {
    const all = others.filter((each) => each.role === role);
    return all.length > 0 ? [line(`${role === 'claim' ? t('apps.claim') : all[0]!.kind}${all.length > 1 ? ` ×${all.length}` : ''}`, { tone })] : [];
  });
}

function resultsOf(traffic: readonly TrafficRecord[]): Line[] {
  const sum = (isOk: boolean) => traffic.reduce((total, { ended, count }) => total + ((ended === 'ok') === isOk ? count : 0), 0);
  return [...(sum(true) ? [line(t('apps.answered', { count: sum(true) }), { tone: 'ok' })] : []), ...(sum(false) ? [line(t('apps.failed', { count: sum(false) }), { tone: 'bad' })] : [])];
}

function cardOf(application: Application, lines: Line[]): Box | null {
  const [{ top, name }, pods] = [application, podsOf(application)];
  const title = shortened(name, MOST_LETTERS);
  if (top) return objectBox(top, { title, lines, chips: chipsOf(pods, MOST_CHIPS, false) });
  return pods[0] ? { ...livePodBox(pods[0]), kind: 'Pod', title, lines } : null;
}

export function cardsGraph({ applicationAt }: Deployed, { applications, others }: Selection, traffic: readonly TrafficRecord[], perRow: number): Graph {
  const tied = new Set<AppRecord>();
  const cards = applications.slice(0, MOST_CARDS).flatMap((application) => {
    const near = others.filter((other) => concerns(other, application));
    const own = [...near, ...others.filter((other) => near.some((service) => leadsTo(other, service)))];
    for (const each of own) tied.add(each);
    const received = traffic.filter(({ server, service }) => (server ? applicationAt.get(server) === application : near.some(({ address }) => address === serviceAddress(service))));
    const card = cardOf(application, [...tiesOf(own), ...resultsOf(received)]);
    return card ? [{ namespace: application.namespace, card }] : [];
  });
  const loose = others.filter((other) => !tied.has(other)).slice(0, Math.max(0, MOST_CARDS - applications.length));
  cards.push(...loose.map((other) => ({ namespace: other.namespace, card: objectBox(other, { title: shortened(other.name, MOST_LETTERS), round: other.role === 'service' }) })));
  const spaces = [...groupBy(cards, ({ namespace }) => namespace)].map(([name, same]) => (
    border(`namespace:${name}`, `${t('apps.namespace')} ${shortened(name)}`, same.map(({ card }) => card), { per_row: perRow })
  ));
  const left = applications.length > MOST_CARDS ? [box('left', t('apps.left', { count: applications.length - MOST_CARDS }), { faint: true })] : [];
  return { form: 'graph', columns: [[...spaces, ...left]], arrows: [] };
}
