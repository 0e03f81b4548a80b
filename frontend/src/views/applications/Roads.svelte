<!-- The calls between applications, each with a dot that travels when there are new requests. -->
<script lang="ts">
  import ArrowLine from '../../pictures/figure/ArrowLine.svelte';
  import { alongPath, type Point } from '../../pictures/figure/geometry';
  import { arrow } from '../../pictures/figure/make';
  import Traveller from '../../pictures/figure/Traveller.svelte';
  import type { Road } from './map';

  /** `ways`: in pixels, in the order of the roads. */
  const { roads, ways, bend }: { roads: readonly Road[]; ways: readonly Point[][]; bend?: 'x' | undefined } = $props();
</script>

<svg class="fig-lines cover h-full w-full no-pointer" aria-hidden="true">
  {#each roads as { source, target, count, isBroken }, at (`${source} ${target}`)}
    <ArrowLine
      arrow={arrow(source, target, { tone: isBroken ? 'bad' : count > 0 ? 'pink' : 'plain', dashed: count === 0 })}
      points={ways[at]!}
      {bend}
    />
  {/each}
</svg>
{#each roads as { source, target, count, isBroken }, at (`${source} ${target}`)}
  {#if count > 0}<Traveller points={alongPath(ways[at]!, bend)} beat={count} tone={isBroken ? 'bad' : 'pink'} />{/if}
{/each}
