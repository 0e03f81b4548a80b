<script lang="ts">
  import { memberHost } from '../../parts/names';
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import type { QuorumRecord } from '../../wire';
  import { sayingTheSame } from './raft';

  /** Which members could win an election, and why the others could not. */
  const { quorum }: { quorum: QuorumRecord } = $props();
  const groups = $derived(sayingTheSame(quorum.voters, settings.language));
</script>

<details class="card keep-words" open={quorum.state !== 'held'} data-testid="who-can-win">
  <summary>{t('raft.whoCanWin')}</summary>
  <dl class="grid gap-2 above-6">
    {#each groups as group (group.names)}
      <dt class={['weight-650', { 'text-red': group.down }]}>{group.members.map(memberHost).join(', ')}</dt>
      <dd class="muted">{group.why}</dd>
    {/each}
  </dl>
</details>

<style>
  dd {
    margin-bottom: var(--space-6);
  }
</style>
