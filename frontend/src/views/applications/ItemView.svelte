<!-- One object of a column, in the longest wording that fits its place. -->
<script lang="ts">
  import { attributeOf } from '../../pictures/figure/addresses';
  import Opener from '../../pictures/figure/Opener.svelte';
  import Sign from '../../pictures/figure/Sign.svelte';
  import { hueOf, signOf } from '../../pictures/figure/tones';
  import { styleOf } from '../overview/layout/rects';
  import type { Placed } from './columnLayout';
  import { wordingOf } from './wording';

  const { item, rect, form, role }: Placed = $props();
  const { kind, name, state } = $derived(wordingOf({ item, rect, form, role }));
</script>

<div
  class={['item', role, form, item.tone, { 'fig-box': role !== 'head' }]}
  style="{styleOf(rect)};--hue:{hueOf(item.tone)}"
  data-thing={item.id}
  data-tone={item.tone}
  {...attributeOf(item.address)}
>
  <Opener address={item.address} name="{item.kind} {item.name} {item.states[0] ?? ''}" />
  {#if role === 'pod'}<i class="stripe absolute no-pointer"></i>{/if}
  {#if form !== 'dot'}
    <span class="words">
      {#if kind}<span class="muted rigid">{kind}</span>{/if}
      <b class="clip weight-650">{name}</b>
    </span>
  {/if}
  <span class="words state hue rigid">
    <Sign name={signOf(item.tone)} />{#if state}<span class="clip">{state}</span>{/if}
  </span>
</div>

<style>
  .item {
    position: absolute;
    display: flex;
    flex-direction: row;
    align-items: center;
    justify-content: space-between;
    gap: 0;
    padding: 0 0.45em;
    border-width: max(1px, 0.08em);
    border-radius: 0.4em;
  }

  .words {
    display: flex;
    align-items: center;
    gap: 0.3em;
    min-width: 0;
    max-width: 100%;
    white-space: nowrap;
  }

  .full {
    flex-direction: column;
    align-items: start;
    justify-content: center;
  }

  .entry {
    align-items: center;
    border-width: max(2px, 0.1em);
    border-radius: 1.1em;
  }

  .entry.pink {
    background: var(--card);
  }

  .pod {
    padding: 0 0.3em 0 0.7em;
  }

  .pod.dot {
    justify-content: center;
    padding: 0 0 0 0.35em;
  }

  /* What is healthy is quiet, so that trouble stands out. */
  .pod.ok {
    border-color: var(--line);
    background: var(--card);
  }

  .pod.ok .state span {
    color: var(--muted);
  }

  .stripe {
    inset: 0.2em auto 0.2em 0.12em;
    width: 0.32em;
    border-radius: 0.2em;
    background: var(--app);
  }
</style>
