<!-- The three things to try while the cluster is at rest. -->
<script lang="ts">
  import { fault } from '../../actions/actions';
  import { groupBy } from '../../model/groupBy';
  import { shortHost } from '../../parts/names';
  import { ADDON_NAMESPACES } from '../../parts/namespaces';
  import { shortPodName } from '../../pictures/stage/pods';
  import { settings } from '../../settings/settings.svelte';
  import { access } from '../../state/access.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { FaultRequest } from '../../wire';
  import { startPod } from '../commands';
  import { playOrPause } from '../transport';

  /** Where a crash shows most: at the Service with the fewest Pods, or else at the smallest application. */
  const worker = $derived.by(() => {
    const workers = [...store.table('host').values()]
      .filter(({ role, up }) => role === 'worker' && up)
      .map(({ name }) => name);
    const pods = [...store.table('pod').values()].filter(
      ({ namespace, node }) => !ADDON_NAMESPACES.test(namespace) && workers.includes(node ?? ''),
    );
    const served = new Set([...store.table('app').values()].flatMap(({ endpoints }) => endpoints));
    const groups = groupBy(
      pods.some(({ uid }) => served.has(uid)) ? pods.filter(({ uid }) => served.has(uid)) : pods,
      (pod) => shortPodName(pod).app,
    );
    return [...groups.values()].sort((a, b) => a.length - b.length)[0]?.[0]?.node ?? workers[0];
  });
  const leader = $derived([...store.table('component').values()].find(({ name, leader }) => name === 'etcd' && leader));

  function crash(request: FaultRequest): void {
    if (store.pace.paused) playOrPause();
    void fault(request);
  }
</script>

{#if store.run && store.live && !store.restoring && !exercise.record && access.may('faults')}
  {#if !settings.phone}<b class="muted text-18 nowrap">{t('first.title')}</b>{/if}
  <button class="button" data-testid="first-pod" onclick={startPod}>{t('first.pod')}</button>
  {#if worker}
    <button class="button" data-testid="first-crash" onclick={() => crash({ fault: 'crash-host', host: worker })}>
      {t('overview.crash', { name: shortHost(worker, 15) })}
    </button>
  {/if}
  {#if leader}
    <button
      class="button"
      data-testid="first-leader"
      onclick={() => crash({ fault: 'crash-process', component: leader.id })}
    >
      {t('first.leader')}
    </button>
  {/if}
{/if}
