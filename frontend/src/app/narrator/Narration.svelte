<!-- The one line that narrates. Its height is fixed, so that no sentence moves the picture. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import Glyph from '../../parts/Glyph.svelte';
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { narrator } from '../../pictures/narration/narration.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { access } from '../../state/access.svelte';
  import { expectation } from '../../state/expectation.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import AnimationButton from './AnimationButton.svelte';
  import Offers from './Offers.svelte';
  import Remedies from './Remedies.svelte';

  /** In rem, from the largest: a long sentence takes more lines of smaller type. */
  const SIZES = [1.75, 1.5, 1.3, 1.15, 1];
  const sentence = $derived(narrator.current);
  const tells = $derived(access.may('why'));
  const isAtRest = $derived(
    narrator.problems === 0 && !narrator.consequence && !expectation.current && !store.isBehind,
  );
  let words = $state<HTMLElement>();
  let width = $state(0);
  let isLong = $state(false);
  let isWanted = $state(false);
  onMount(() => narrator.start());

  $effect(() => {
    void [sentence.text, width, settings.rem];
    const line = words;
    if (!line) return;
    isLong = !SIZES.slice(settings.phone ? 2 : presentation.on ? 0 : 1).some((size) => {
      line.style.fontSize = `${size}rem`;
      return line.scrollHeight <= line.clientHeight + 2;
    });
  });
</script>

<section
  class="narrator relative grid items-center line-top on-bar"
  class:presenting={presentation.on}
  class:upright={settings.upright}
  aria-label={t('narrator.label')}
  data-testid="narrator"
>
  <div class="aligned gap-12 h-full min-h-0" bind:clientWidth={width}>
    {#if tells}
      {#if sentence.protocol}<Glyph protocol={sentence.protocol} />
      {:else if sentence.tone === 'bad'}<Icon name="cross" size={1.5} tone="red-ink" />
      {:else if sentence.tone === 'good'}<Icon name="tick" size={1.5} tone="ok" />{/if}
      <p
        class="grow min-w-0 weight-650 leading-tight keep-words"
        role="status"
        data-testid="narration"
        data-tone={sentence.tone}
        bind:this={words}
      >
        {sentence.text}
      </p>
      {#if isLong}
        <IconButton
          icon={isWanted ? 'cross' : 'plus'}
          label={t('narrator.whole')}
          aria-expanded={isWanted}
          data-testid="narration-more"
          onclick={() => (isWanted = !isWanted)}
        />
        {#if isWanted}<b
            class="whole absolute pad-8-16 on-bar line-top text-18 keep-words"
            data-testid="narration-whole"
          >
            {sentence.text}
          </b>{/if}
      {/if}
    {/if}
  </div>
  <div class="buttons aligned gap-6">
    {#if tells && isAtRest && route.isCluster && presentation.hasControls}<Offers />{/if}
    {#if presentation.hasControls}<AnimationButton />{/if}
    <Remedies />
  </div>
</section>

<style>
  .narrator {
    grid-area: narrator;
    grid-template: 3.8rem / minmax(0, 1fr) auto;
    gap: 0 var(--space-12);
    padding-inline: var(--space-16);
  }

  .presenting {
    grid-template-rows: 4.4rem;
  }

  .upright {
    grid-template: 3.8rem 3.1rem / minmax(0, 1fr);
    padding-inline: var(--space-8);
  }

  .whole {
    z-index: 10;
    inset: auto 0 100%;
    box-shadow: var(--shadow);
  }

  p {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    overflow: hidden;
    max-height: 100%;
    font-feature-settings: 'cv11' 1;
    font-size: var(--text-24);
  }

  .buttons > :global(.button) {
    line-height: 1.1;
    white-space: nowrap;
  }

  :global([data-phone]) .buttons > :global(.button) {
    min-width: min-content;
    max-width: 11rem;
    padding-inline: var(--space-6);
    white-space: normal;
  }

  :global([data-phone]) .buttons > :global(.danger) {
    flex: none;
  }

  :global([data-phone]) .buttons > :global(.button > :only-child) {
    min-width: calc(var(--touch) - var(--space-12));
  }
</style>
