<script lang="ts">
  /** A pointer that the back row can see, or a pen. Its lines go with the step, or when it is put away. */
  import { teaching } from '../actions/teaching.svelte';

  let at = $state<{ x: number; y: number } | null>(null);
  let lines = $state<string[]>([]);

  function move({ clientX: x, clientY: y, buttons }: PointerEvent): void {
    at = { x, y };
    if (teaching.tool === 'pen' && buttons === 1 && lines.length > 0) lines[lines.length - 1] += `L${x} ${y}`;
  }
</script>

<svelte:window onpointermove={move} />

<svg class={['h-full w-full', { 'no-pointer': teaching.tool === 'pointer' }]} data-testid="pen" aria-hidden="true" onpointerdown={({ clientX: x, clientY: y }) => lines.push(`M${x} ${y}h0`)}>
  {#each lines as line, index (index)}<path d={line} />{/each}
  {#if at}<circle cx={at.x} cy={at.y} r={teaching.tool === 'pen' ? 5 : 14} />{/if}
</svg>

<style>
  svg {
    position: fixed;
    z-index: 15;
    inset: 0;
    cursor: none;
    touch-action: none;
  }

  path {
    fill: none;
    stroke: var(--red);
    stroke-width: 5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  circle {
    fill: var(--red);
    stroke: var(--ink);
    stroke-width: 2;
    opacity: 0.85;
  }
</style>
