/** What a worker's notes say about refused evictions, and about the subject's leaks and volumes. Pure functions. */
import { podTitle } from '../../../pictures/figure/make';
import type { Tables } from '../../../state/store.svelte';
import { t } from '../../../text/index.svelte';
import type { Note } from '../troubles';
import { appsOf, type Focus, isLeaking } from './focus';

const podsAt = (uids: readonly string[], tables: Tables) =>
  uids.flatMap((uid) => tables.table('pod').get(`pod/${uid}`) ?? []);

/** A refusal holds up a drain, so it stays whatever the subject is. */
function refusals(worker: string, tables: Tables): Note[] {
  const uids = [...tables.table('budget').values()].flatMap(({ refused }) => refused);
  const pods = podsAt([...new Set(uids)], tables).filter(({ node }) => node === worker);
  if (pods.length === 0) return [];
  const text = t('subject.stays', { pod: pods.map(podTitle).join(', ') });
  return [{ text, brief: t('subject.stays.brief'), tone: 'bad', icon: 'shield' }];
}

export function workerNotes(worker: string, focus: Focus | null, tables: Tables): Note[] {
  const pods = podsAt(focus?.pods ?? [], tables);
  const volumes = appsOf('claim', pods, tables).flatMap((claim): Note[] => {
    const volume = tables.table('volume').get(`volume/${claim.namespace}/${claim.name}`);
    const isUsed = pods.some((pod) => pod.node === worker && appsOf('claim', [pod], tables).includes(claim));
    const { name } = claim;
    if (volume?.attached.includes(worker))
      return [{ text: t('subject.here', { name }), brief: name, tone: isUsed ? 'plain' : 'wait', icon: 'disk' }];
    if (!volume || !isUsed) return [];
    return volume.attached.length + volume.attaching.length > 0
      ? [{ text: t('subject.awaited', { name }), brief: t('subject.awaited.brief'), tone: 'wait', icon: 'disk' }]
      : [{ text: name, tone: 'plain', icon: 'disk' }];
  });
  const leaks = pods
    .filter((pod) => pod.node === worker && isLeaking(pod, tables))
    .map((pod): Note => ({
      text: t('subject.leaks', { pod: podTitle(pod) }),
      brief: t('overview.leak-memory'),
      tone: 'wait',
      icon: 'bell',
    }));
  return [...refusals(worker, tables), ...leaks, ...volumes];
}
