<!-- The Services of a chain, with the requests between them. -->
<script lang="ts">
  import BoxView from '../../pictures/figure/BoxView.svelte';
  import Chips from '../../pictures/figure/Chips.svelte';
  import { t } from '../../text/index.svelte';
  import CallLine from './CallLine.svelte';
  import type { Chain } from './chain';

  const { chain }: { chain: Chain } = $props();
</script>

<div class="row flex middle items-center" data-testid="service-row">
  {#each chain.links as { box, service, isCalled }, at (box.id)}
    {#if isCalled}<CallLine {service} />{:else if at > 0}<i class="apart"></i>{/if}
    <BoxView {box} />
  {/each}
  {#if chain.chips.length > 0}<span class="name muted nowrap">{t('service.all')}</span><Chips
      chips={chain.chips}
    />{/if}
</div>

<style>
  .row :global(.fig-box) {
    flex: none;
    padding-block: 0.15em;
    gap: 0;
  }

  .row :global(.fig-title) {
    font-size: 1em;
  }

  .row :global(.fig-chips) {
    justify-content: start;
    width: auto;
    max-width: none;
  }

  .apart {
    flex: 0 1 2em;
  }

  .name {
    margin-right: 0.6em;
  }
</style>
