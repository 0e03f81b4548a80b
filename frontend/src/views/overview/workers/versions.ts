/** Tells the versions of an application apart while it has Pods of more than one. Pure functions. */
import { groupBy } from '../../../model/groupBy';
import type { AppRecord, PodRecord } from '../../../wire';
import { applicationOf } from './pods';

export interface Version {
  isOld: boolean;
  /** The image's tag; empty if the versions differ in something else. */
  tag: string;
}

/** By uid. `pods` are sorted by age. */
export function versionsOf(pods: readonly PodRecord[], apps: ReadonlyMap<string, AppRecord>): Map<string, Version> {
  const found = new Map<string, Version>();
  const rolled = pods.filter(
    ({ owner, revision, phase }) => owner && revision && phase !== 'Failed' && phase !== 'Succeeded',
  );
  for (const own of groupBy(rolled, applicationOf).values()) {
    if (own.every(({ revision }) => revision === own[0]!.revision)) continue;
    const rank = ({ namespace, owner }: PodRecord) => apps.get(`app/${namespace}/${owner}`)?.revision ?? 0;
    const newest = own.reduce((best, pod) => (rank(pod) >= rank(best) ? pod : best));
    const differ = own.some(({ tag }) => tag !== newest.tag);
    for (const { uid, revision, tag } of own)
      found.set(uid, { isOld: revision !== newest.revision, tag: differ ? tag : '' });
  }
  return found;
}
