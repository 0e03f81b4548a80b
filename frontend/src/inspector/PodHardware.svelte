<!-- What a Pod has for itself on its node: exclusive CPUs, and devices with their health. -->
<script lang="ts">
  import '../text/later';
  import Facts from '../parts/Facts.svelte';
  import { RUNTIMES } from '../parts/runtimes';
  import DeviceLine from '../pictures/stage/inside/DeviceLine.svelte';
  import { Items } from '../pictures/stage/inside/items';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import type { PodRecord } from '../wire';

  const { pod }: { pod: PodRecord } = $props();
  const items = $derived(new Items(store.table('interior').values(), ...['kubelet', ...RUNTIMES].map((name) => `${pod.node}/${name}`)));
  const devices = $derived(items.one('devices')?.devices.filter((device) => device.uid === pod.uid) ?? []);
  const containers = $derived(items.parts('sandbox').flatMap((sandbox) => (sandbox.uid === pod.uid ? sandbox.containers : [])));
  const pinned = $derived(containers.filter((container) => container.state === 'running' && container.setup?.cpus));
</script>

{#if pinned.length > 0}
  <section data-testid="pod-cpus">
    <h4>{t('inspect.exclusiveCpus')}</h4>
    <Facts>
      {#each pinned as { id, name, setup } (id)}
        <dt class="mono">{name}</dt>
        <dd><b class="mono">{setup?.cpus}</b>{#if setup?.cpus_of_pod}{' '}<span class="muted">{t('inspect.sharedInPod')}</span>{/if}</dd>
      {/each}
    </Facts>
  </section>
{/if}
{#if devices.length > 0}
  <section data-testid="pod-devices">
    <h4>{t('inside.devices')}</h4>
    {#each devices as device (`${device.resource} ${device.name}`)}
      <DeviceLine {device}>{#if device.healthy}<span>{t('inspect.healthy')}</span>{/if}</DeviceLine>
    {/each}
  </section>
{/if}
