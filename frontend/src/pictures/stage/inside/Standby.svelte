<script lang="ts">
  import { fullName } from '../../../parts/names';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import type { ComponentRecord } from '../../../wire';
  import { open } from '../opened.svelte';

  /** Shown on a standby: that it waits, and who leads. */
  const { record }: { record: ComponentRecord | undefined } = $props();
  const leader = $derived.by(() => {
    for (const other of store.table('component').values()) if (other.name === record?.name && other.leader && other.state === 'running') return other;
    return undefined;
  });
</script>

{#if record?.leader === false}
  <p class="toolbar card">
    {t('inside.standby')}
    {#if leader && leader.id !== record.id}<button class="button" onclick={() => open({ kind: 'component', id: leader.id })}>{t('inside.openLeader', { name: fullName(leader.id) })}</button>{/if}
  </p>
{/if}

<style>
  p {
    margin-bottom: var(--space-16);
    border: var(--stroke) dashed var(--line-strong);
  }
</style>
