/** Keeps columns, ReplicaSets and Pods in their places while others come and go. Pure functions. */
import { slotsOf } from '../overview/layout/seats';
import type { Column, PodSet, Workload } from './columns';
import type { Ends } from './mapLayout';

export interface Seats {
  /** The columns from left to right. */
  order: readonly string[];
  /** All calls that have been seen between them. An application without Pods makes none, and must not move for that. */
  calls: readonly Ends[];
  /** The sets of each column, and the Pods of each set. A slot may still name one that is gone. */
  slots: ReadonlyMap<string, readonly string[]>;
}

export const NO_SEATS: Seats = { order: [], calls: [], slots: new Map() };
const MOST_SETS = 3;

export const setsKey = (column: string): string => `sets of ${column}`;

export function seatsOf(before: Seats, columns: readonly Column[], present: readonly Ends[]): Seats {
  const ids = columns.map(({ id }) => id);
  const calls = [...new Map([...before.calls, ...present].map((ends) => [ends.join(' '), ends])).values()].filter(
    (ends) => ends.every((id) => ids.includes(id)),
  );
  const slots = columns.flatMap(({ id, workload }): [string, string[]][] =>
    workload
      ? [
          [setsKey(id), setSlots(before.slots.get(setsKey(id)), workload)],
          ...workload.sets.map((set): [string, string[]] => [
            set.id,
            podSlots(before.slots.get(set.id), set, workload.replicas),
          ]),
        ]
      : [],
  );
  const known = [...new Set([...before.order.filter((id) => ids.includes(id)), ...ids])];
  return { order: callersFirst(known, calls), calls, slots: new Map(slots) };
}

function callersFirst(ids: readonly string[], calls: readonly Ends[]): string[] {
  const left = new Set(ids);
  const order: string[] = [];
  while (left.size > 0) {
    const isCalled = (id: string) => calls.some(([source, target]) => target === id && left.has(source));
    const next = [...left].find((id) => !isCalled(id)) ?? [...left][0]!;
    left.delete(next);
    order.push(next);
  }
  return order;
}

/** A ReplicaSet that has been scaled to nothing stays until the next one needs its slot. */
function setSlots(before: readonly string[] | undefined, { sets }: Workload): string[] {
  const idsOf = (isRetired: boolean) => sets.filter((set) => set.isRetired === isRetired).map(({ id }) => id);
  const active = idsOf(false).slice(-MOST_SETS);
  return slotsOf(before ?? [...active, ...idsOf(true)].slice(0, 2), active);
}

/** A Pod moves only if it is beyond the slots that its set needs, into a gap. */
function podSlots(before: readonly string[] = [], { pods }: PodSet, replicas: number): string[] {
  const ids = pods.map(({ id }) => id);
  return slotsOf(before.slice(0, Math.max(replicas, ids.length)), ids);
}
