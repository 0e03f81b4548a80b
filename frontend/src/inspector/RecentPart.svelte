<script lang="ts">
  import { flowTitle } from '../parts/flows';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { clockText } from '../text/format';
  import { t } from '../text/index.svelte';
  import '../text/later';

  const flows = $derived(
    [...store.table('flow').values()]
      .filter((flow) => flow.kind === 'request' || flow.kind === 'fault' || flow.kind === 'election' || flow.kind === 'eviction')
      .sort((a, b) => b.flow - a.flow)
      .slice(0, 8),
  );
</script>

{#if flows.length > 0}
  <section>
    <h4>{t('inspect.recent')}</h4>
    <ol class="grid gap-4">
      {#each flows as flow (flow.id)}
        <li>
          <button class="list-row grid" onclick={() => route.choose({ kind: 'flow', id: flow.flow })} data-testid="recent-flow">
            <span class="clip"><b class={flow.kind}>{t(`events.flow.${flow.kind}`)}</b> {flowTitle(flow)}</span>
            <span class="mono muted">{clockText(flow.started_ns)} · {t('inspect.messages', { count: flow.steps })}</span>
          </button>
        </li>
      {/each}
    </ol>
  </section>
{/if}

<style>
  b {
    color: var(--blue);
    margin-right: var(--space-4);
  }

  .fault,
  .eviction {
    color: var(--red-ink);
  }

  .election {
    color: var(--violet);
  }
</style>
