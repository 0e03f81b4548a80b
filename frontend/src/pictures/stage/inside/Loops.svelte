<!-- A list of control loops, and beside it the chosen one, or the latest action of each. -->
<script lang="ts">
  import { t } from '../../../text/index.svelte';
  import LoopCard from './LoopCard.svelte';
  import type { Loop } from './loops';

  const { loops }: { loops: Loop[] } = $props();
  let name = $state('');
  const chosen = $derived(loops.find((loop) => loop.name === name));
  const active = $derived(loops.filter(({ work }) => work && (work.acts.length > 0 || work.failure)));

  let root = $state<HTMLElement>();
  function choose(next: string): void {
    name = next;
    root?.closest('.scroll')?.scrollTo({ top: 0 });
  }
</script>

<div class="loops grid items-start gap-16" bind:this={root}>
  <nav class="scroll" aria-label={t('inside.loops')} data-testid="loop-list">
    <button class="list-row weight-600" aria-pressed={!chosen} onclick={() => choose('')}>{t('inside.latestActions')}</button>
    {#each loops as loop (loop.name)}
      {const count = $derived(loop.work?.acted ?? 0)}
      <button class="list-row between" aria-pressed={loop === chosen} data-testid="open-loop-{loop.name}" onclick={() => choose(loop.name)}>
        <span class={['mono text-start', { 'text-red': loop.work?.failure }]}>{loop.name}</span>
        <span class="muted nowrap" title={t('inside.actedCount', { count })}>{count || '–'}</span>
      </button>
    {/each}
  </nav>
  {#if chosen}
    <LoopCard loop={chosen} />
  {:else}
    <div class="grid gap-16 tiles">
      {#each active as loop (loop.name)}<LoopCard {loop} onopen={() => choose(loop.name)} />{:else}<p class="muted">{t('inside.noLoops')}</p>{/each}
    </div>
  {/if}
</div>

<style>
  .loops {
    grid-template-columns: 21rem minmax(0, 1fr);
  }

  nav {
    position: sticky;
    top: 0;
    max-height: 100cqh;
  }
</style>
