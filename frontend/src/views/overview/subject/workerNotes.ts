/** What the subject adds to a worker's notes: a refused eviction, a leak, and the volumes that are attached there. Pure functions. */
import { podTitle } from '../../../pictures/figure/make';
import type { Tables } from '../../../state/store.svelte';
import { t } from '../../../text/index.svelte';
import type { Note } from '../troubles';
import { appsOf, budgetOf, type Focus, isLeaking } from './focus';

export function workerNotes(worker: string, focus: Focus, tables: Tables): Note[] {
  const pods = focus.pods.flatMap((uid) => tables.table('pod').get(`pod/${uid}`) ?? []);
  const refused = pods.filter(({ uid, node }) => node === worker && budgetOf(pods, tables)?.refused.includes(uid));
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
  const refusals = refused.map((pod): Note => ({
    text: t('subject.stays', { pod: podTitle(pod) }),
    brief: t('subject.stays.brief'),
    tone: 'bad',
    icon: 'shield',
  }));
  const leaks = pods
    .filter((pod) => pod.node === worker && isLeaking(pod, tables))
    .map((pod): Note => ({
      text: t('subject.leaks', { pod: podTitle(pod) }),
      brief: t('overview.leak-memory'),
      tone: 'wait',
      icon: 'bell',
    }));
  return [...refusals, ...leaks, ...volumes];
}
