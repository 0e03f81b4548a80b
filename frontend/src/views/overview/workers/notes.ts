/** What a worker says of itself: its state, its faults, its conditions and its taints. Pure functions. */
import { pressures } from '../../../pictures/stage/pressures';
import { t } from '../../../text/index.svelte';
import type { NodeRecord } from '../../../wire';
import type { Machine, Note } from '../troubles';

/** These only repeat a condition, or a cordon. */
const TOLD = /^node\.kubernetes\.io\/(unschedulable|not-ready|unreachable|\w+-pressure):NoSchedule$/;

/** The causes come before what Kubernetes has made of them. `isBesideKubectl`: in the words that kubectl prints. */
export function statesOf({ host, troubles }: Machine, node: NodeRecord | undefined, isBesideKubectl = false): Note[] {
  const notes = [...troubles];
  if (!node) notes.push({ text: t('overview.noNode'), tone: 'wait', icon: 'minus' });
  else if (node.ready !== 'True') notes.push({ text: 'NotReady', tone: 'bad', icon: 'cross' });
  else if (isBesideKubectl && !host.up) notes.push({ text: 'API: Ready', tone: 'wait' });
  for (const text of pressures(node?.taints ?? [], false)) notes.push({ text, tone: 'wait', icon: 'bell' });
  if (node?.unschedulable)
    notes.push({ text: isBesideKubectl ? 'SchedulingDisabled' : t('overview.cordoned'), tone: 'wait', icon: 'cordon' });
  return notes;
}

export function taintsOf(node: NodeRecord | undefined): Note[] {
  return (node?.taints ?? [])
    .filter((taint) => !TOLD.test(taint))
    .map((taint) => {
      const brief = taint.replace(/^[^=:]*\//, '');
      return { text: `taint ${brief}`, brief, whole: `taint ${taint}`, tone: 'plain', icon: 'shield' };
    });
}

/** Several notes as one, which has the look of the first. */
export function joined(notes: readonly Note[]): Note | undefined {
  const [first] = notes;
  if (!first || notes.length === 1) return first;
  return {
    ...first,
    text: notes.map(({ text }) => text).join(', '),
    brief: `${first.brief ?? first.text} +${notes.length - 1}`,
    whole: notes.map(({ text, whole }) => whole ?? text).join(', '),
  };
}

/** One note on each line; the last line takes all that are left. */
export const onLines = (notes: readonly Note[], lines: number): Note[] =>
  notes.length <= lines ? [...notes] : lines < 1 ? [] : [...notes.slice(0, lines - 1), joined(notes.slice(lines - 1))!];
