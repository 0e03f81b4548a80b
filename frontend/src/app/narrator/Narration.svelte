<!-- The bar that narrates: the step's sentence, and the strip of steps. Its height is fixed, so that nothing moves the picture. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { narrator } from '../../pictures/narration/narration.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { access } from '../../state/access.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { undoOffer } from '../../state/undoOffer.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { isHeld } from '../transport';
  import Offers from './Offers.svelte';
  import Remedies from './Remedies.svelte';

  /** In rem, from the largest: a long sentence takes more lines of smaller type. */
  const SIZES = [1.75, 1.5, 1.3, 1.15, 1.07, 1];
  const sentence = $derived(narrator.current);
  const tells = $derived(access.may('why'));
  const { story } = $derived(store);
  const background = $derived(story && isHeld() ? localize(story.step.background) : '');
  const isAtRest = $derived(
    narrator.problems === 0 && !narrator.consequence?.improvement && !undoOffer.current && store.isAtRest,
  );
  const key = $derived(`${sentence.key} ${settings.language}`);
  /** A screen reader hears a sentence once, and not again for each change of its counter. */
  const announced = $derived((void key, untrack(() => sentence.text)));
  let words = $state<HTMLElement>();
  let secondLine = $state<HTMLElement>();
  let width = $state(0);
  let isLong = $state(false);
  let isWanted = $state(false);
  const showsMessage = $derived(store.pace.every_message && store.pace.mode === 'cinematic');
  const hasSecondLine = $derived(!settings.phone && (showsMessage || background !== ''));

  $effect(() => {
    void [sentence.text, background, width, settings.rem, hasSecondLine];
    const line = words;
    if (!line) return;
    const fits = SIZES.slice(settings.phone ? 2 : presentation.on ? 0 : 1).some((size) => {
      line.style.fontSize = `${size}rem`;
      return line.scrollHeight <= line.clientHeight + 2;
    });
    isLong = !fits || (!!secondLine && secondLine.scrollWidth > secondLine.clientWidth);
  });
</script>

<section
  class={[
    'narrator relative grid items-center line-top on-bar',
    { presenting: presentation.on, upright: settings.upright, flat: settings.phone && !settings.upright },
  ]}
  aria-label={t('narrator.label')}
  data-testid="narrator"
>
  <div class="words aligned gap-12 h-full min-h-0" bind:clientWidth={width}>
    {#if tells}
      {#if sentence.tone === 'bad'}<Icon name="cross" size={1.5} tone="red-ink" />
      {:else if sentence.tone === 'ok'}<Icon name="tick" size={1.5} tone="ok" />{/if}
      <div class="column middle grow min-w-0 h-full">
        <p
          class="sentence weight-650 leading-tight keep-words"
          aria-hidden="true"
          data-testid="narration"
          data-tone={sentence.tone}
          bind:this={words}
        >
          {sentence.text}
        </p>
        {#if hasSecondLine && showsMessage}
          {#await import('./MessageLine.svelte') then { default: MessageLine }}<MessageLine />{/await}
        {:else if hasSecondLine}
          <p class="rigid clip muted text-18" bind:this={secondLine} data-testid="narration-background">{background}</p>
        {/if}
      </div>
      <span class="sr" role="status" data-testid="narration-spoken">{announced}</span>
      {#if isLong || (settings.phone && background)}
        <IconButton
          icon={isWanted ? 'cross' : 'plus'}
          label={t('narrator.whole')}
          aria-expanded={isWanted}
          data-testid="narration-more"
          onclick={() => (isWanted = !isWanted)}
        />
        {#if isWanted}
          <div class="whole absolute pad-8-16 on-bar line-top text-18 keep-words">
            <b data-testid="narration-whole">{sentence.text}</b>
            <p class="muted">{background}</p>
          </div>
        {/if}
      {/if}
    {/if}
  </div>
  <div class="strip min-w-0">
    {#if tells && story}
      {#await import('./StoryStrip.svelte') then { default: StoryStrip }}<StoryStrip />{/await}
    {/if}
  </div>
  <div class="buttons aligned gap-6 min-w-0">
    {#if tells && isAtRest && route.isCluster && presentation.hasControls}<Offers />{/if}
    <Remedies />
  </div>
</section>

<style>
  .narrator {
    grid-area: narrator;
    grid-template: 'words buttons' 3.5rem 'strip strip' 2.5rem / minmax(0, 1fr) auto;
    gap: 0 var(--space-12);
    padding-inline: var(--space-16);
  }

  .presenting {
    grid-template-rows: 4.6rem 3rem;
  }

  .upright {
    grid-template: 'words' 3.8rem 'strip' 2.9rem 'buttons' 3.1rem / minmax(0, 1fr);
    padding-inline: var(--space-8);
  }

  .flat {
    grid-template: 'words strip buttons' 3.8rem / minmax(0, 1fr) auto auto;
  }

  .words {
    grid-area: words;
  }

  .strip {
    grid-area: strip;
  }

  .buttons {
    grid-area: buttons;
  }

  .whole {
    z-index: 10;
    inset: auto 0 100%;
    box-shadow: var(--shadow);
  }

  .sentence {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    overflow: hidden;
    min-height: 0;
    text-wrap: pretty;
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
