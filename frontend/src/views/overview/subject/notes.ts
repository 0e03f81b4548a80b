/** What a ReplicaSet, a budget, a waiting Pod and a volume say in one line. Pure functions. */
import { t } from '../../../text/index.svelte';
import type { AppRecord, BudgetRecord, PodRecord, VolumeRecord } from '../../../wire';
import { firstFitting } from '../layout/rects';
import type { Note } from '../troubles';
import { amountOf } from './amounts';

/** `listed`: the Pods that are ready according to the API, which may not know yet that some have stopped. */
export function readyText(ready: number, wanted: number, listed: number, room: number): string {
  if (ready + wanted === 0) return t('subject.zero');
  const unnoticed = listed > ready && firstFitting([t('subject.listed', { listed, ready })], room);
  return unnoticed || t(ready > wanted ? 'subject.surplus' : 'subject.ready', { ready, wanted });
}

export function evictionNote({ allowed }: BudgetRecord, refused: readonly string[]): Note {
  if (refused.length === 0)
    return { text: t('subject.allows', { count: allowed }), tone: allowed > 0 ? 'plain' : 'wait' };
  const text = t('subject.refuses', { pods: refused.join(', ') });
  return { text, brief: t('subject.refuses.brief', { count: refused.length }), tone: 'bad', icon: 'cross' };
}

/** Of a Pod that the scheduler has found no node for. Its requests are named only if some node has too little for them. */
export function pendingNote({ cpu_milli, memory_bytes, message }: PodRecord): Note {
  const amounts = [
    message.includes('Insufficient cpu') && `${cpu_milli / 1000} CPU`,
    message.includes('Insufficient memory') && amountOf(Math.round(memory_bytes / 2 ** 20), 'memory'),
  ].filter(Boolean);
  const brief = t('subject.pending.brief');
  const text = amounts.length > 0 ? t('subject.pending', { amounts: amounts.join(', ') }) : brief;
  return { text, brief, tone: 'wait', icon: 'dots' };
}

/** `pods` use the claim. One that waits on another node than the volume's is what holds things up. */
export function attachmentNote(claim: AppRecord, volume: VolumeRecord | undefined, pods: readonly PodRecord[]): Note {
  if (!volume) return { text: t('subject.unbound', { phase: claim.state }), tone: 'wait', icon: 'dots' };
  const [node, ...more] = volume.attached;
  const wanted = pods.find((pod) => pod.node && !pod.terminating && !volume.attached.includes(pod.node))?.node;
  if (node && wanted) {
    const text = t('subject.held', { node, wanted });
    return { text, brief: t('subject.held.brief', { node }), tone: 'bad', icon: 'cross' };
  }
  if (node)
    return { text: t('subject.attached', { node: more.length > 0 ? `${node} +${more.length}` : node }), tone: 'plain' };
  if (volume.attaching[0]) return { text: t('subject.attaching', { node: volume.attaching[0] }), tone: 'wait' };
  const user = pods.find(({ running }) => running > 0)?.node;
  return { text: user ? t('subject.mounted', { node: user }) : t('subject.unused'), tone: 'plain' };
}
