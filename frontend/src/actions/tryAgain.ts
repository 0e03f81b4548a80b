/** Repeats faults and drains in a branch from just before them, after one change of a workload. */
import { type Api, apiOf } from '../state/api';
import { localize, t } from '../text/index.svelte';
import type { Improvement } from '../wire';
import { fork } from './branches';

const LOOK_MS = 300;
/** Of virtual time. */
const LONGEST_ROLLOUT_NS = 300e9;

interface Workload {
  apiVersion: string;
  kind: string;
  metadata: { generation: number };
  spec: { replicas: number };
  status: { observedGeneration?: number; replicas?: number; updatedReplicas?: number; readyReplicas?: number };
}

export async function tryAgain({ resource, namespace, name, spec, label, from_ns, steps }: Improvement): Promise<void> {
  const run = apiOf((await fork(from_ns - 1, localize(label))).id);
  const read = async () => (await run.object(resource, namespace, name)).object as unknown as Workload;
  const { apiVersion, kind, metadata } = await read();
  const named = { apiVersion, kind, metadata: { namespace, name } };
  await run.control({ action: 'play' });
  const { results } = await run.apply(JSON.stringify({ ...named, spec }), JSON.stringify(named));
  if (results[0]?.verb === 'failed')
    throw new Error(t('deploy.failed', { object: results[0].object, message: results[0].message }));
  while (!isRolledOut(await read(), metadata.generation)) {
    if ((await nowOf(run)) > from_ns + LONGEST_ROLLOUT_NS) throw new Error(t('again.notReady', { name }));
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
  }
  await run.repeat({ steps });
}

function isRolledOut({ metadata, spec, status }: Workload, before: number): boolean {
  const counts = [status.replicas, status.updatedReplicas, status.readyReplicas];
  return (
    metadata.generation > before &&
    status.observedGeneration === metadata.generation &&
    counts.every((count) => count === spec.replicas)
  );
}

async function nowOf(run: Api): Promise<number> {
  return (await run.branches()).find(({ id }) => id === run.branch)?.now_ns ?? 0;
}
