/** The map beside a task: only the workers, with the names and details that a student has to read and type. Pure functions. */
import { line } from '../../pictures/figure/make';
import { localize, t } from '../../text/index.svelte';
import type { Box, DetailsRecord, PodRecord } from '../../wire';
import { widthOfCard } from './details';
import type { Details } from './layout/inside';
import { spelledOut } from './workers/pods';

export interface Task {
  withCpu: boolean;
  /** When the last change was made. What it has added is marked, and what it has removed stays crossed out. */
  changedNs: number;
  lines: DetailsRecord['lines'];
}

/** A Pod without a node has a low card, so its details follow its state. */
export function taskBox(pod: PodRecord, { changedNs, lines }: Task): Box {
  const made = spelledOut(pod);
  const details = lines[made.id] ?? [];
  const restarts = pod.restarts > 0 ? [t('apps.restarts', { count: pod.restarts })] : [];
  return {
    ...made,
    title: pod.name,
    added: pod.created_ns >= changedNs,
    state: [localize(made.state), ...restarts, ...(pod.node ? [] : details)].join(' · '),
    lines: pod.node ? details.map((text) => line(text)) : [],
  };
}

/** A card has room for this much from the start, so that it need not grow with each new state. */
const USUAL_CARD = 15;
const PADDING_LINES = 0.25;

export function detailsOfTask(task: Task, pods: readonly PodRecord[]): Details {
  const cards = pods.filter(({ node }) => node).map((pod) => taskBox(pod, task));
  return {
    parts: 'none',
    bars: task.withCpu ? ['cpu'] : [],
    notes: 2,
    pods: 0,
    cards: 0,
    card: Math.max(USUAL_CARD, ...cards.map(widthOfCard)),
    cardLines: PADDING_LINES + Math.max(0, ...cards.map(({ lines }) => lines.length)),
  };
}
