/** Prepares the server's logs for the viewer. */
import type { PodLogFailure, PodLogLine, PodLogs } from '../../wire';

const MOST_MARKS = 10; // in one line

export interface Reading {
  question: string;
  logs: PodLogs;
  /** The lines were read before the failure. */
  isStale: boolean;
}

/** When a followed log fails, its lines stay on the screen, as they do in a terminal. */
export function readingAfter(last: Reading | null, question: string, logs: PodLogs): Reading {
  const hasFailed = logs.lines.length === 0 && logs.failures.length > 0;
  if (!hasFailed || last?.question !== question || last.logs.lines.length === 0)
    return { question, logs, isStale: false };
  return { question, logs: { ...last.logs, failures: logs.failures }, isStale: true };
}

/** One failure for each reason, and how many other Pods share it. */
export function byReason(failures: readonly PodLogFailure[]): { first: PodLogFailure; others: number }[] {
  const groups = new Map<string, { first: PodLogFailure; others: number }>();
  for (const failure of failures) {
    const reason = JSON.stringify(failure.reason);
    const group = groups.get(reason);
    if (group) group.others += 1;
    else groups.set(reason, { first: failure, others: 0 });
  }
  return [...groups.values()];
}

/** Gives each line a key that stays when lines are added. Several lines of a Pod may have the same time. */
export function keyed(lines: readonly PodLogLine[]): [string, PodLogLine][] {
  const counts = new Map<string, number>();
  return lines.map((line) => {
    const key = `${line.pod} ${line.t_ns}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return [`${key} ${counts.get(key)}`, line];
  });
}

/** Splits a text so that every second part is a match. */
export function aroundMatches(text: string, search: string): string[] {
  if (search === '') return [text];
  const parts = text.split(new RegExp(`(${search.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i'));
  return [...parts.slice(0, 2 * MOST_MARKS), parts.slice(2 * MOST_MARKS).join('')].slice(0, parts.length);
}
