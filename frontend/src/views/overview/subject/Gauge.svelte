<!-- What a Pod uses. The bar ends at its limit, and a tick marks its request. Without either, there is nothing to compare. -->
<script lang="ts">
  import { hueOf } from '../../../pictures/figure/tones';
  import type { Use } from './rows';

  const { use }: { use: Use } = $props();
  const NEAR_LIMIT = 0.85;
  const { request, limit, isKilled } = $derived(use);
  const used = $derived(isKilled ? limit : use.used);
  /** Without a limit, the bar has room for three times the request, and an open end. */
  const end = $derived(limit || Math.max(3 * request, 1.1 * used, 1));
  const tone = $derived(limit && used >= NEAR_LIMIT * limit ? 'bad' : request && used > request ? 'wait' : 'ok');
</script>

<span
  class={['gauge relative grow', { unseen: request + limit === 0, limited: limit > 0 }]}
  data-testid="gauge"
  data-used={used}
  data-tone={tone}
>
  <i class="used absolute" style:width="{Math.min(100, (100 * used) / end)}%" style:background={hueOf(tone)}></i>
  {#if request > 0}<i class="tick absolute" style:left="{(100 * request) / end}%"></i>{/if}
</span>

<style>
  .gauge {
    min-width: 2em;
    height: var(--thickness, 0.7em);
    margin-right: 0.25em;
    background: color-mix(in srgb, var(--line) 45%, transparent);
  }

  .used {
    inset: 0 auto 0 0;
  }

  .tick,
  .limited::after {
    position: absolute;
    inset-block: -0.18em;
    width: 0.16em;
    background: var(--ink);
  }

  .limited::after {
    left: 100%;
    background: var(--red-ink);
    content: '';
  }
</style>
