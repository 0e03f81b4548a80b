/** The arrows of requests and DNS queries. Pure functions. */
import { arrow } from '../../pictures/figure/make';
import { groupBy } from '../../model/groupBy';
import { localize } from '../../text/index.svelte';
import type { Arrow, TrafficRecord } from '../../wire';
import { isRefused } from './applications';

const MOST_BETWEEN_TWO = 4;

/** `stopsOf`: the boxes that a request passed, from its client to where it ended. */
export function requestArrows(traffic: readonly TrafficRecord[], stopsOf: (way: TrafficRecord) => string[]): Arrow[] {
  const legs = traffic.flatMap((way) => {
    const stops = stopsOf(way).filter((stop, index, all) => stop !== all[index - 1]);
    return stops.slice(1).map((target, index) => legOf(way, stops[index]!, target, index === 0, index === stops.length - 2));
  });
  const merged = [...groupBy(legs, ({ source, target, label, tone }) => JSON.stringify([source, target, label, tone])).values()].map((same) => {
    const count = same.reduce((sum, leg) => sum + leg.count, 0);
    const { isFirst, isLast, ...leg } = same[0]!;
    if (leg.label) return { ...leg, count, isFirst };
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

/** The answer stands at the client, a reason where the request was refused. */
function legOf(way: TrafficRecord, source: string, target: string, isFirst: boolean, isLast: boolean): Arrow & { isFirst: boolean; isLast: boolean } {
  const [refused, result] = [isRefused(way), localize(way.result).replace(': ', ':\n')];
  const question = isFirst && (way.protocol === 'dns' || !way.client.startsWith('pod:')) ? way.asked : '';
  const label = [question, (refused ? isLast : isFirst) ? result : ''].filter(Boolean).join('\n');
  const isBad = refused || (way.ended === 'error' && isFirst);
  return { ...arrow(source, target, { label, count: way.count, tone: isBad ? 'bad' : way.protocol === 'dns' ? 'teal' : 'ok', refused: refused && isLast, dashed: refused }), isFirst, isLast };
}
