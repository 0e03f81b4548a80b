<script lang="ts">
  import { onMount } from 'svelte';
  import AnimationButton from './AnimationButton.svelte';
  import Glyph from '../parts/Glyph.svelte';
  import { player } from '../player/player.svelte';
  import { route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
  import { narrator } from '../pictures/narration/narration.svelte';

  const sentence = $derived(narrator.current);
  let words = $state<HTMLElement>();
  let width = $state(0);
  onMount(() => narrator.start());

  // A sentence that is too long for one line is set smaller, in two lines.
  $effect(() => {
    if (!words || !sentence.text || !width) return;
    words.dataset.lines = '1';
    if (words.scrollWidth > words.clientWidth) words.dataset.lines = '2';
  });
</script>

<!-- Hidden while a scene's caption or the lecture's messages are shown. -->
<div class="narration {sentence.tone} aligned weight-600 gap-12 text-18 max-w-full border on-card" class:silent={player.on} bind:clientWidth={width}>
  <p class="aligned grow gap-12 min-w-0" role="status" aria-live="polite" data-testid="narration" data-tone={sentence.tone} title={sentence.text}>
    {#if sentence.protocol}<Glyph protocol={sentence.protocol} />{:else}<i class="rigid circle"></i>{/if}
    <span class="clip" bind:this={words} data-lines="1">{sentence.text}</span>
  </p>
  {#if sentence.more}
    <button class="button small rigid nowrap" data-testid="more-problems" onclick={() => route.choose({ kind: 'problems', id: 'all' })}>{t('say.now.more', { more: sentence.more })}</button>
  {/if}
  <AnimationButton />
</div>

<style>
  .narration {
    justify-self: center;
    min-width: min(34rem, 100%);
    height: 2.75rem;
    padding: 0 var(--space-24);
    border-radius: var(--radius-pill);
  }

  .narration > :global(button) {
    border-radius: var(--radius-pill);
  }

  .narration > :global(button:last-child) {
    margin-right: calc(var(--space-6) - var(--space-24));
  }

  .silent {
    visibility: hidden;
  }

  .narration :global([data-lines='2']) {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    font-size: var(--text-16);
    line-height: 1.2;
    white-space: normal;
  }

  .narration i {
    width: 0.7rem;
    height: 0.7rem;
    background: var(--brass);
  }

  .calm i {
    background: var(--grey);
  }

  .good i {
    background: var(--ok);
  }

  .bad {
    background: color-mix(in srgb, var(--red) 16%, var(--card));
    border-color: color-mix(in srgb, var(--red) 60%, transparent);
  }

  .bad i {
    border-radius: var(--radius-small);
    rotate: 45deg;
    background: var(--red);
  }
</style>
