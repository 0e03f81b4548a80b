<script lang="ts">
  import { t, tryText } from '../../text/index.svelte';
  import { wordsOf } from '../../parts/decision/matrix';
  import { explaining } from './explaining.svelte';

  const LARGEST = 10;
  const before = $derived(new Map(explaining.weightsBefore));
  const nameOf = (plugin: string) => tryText(`sched.plugin.${plugin}`, wordsOf(plugin));

  function weigh(plugin: string, typed: string): void {
    const weight = Math.round(Number(typed));
    if (Number.isFinite(weight) && weight >= 0 && weight <= 100) explaining.weigh(plugin, weight);
  }
</script>

<div class="weights scroll cover" data-testid="explain-weights">
  <p class="muted">{t('explain.weights.hint', { scheduler: explaining.scheduler })}</p>
  <ul class="grid gap-4">
    {#each explaining.weights as [plugin, weight] (plugin)}
      <li class={['grid items-center rounded-small pad-6-8', { changed: before.has(plugin) && before.get(plugin) !== weight }]}>
        <span class="name break-anywhere full-row">{nameOf(plugin)} <span class="mono muted tight">{plugin}</span></span>
        <input class="w-full" type="range" min="0" max={Math.max(LARGEST, weight)} value={weight} aria-label={t('explain.weight', { plugin })} oninput={(event) => weigh(plugin, event.currentTarget.value)} data-testid="weight-{plugin}" />
        <input class="mono on-ground" type="number" min="0" max="100" value={weight} aria-label={t('explain.weight.number', { plugin })} onchange={(event) => weigh(plugin, event.currentTarget.value)} />
        <span class="muted nowrap">{weight === 0 ? t('explain.weight.off') : before.has(plugin) && before.get(plugin) !== weight ? t('explain.weight.was', { weight: before.get(plugin) ?? 0 }) : ''}</span>
      </li>
    {:else}
      <li class="muted grid items-center rounded-small pad-6-8">{t('explain.weights.none')}</li>
    {/each}
  </ul>
</div>

<style>
  .weights {
    padding: var(--space-12) var(--space-16);
  }

  ul {
    margin-top: var(--space-12);
  }

  li {
    grid-template-columns: minmax(0, 1fr) 4.2rem 4.5rem;
    gap: var(--space-2) var(--space-12);
    border-left: 0.25rem solid transparent;
  }

  .changed {
    border-color: var(--brass);
    background: var(--card);
  }

  input[type='range'] {
    height: 1.6rem;
    accent-color: var(--brass);
  }
</style>
