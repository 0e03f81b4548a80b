<script lang="ts">
  import Countdown from '../../parts/Countdown.svelte';
  import { store } from '../../state/store.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Line } from '../../wire';
  import Opener from './Opener.svelte';
  import Sign from './Sign.svelte';
  import { hueOf, signOf } from './tones';

  const { chips }: { chips: readonly Line[] } = $props();
  const nameOf = ({ text, address }: Line) => localize(text) || (store.table('pod').get(address.replace(':', '/'))?.name ?? address.replace(/^\w+:/, ''));
</script>

{#if chips.length > 0}
  <div class="fig-chips">
    {#each chips as chip, index (index)}
      <span class={['fig-chip', { mono: chip.mono, 'fig-struck': chip.struck }]} style:--hue={hueOf(chip.tone)} data-tone={chip.tone}>
        <Sign name={signOf(chip.tone)} />{localize(chip.text)}{#if chip.text}<Countdown address={chip.address} brief />{/if}<Opener address={chip.address} name={nameOf(chip)} />
      </span>
    {/each}
  </div>
{/if}
