/** The arrows of requests and DNS queries. Pure functions. */
import { arrow } from '../../pictures/figure/make';
import { groupBy } from '../../model/groupBy';
import { localize } from '../../text/index.svelte';
import type { Arrow, TrafficRecord } from '../../wire';
import { isRefused } from './applications';

const MOST_BETWEEN_TWO = 4;
const ROUTE_TONES = ['blue', 'violet', 'orange', 'teal'] as const;

/** Requests are counted where they ended. `stopsOf`: the boxes that a request passed, from its client to there. */
export function requestArrows(traffic: readonly TrafficRecord[], stopsOf: (way: TrafficRecord) => string[]): Arrow[] {
  const routes = [...new Set(traffic.filter(({ protocol, asked, ended }) => protocol === 'traffic' && asked && ended === 'ok').map(({ asked }) => asked))].sort();
  const legs = traffic.flatMap((way) => {
    const stops = stopsOf(way).filter((stop, index, all) => stop !== all[index - 1]);
    return stops.slice(1).map((target, index) => legOf(way, stops[index]!, target, index === 0, index === stops.length - 2, routes.length > 1 && way.ended === 'ok' ? ROUTE_TONES[routes.indexOf(way.asked)] : undefined));
  });
  const merged = [...groupBy(legs, ({ source, target, label, tone }) => JSON.stringify([source, target, label, tone])).values()].map((same) => {
    const count = same.reduce((sum, leg) => sum + leg.count, 0);
    const { isFirst, isLast, ...leg } = same[0]!;
    if (leg.label) return { ...leg, count: isLast ? count : 1, isFirst };
    return { ...leg, count: 1, isFirst, label: isLast ? `×${count}` : '' };
  });
  const shown = [...groupBy(merged, ({ source, target }) => `${source} ${target}`).values()].flatMap((between) => between.slice(-MOST_BETWEEN_TWO));
  const firsts = shown.filter(({ isFirst }) => isFirst);
  const isSequence = firsts.length > 1 && traffic.some(({ protocol }) => protocol === 'dns') && firsts.every(({ source }) => source === firsts[0]!.source);
  return shown.map((each) => {
    const { isFirst, ...leg } = each;
    return { ...leg, number: isFirst && isSequence ? firsts.indexOf(each) + 1 : 0 };
  });
}

/** The answer stands at the client, a reason where the request was refused. `routeTone`: tells it from requests for other hosts or paths. */
function legOf(way: TrafficRecord, source: string, target: string, isFirst: boolean, isLast: boolean, routeTone?: Arrow['tone']): Arrow & { isFirst: boolean; isLast: boolean } {
  const [refused, result] = [isRefused(way), localize(way.result).replace(': ', ':\n')];
  const question = isFirst && (way.protocol === 'dns' || !way.client.startsWith('pod:')) ? way.asked : isFirst && routeTone ? way.asked.replace(/^[^/]*/, '') : '';
  const label = [question, (refused ? isLast : isFirst) ? result : ''].filter(Boolean).join('\n');
  const isBad = refused || (way.ended === 'error' && (isFirst || isLast));
  return { ...arrow(source, target, { label, count: way.count, tone: isBad ? 'bad' : way.protocol === 'dns' ? 'teal' : (routeTone ?? 'ok'), refused: refused && isLast, dashed: refused }), isFirst, isLast };
}
