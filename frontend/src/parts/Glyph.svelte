<script lang="ts">
  import type { Protocol } from '../wire';
  import { colourOf, PROTOCOLS, SHAPES } from './protocols';

  const { protocol, size = 1.1, hollow = false }: { protocol: Protocol | null; size?: number; hollow?: boolean } = $props();
  const shape = $derived(protocol ? SHAPES[PROTOCOLS[protocol].shape] : SHAPES.ring);
</script>

<svg class={['block rigid', { hollow }]} viewBox="-15 -15 30 30" style:width="{size}rem" style:height="{size}rem" style:color={colourOf(protocol)} aria-hidden="true">
  <path d={shape} />
</svg>

<style>
  svg {
    fill: currentcolor;
  }

  .hollow {
    fill: none;
    stroke: currentcolor;
    stroke-width: 3;
  }
</style>
