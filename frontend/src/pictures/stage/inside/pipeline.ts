/** The API server's request pipeline as a row of stages, and the position of a request in it. */
import type { DisplayText } from '../../../wire';
import type { Item, PartOf } from './items';

export type RequestPart = PartOf<'request'>;

/** In order of execution. */
export const STAGES = [
  'TLS',
  'authentication',
  'priority and fairness',
  'authorization',
  'handler',
  'mutating admission',
  'validation',
  'validating admission',
  'storage',
  'delivery',
] as const;
export type StageName = (typeof STAGES)[number];

/** The last part of its text key. */
export type StageKey = 'TLS' | 'authentication' | 'priority-and-fairness' | 'authorization' | 'handler' | 'decoding' | 'mutating-admission' | 'validation' | 'validating-admission' | 'storage' | 'delivery' | 'connect' | 'watch' | 'reaction';

export function stageKey(stage: string): StageKey {
  return stage.replaceAll(' ', '-') as StageKey;
}

/** The state of a stage: its result, or whether the request skips it, has not reached it or is there now.
 * Delivery is `unfollowed` for the writes of the cluster's own components. */
export type Mark = 'allow' | 'deny' | 'changed' | 'pass' | 'skipped' | 'ahead' | 'here' | 'unfollowed';

export interface Cell {
  stage: StageName;
  mark: Mark;
  reason: DisplayText;
}

/** Steps that share a column: the handler decodes the body, and delivery is all that follows storage. */
const COLUMN: Record<string, StageName> = { decoding: 'handler', connect: 'delivery', watch: 'delivery', reaction: 'delivery' };

export function columnOf(stage: string): StageName | undefined {
  return STAGES.find((name) => name === (COLUMN[stage] ?? stage));
}

/** The column of the request at this instant; STAGES.length: it has been answered. */
export function placeOf(request: RequestPart): number {
  if (request.code !== null) return STAGES.length;
  const last = request.stages.at(-1);
  return last ? STAGES.indexOf(columnOf(last.stage) ?? 'storage') : 0;
}

const READS = ['get', 'list', 'watch'];

export function cellsOf(request: RequestPart): Cell[] {
  const place = placeOf(request);
  const verdicts = new Map(request.stages.map((verdict) => [columnOf(verdict.stage), verdict]));
  return STAGES.map((stage, column) => {
    const verdict = verdicts.get(stage);
    const waits = request.code === null && column === place;
    if (waits) return { stage, mark: 'here', reason: verdict?.reason ?? '' };
    if (verdict) return { stage, mark: verdict.verdict, reason: verdict.reason };
    const isStored = request.code !== null && request.code < 400 && verdicts.has('storage') && !READS.includes(request.verb);
    if (stage === 'delivery' && request.by_cluster && isStored) return { stage, mark: 'unfollowed', reason: '' };
    return { stage, mark: column > place ? 'ahead' : 'skipped', reason: '' };
  });
}

/** The results of the stages in their order, but first those in the column of `step`, then the refusal: in a low window, only
 * the beginning is visible. */
export function importantFirst(stages: RequestPart['stages'], step = ''): RequestPart['stages'] {
  const weight = ({ stage, verdict }: RequestPart['stages'][number]) => (step && columnOf(stage) === columnOf(step) ? 2 : Number(verdict === 'deny'));
  return stages.toSorted((a, b) => weight(b) - weight(a));
}

/** Newest first; requests without an answer come before the others. */
export function laneOrder(a: RequestPart, b: RequestPart): number {
  return Number(a.code !== null) - Number(b.code !== null) || b.started_ns - a.started_ns;
}

/** The requests to draw: always the one whose reasons are shown, then the others. */
export function lanesOf(requests: readonly Item<'request'>[], shown: Item<'request'> | undefined, most: number): Item<'request'>[] {
  const sorted = requests.toSorted((a, b) => laneOrder(a.part, b.part));
  const seen = sorted.slice(0, most);
  return !shown || seen.includes(shown) ? seen : [shown, ...seen.slice(0, most - 1)];
}

/** The request whose reasons are shown: the chosen one, else the newest of a person, else the newest; if possible, one that has
 * the `step`. */
export function shownRequest(all: readonly Item<'request'>[], event: number | null, step = ''): Item<'request'> | undefined {
  const having = all.filter(({ part }) => part.stages.some(({ stage }) => stage === step));
  const requests = having.length > 0 ? having : all;
  const newest = (items: readonly Item<'request'>[]) => items.toSorted((a, b) => b.part.started_ns - a.part.started_ns)[0];
  return all.find(({ part }) => part.event === event) ?? newest(requests.filter(({ part }) => !part.by_cluster)) ?? newest(requests);
}

/** Responses by verb and status code, as rows of a table. */
export interface AnswerRow {
  verb: string;
  counts: { code: number; count: number }[];
  total: number;
}

export function answerRows(part: PartOf<'answers'> | undefined): AnswerRow[] {
  const rows = new Map<string, AnswerRow>();
  for (const { verb, code, count } of part?.counts ?? []) {
    const row = rows.get(verb) ?? { verb, counts: [], total: 0 };
    row.counts.push({ code, count });
    row.total += count;
    rows.set(verb, row);
  }
  return [...rows.values()].sort((a, b) => b.total - a.total);
}
