<script lang="ts">
  import { backend } from '../backends/current';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { type PaceChoice, paceChoice as mode, paceFactor as factor } from './clock.svelte';

  /** `isBrief`: only the speed, without the choice of a pace. */
  const { isBrief = false }: { isBrief?: boolean } = $props();
  const STORY_FACTORS = [0.5, 0.75, 1, 1.5, 2, 4];
  const FACTORS = [0.001, 0.01, 0.1, 0.25, 0.5, 1, 2, 5, 10, 60, 300, 1000];
  const MODES: PaceChoice[] = !backend.isLive ? ['cinematic', 'real-time', 'fastest'] : ['cinematic', 'messages', 'real-time', 'fastest'];
  const offered = $derived(mode.value === 'real-time' ? FACTORS : STORY_FACTORS);
  const factors = $derived(offered.includes(factor.value) ? offered : [...offered, factor.value].sort((a, b) => a - b));
</script>

<div class="flex gap-8">
  <select class="weight-600"
    hidden={store.prepared !== '' || isBrief}
    aria-label={t('speed.label')}
    data-testid="speed-mode"
    value={mode.value}
    onchange={(event) => mode.choose(event.currentTarget.value as PaceChoice)}
  >
    {#each MODES as mode (mode)}<option value={mode}>{t(!backend.isLive && mode === 'cinematic' ? 'saved.pace' : `speed.${mode}`)}</option>{/each}
  </select>
  {#if mode.value === 'real-time' || (mode.value === 'cinematic' && !store.prepared)}
    <select class="weight-600"
      aria-label={t('speed.label')}
      data-testid="speed-factor"
      value={String(factor.value)}
      onchange={(event) => factor.choose(Number(event.currentTarget.value))}
    >
      {#each factors as factor (factor)}<option value={String(factor)}>{t('speed.rate', { rate: factor })}</option>{/each}
    </select>
  {/if}
</div>

<style>
  select {
    height: 2.5rem;
  }
</style>
