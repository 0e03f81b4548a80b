<script lang="ts">
  import { localize } from '../../text/index.svelte';
  import type { Listing } from '../../wire';
  import { useFit } from './fit.svelte';
  import Reserved from './Reserved.svelte';
  import { hueOf } from './tones';

  const { listing: now, versions }: { listing: Listing; versions: readonly (Listing | undefined)[] } = $props();
  const fit = useFit();
  const marks = $derived(new RegExp(`(${now.marked.filter(Boolean).map((word) => word.replace(/[^\p{L}\p{N}\s]/gu, (sign) => `[${/[\\\]^]/.test(sign) ? '\\' : ''}${sign}]`)).join('|') || '(?!)'})`, 'u'));
</script>

{#snippet marked(text: string)}{#each text.split(marks) as piece, index (index)}{#if index % 2}<mark class="weight-650">{piece}</mark>{:else}{piece}{/if}{/each}{/snippet}

<div class="grid listing-room">
  <Reserved {now} {versions}>
    {#snippet children(listing)}
      <div class={['listing mono on-bar', { upright: fit.upright }]} data-testid="listing" data-thing="listing">
        {#if listing.command}<p class="weight-650">{'$ '}{@render marked(listing.command)}</p>{/if}
        {#each listing.lines as line, index (index)}
          <p class={{ 'fig-struck': line.struck }} style:color={line.tone === 'plain' && listing.marked.length === 0 ? undefined : hueOf(line.tone)}>{@render marked(localize(line.text))}</p>
        {/each}
      </div>
    {/snippet}
  </Reserved>
</div>

<style>
  .listing-room {
    place-content: center;
  }

  .listing {
    padding: 0.6em 0.9em;
    border: 0.1em solid var(--line-strong);
    border-radius: 0.6em;
    line-height: 1.42;
  }

  p {
    white-space: pre;
  }

  .upright p {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }

  mark {
    border-radius: 0.2em;
    background: var(--ink);
    box-shadow: 0 0 0 0.1em var(--ink);
    color: var(--ground);
  }
</style>
