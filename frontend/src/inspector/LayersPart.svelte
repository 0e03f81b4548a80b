<script lang="ts">
  import Facts from '../parts/Facts.svelte';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { clockText, durationText } from '../text/format';
  import { tryText, t } from '../text/index.svelte';
  import '../text/later';
  import type { Layer } from '../wire';

  const { layers }: { layers: Layer[] } = $props();
  /** The parts of a printed rule that stand out: where it is, and what it does. */
  const CHAIN_OR_TARGET = /(^-A \S+|^-> \S+|-j .*|\b(?:(?:jump|goto) [^\s,]+|(?<!-)dnat .*|masquerade fully-random|(?:drop|reject)(?= comment|$)))/;
  const bad = (key: string) => ['held', 'dropped', 'refused'].includes(key);
</script>

<section class="grid gap-6" data-testid="inspector-layers">
  <h4>{t('layer.title')}</h4>
  {#each layers as layer (layer.name)}
    <details class="rounded on-card" open data-layer={layer.name}>
      <summary>{t(`layer.${layer.name}`)}</summary>
      <Facts>
        {#each layer.facts as fact, i (i)}
          {const rule = $derived(fact.key === 'matched')}
          {#if !rule || layer.facts[i - 1]?.key !== fact.key}<dt class={{ wide: rule }}>{tryText(`layer.key.${fact.key}`, fact.key)}</dt>{/if}
          <dd class={['mono', { wide: rule, 'leading-tight': rule, 'text-red': bad(fact.key) }]}>
            {#if rule}{#each fact.text.split(CHAIN_OR_TARGET) as piece, at (at)}<span class={{ muted: at % 2 === 0, 'weight-600': at % 2 === 1 }}>{piece}</span>{/each}
            {:else}{fact.text}{/if}
            {#if fact.ns !== null}
              {#if fact.key === 'latency'}{durationText(fact.ns)}
              {:else}<button class="link" onclick={() => store.scrubTo(fact.ns!)}>{clockText(fact.ns)}</button>{#if fact.ns > store.ns}{' '}<span class="later text-brass">{t('inspect.later')}</span>{/if}{/if}
            {/if}
            {#if fact.event !== null}<button class="link" onclick={() => route.choose({ kind: 'event', id: fact.event! })}>{t('inspect.event', { id: fact.event })}</button>{/if}
          </dd>
        {/each}
      </Facts>
    </details>
  {/each}
</section>

<style>
  /* A printed rule needs both columns. */
  .wide {
    grid-column: 1 / -1;
  }

  dd.wide {
    padding-left: var(--space-8);
    border-left: var(--stroke-strong) solid var(--line);
  }

  details {
    padding: var(--space-6) var(--space-12);
    border: var(--stroke) solid var(--line);
    border-left: 0.3rem solid var(--shade);
    --shade: var(--grey);
  }

  [data-layer='connection'] {
    --shade: var(--teal);
  }

  [data-layer='way'] {
    --shade: var(--pink);
  }

  [data-layer='call'] {
    --shade: var(--blue);
  }

  [data-layer='content'] {
    --shade: var(--brass);
  }

  details :global(dd) {
    letter-spacing: -0.03em;
  }

  .later {
    
    font-family: var(--font);
    letter-spacing: 0;
  }
</style>
