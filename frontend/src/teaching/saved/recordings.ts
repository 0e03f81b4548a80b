/** Pure functions on the recording that a file holds. */
import type { ChapterText } from '../../model/recording';
import { type Passage, passagesOf } from '../../player/passages';
import type { Batch, Pace, RecordSnapshot } from '../../wire';

const JOINED_MS = 2000;
const SAME_PACE = 1.3;

/** The state after some batches. */
export function stateAfter(snapshot: RecordSnapshot, batches: readonly Batch[]): RecordSnapshot {
  const records = new Map(snapshot.records.map((record) => [record.id, record]));
  for (const { id, record } of batches.flatMap(({ changes }) => changes)) {
    if (record) records.set(id, record);
    else records.delete(id);
  }
  const now_ns = batches.at(-1)?.stretch.to_ns ?? snapshot.now_ns;
  return {
    ...snapshot,
    now_ns,
    records: [...records.values()],
    messages: [...snapshot.messages, ...batches.flatMap(({ messages }) => messages)].filter(({ arrives_ns }) => arrives_ns > now_ns),
    marks: [...snapshot.marks, ...batches.flatMap(({ marks }) => marks)],
    pace: batches.findLast(({ pace }) => pace)?.pace ?? snapshot.pace,
  };
}

/** Up to an instant, and without what only a server needs: other people's branches, an exercise's goals, measured rates. */
export function trimmed({ snapshot, batches }: ChapterText, untilNs: number): ChapterText {
  const steady = (pace: Pace): Pace => ({ ...pace, rate: 0, waiting_requests: 0 });
  let last = JSON.stringify(steady(snapshot.pace));
  const kept = batches.filter(({ stretch }) => stretch.to_ns <= untilNs).map((batch): Batch => {
    const pace = batch.pace && JSON.stringify(steady(batch.pace)) !== last ? steady(batch.pace) : null;
    if (pace) last = JSON.stringify(pace);
    const stretch = { ...batch.stretch, wall_ms: Number(batch.stretch.wall_ms.toPrecision(3)) };
    return { ...batch, seq: 0, stretch, pace, digest: null, branches: null, changes: batch.changes.filter(({ record }) => record?.type !== 'exercise') };
  });
  const records = snapshot.records.filter(({ type }) => type !== 'exercise');
  return { snapshot: { ...snapshot, records, branches: [], pace: steady(snapshot.pace), run: { ...snapshot.run, branch: 'main' } }, batches: kept };
}

/** Joins batches that play at about the same pace. Changes and messages have their own instants. */
export function joined(batches: readonly Batch[]): Batch[] {
  const rate = ({ stretch }: Batch) => (stretch.to_ns - stretch.from_ns) / stretch.wall_ms;
  const groups: Batch[][] = [];
  let groupMs = 0;
  for (const batch of batches) {
    const group = groups.at(-1);
    const ratio = group ? rate(batch) / rate(group[0]!) : NaN;
    const fits = group && !batch.pace && groupMs < JOINED_MS && ratio < SAME_PACE && ratio > 1 / SAME_PACE;
    if (fits) group.push(batch);
    else groups.push([batch]);
    groupMs = (fits ? groupMs : 0) + batch.stretch.wall_ms;
  }
  return groups.map((group) => ({
    ...group[0]!,
    stretch: { from_ns: group[0]!.stretch.from_ns, to_ns: group.at(-1)!.stretch.to_ns, wall_ms: Number(group.reduce((sum, { stretch }) => sum + stretch.wall_ms, 0).toPrecision(4)) },
    changes: group.flatMap(({ changes }) => changes),
    messages: group.flatMap(({ messages }) => messages),
    outcomes: group.flatMap(({ outcomes }) => outcomes),
    marks: group.flatMap(({ marks }) => marks),
  }));
}

/** The captions of all scenes that were played. */
export function captionsIn({ snapshot, batches }: ChapterText, endNs: number): Passage[] {
  const changes = [...snapshot.records.map((record) => ({ t_ns: snapshot.now_ns, id: record.id, record })), ...batches.flatMap((batch) => batch.changes)];
  return passagesOf(changes.flatMap(({ t_ns, id, record }) => (id === 'scene' ? { t: t_ns, record } : []))).map((each) => ({ ...each, toNs: Math.min(each.toNs, endNs) }));
}
