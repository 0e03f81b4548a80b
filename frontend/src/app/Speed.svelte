<script lang="ts">
  import { backend } from '../backends/current';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { type PaceChoice, paceChoice as mode, paceFactor as factor } from './clock.svelte';

  const FACTORS = [0.001, 0.01, 0.1, 0.25, 0.5, 1, 2, 5, 10, 60, 300, 1000];
  const MODES: PaceChoice[] = !backend.isLive ? ['cinematic', 'real-time', 'fastest'] : ['cinematic', 'messages', 'real-time', 'fastest'];
  const factors = $derived(FACTORS.includes(factor.value) ? FACTORS : [...FACTORS, factor.value].sort((a, b) => a - b));
</script>

<div class="flex gap-8">
  <select class="weight-600"
    hidden={store.prepared !== ''}
    aria-label={t('speed.label')}
    data-testid="speed-mode"
    value={mode.value}
    onchange={(event) => mode.choose(event.currentTarget.value as PaceChoice)}
  >
    {#each MODES as mode (mode)}<option value={mode}>{t(!backend.isLive && mode === 'cinematic' ? 'saved.pace' : `speed.${mode}`)}</option>{/each}
  </select>
  {#if mode.value === 'real-time'}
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
