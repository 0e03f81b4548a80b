<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { localize, t } from '../../text/index.svelte';
  import type { SafetyRecord } from '../../wire';

  const { safety }: { safety: SafetyRecord } = $props();
  let opened = $state<string | null>(null);
  const broken = $derived(safety.lamps.filter((invariant) => invariant.broken_ns !== null));
  const shown = $derived(opened === null ? broken : safety.lamps.filter((invariant) => invariant.property === opened));
  const number = $derived(new Intl.NumberFormat(settings.language));
</script>

<section class="safety relative" aria-label={t('raft.safety')} data-testid="safety">
  <div class="toolbar">
    <h3>{t('raft.safety')}</h3>
    {#each safety.lamps as invariant (invariant.property)}
      <button
        class={['invariant inline-aligned nowrap border rounded-card on-card gap-8', { red: invariant.broken_ns !== null }]}
        aria-expanded={opened === invariant.property}
        data-testid="invariant-{invariant.property}"
        data-broken={invariant.broken_ns !== null}
        onclick={() => (opened = opened === invariant.property ? null : invariant.property)}
      >
        <i class="centered text-ok circle"><Icon name={invariant.broken_ns === null ? 'tick' : 'cross'} size={0.9} /></i>{t(`raft.invariant.${invariant.property}`)}
      </button>
    {/each}
  </div>
  {#each shown as invariant (invariant.property)}
    <div class={['popup more keep-words gap-4', { red: invariant.broken_ns !== null }]} data-testid="invariant-more">
      <p><strong class="mono">{invariant.property}</strong> {t(`raft.says.${invariant.property}`)}</p>
      {#if invariant.broken_ns === null}
        <p class="muted">{t('raft.holds', { since: clockText(safety.since_ns), checks: number.format(invariant.checks), at: clockText(Math.min(safety.told_ns, store.ns)) })}</p>
      {:else}
        <p class="counter flex text-red weight-600 gap-6"><Icon name="cross" size={1} />{t('raft.broken', { at: clockText(invariant.broken_ns) })} {localize(invariant.example ?? '')}</p>
      {/if}
    </div>
  {/each}
</section>

<style>
  h3 {
    margin-right: var(--space-6);
  }

  .invariant {
    padding: var(--space-2) var(--space-12) var(--space-2) var(--space-4);
  }

  .invariant:hover,
  .invariant[aria-expanded='true'] {
    border-color: var(--line-strong);
    background: var(--card-high);
  }

  i {
    width: 1.35rem;
    height: 1.35rem;
    background: color-mix(in srgb, var(--ok) 24%, var(--card));
    box-shadow: var(--shadow-halo) color-mix(in srgb, var(--ok) calc(50% * var(--glow)), transparent);
  }

  .invariant.red {
    border: var(--stroke-strong) solid var(--red);
    font-weight: 650;
  }

  .red i {
    background: var(--red);
    color: var(--on-red);
  }

  .more {
    top: calc(100% + 0.4rem);
    left: 0;
    max-width: 62rem;
  }

  .more.red {
    position: static;
    margin-top: var(--space-8);
    border: var(--stroke-strong) solid var(--red);
  }

  .counter :global(svg) {
    margin-top: var(--space-4);
  }
</style>
