<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { shortObject } from '../../../parts/names';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import { open } from '../opened.svelte';
  import { POD_LOOKS, podLook } from '../pods';
  import { findPod } from './goto';

  /** A link to a Pod, by uid or by "namespace/name"; the latter is also shown when the Pod is gone. */
  const { uid = '', pod = '' }: { uid?: string; pod?: string } = $props();
  const found = $derived(findPod(uid || pod));
  const record = $derived(found ? store.table('pod').get(`pod/${found}`) : undefined);
  const look = $derived(record ? podLook(record) : null);
  const name = $derived(shortObject(record ? `${record.namespace}/${record.name}` : pod));
</script>

{#if look && found}
  <button class={['pod inline-aligned max-w-full weight-600 gap-6 rounded tinted', { off: look === 'pending' || look === 'off' }]} style:--hue={POD_LOOKS[look].colour} title="{pod} · {t(`pod.${look}`)}" onclick={() => open({ kind: 'pod', id: found })}>
    <Icon name={POD_LOOKS[look].icon} size={1} tone="hue" /><span class="clip">{name}</span><span class="sr">{t(`pod.${look}`)}</span>
  </button>
{:else}
  <span class="pod gone inline-aligned max-w-full weight-600 clip muted rounded tinted" style:--hue="var(--grey)" title={pod}>{name}</span>
{/if}

<style>
  .pod {
    min-height: 2rem;
    padding: var(--space-2) var(--space-12);
  }

  .off {
    border-style: dashed;
  }

  .gone {
    border-style: dotted;
  }
</style>
