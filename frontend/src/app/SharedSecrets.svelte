<!-- Says how many values of Secrets a shared run leaves out and what that changes, and offers to include them. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { access } from '../state/access.svelte';
  import { serverFile } from '../state/api';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import '../text/later';
  import type { SharedOutcome } from '../wire';

  let { count, firstNs, includes = $bindable() }: { count: number; firstNs: number; includes: boolean } = $props();
  let outcome = $state<SharedOutcome['outcome'] | 'checking'>('checking');
  const parent = $derived(store.branches.find(({ id }) => id === store.branch?.parent));
  /** A branch also has the values that were supplied before it was forked. */
  const areOwn = $derived(
    access.isOwnHere && (!parent || parent.owner === store.branch?.owner || firstNs >= (store.branch?.forked_ns ?? 0)),
  );

  onMount(() => {
    serverFile(currentBranch.path('/api/run/outcome'))
      .then(async (reply) => (outcome = ((await reply.json()) as SharedOutcome).outcome))
      .catch(() => (outcome = 'unknown'));
  });
</script>

<div class={['notice grid gap-8 leading-wide', { brass: !includes && outcome !== 'changed' && outcome !== 'unknown' }]}>
  <p role="status" data-testid="share-secrets">
    {#if includes}{t('sharing.included', { count })}{:else}{t('sharing.leftOut', { count })}
      {t(`sharing.${outcome}`)}{/if}
  </p>
  {#if areOwn}<label class="check">
      <input type="checkbox" bind:checked={includes} data-testid="share-include" />{t('sharing.include')}
    </label>{/if}
</div>

<style>
  div {
    margin-top: var(--space-12);
  }
</style>
