<!-- The steps of the story so far, between the buttons that do what a clicker does. -->
<script lang="ts">
  import { holding } from '../../actions/holding.svelte';
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { toolsAreInStrip } from '../presenterTools';
  import { isHeld, playOrPause } from '../transport';

  const PANELS = [
    { kind: 'step', word: 'story.stepMessages', icon: 'sequence' },
    { kind: 'history', word: 'story.all', icon: 'clock' },
  ] as const;
  const { story } = $derived(store);
  const steps = $derived(story?.whole.steps.slice(0, story.index + 1) ?? []);
  let list = $state<HTMLElement>();
  let width = $state(0);
  /** So many of the first steps show only their number, because the titles do not all fit. Beyond that, the first are left out. */
  let numbered = $state(0);

  $effect.pre(() => {
    void [story?.whole.id, story?.index, width, settings.language];
    numbered = 0;
  });
  $effect(() => {
    void [story?.whole.id, width, settings.language];
    if (list && numbered < 2 * (steps.length - 1) && list.scrollWidth > list.clientWidth + 1) numbered += 1;
  });
</script>

{#if story}
  <div
    class={['aligned gap-6', { shared: toolsAreInStrip() }]}
    data-testid="story-strip"
    data-story={story.whole.id}
    data-ending={story.isEnding}
  >
    <button
      class="button square"
      aria-label={t('story.previous')}
      title={t('story.previous')}
      data-testid="story-previous"
      onclick={() => holding.previous()}
    >
      <span class="previous flex"><Icon name="chevron" size={1.2} /></span>
    </button>
    <button
      class={['button square', { primary: isHeld() }]}
      hidden={!presentation.on}
      aria-label={t('story.hold')}
      title={t('story.hold')}
      aria-pressed={isHeld()}
      data-testid="story-hold"
      onclick={playOrPause}
    >
      <Icon name="pause" fill size={1} />
    </button>
    <button
      class="button square"
      aria-label={t('story.next')}
      title={t('story.next')}
      data-testid="story-next"
      onclick={() => holding.next()}
    >
      <span class="next flex"><Icon name="chevron" size={1.2} /></span>
    </button>
    <ol
      class="aligned gap-6 grow min-w-0 overflow-hidden"
      aria-label={t('story.steps')}
      bind:this={list}
      bind:clientWidth={width}
    >
      {#each steps as step, index (index)}
        {const isShown = $derived(index === story.index)}
        {#if isShown || (!settings.phone && index >= numbered - (steps.length - 1))}
          <li class={['flex min-w-0', { rigid: !settings.phone }]}>
            <button
              class="button step min-w-0"
              aria-current={isShown ? 'step' : undefined}
              title={localize(step.title)}
              data-testid="story-step"
              onclick={() => holding.show(story.whole, index)}
            >
              <b class="text-brass">{index + 1}</b>
              <span class={['clip', { sr: index < numbered && !isShown }]}>{localize(step.title)}</span>
            </button>
          </li>
        {/if}
      {/each}
      {#if !story.isEnding && !settings.phone}<li class="rigid muted weight-650" aria-hidden="true">
          <Icon name="ellipsis" size={1} />
        </li>{/if}
    </ol>
    {#each PANELS as { kind, word, icon } (kind)}
      {const isOpen = $derived(route.choice?.kind === kind)}
      {const toggle = $derived(() => route.choose(isOpen ? null : { kind, id: 'all' }))}
      {#if settings.phone || toolsAreInStrip()}
        <IconButton {icon} label={t(word)} aria-pressed={isOpen} data-testid="open-{kind}" onclick={toggle} />
      {:else}
        <button class="button rigid" aria-pressed={isOpen} data-testid="open-{kind}" onclick={toggle}>{t(word)}</button>
      {/if}
    {/each}
  </div>
{/if}

<style>
  div {
    font-size: var(--text-16);
  }

  :global(.presenting) div {
    font-size: var(--text-18);
  }

  .shared {
    width: calc(100% - 32.5rem);
  }

  .square {
    flex: none;
    min-width: 2.25rem;
    padding: 0;
  }

  .square.primary {
    color: var(--on-brass);
  }

  .square[hidden] {
    display: none;
  }

  .previous {
    rotate: 90deg;
  }

  .next {
    rotate: -90deg;
  }

  ol {
    padding-block: var(--space-2);
  }

  .step {
    position: relative;
    gap: var(--space-6);
    border-radius: var(--radius-pill);
    font-weight: 500;
  }

  .step[aria-current] {
    border-color: var(--brass);
    box-shadow: inset 0 0 0 var(--stroke) var(--brass);
    font-weight: 700;
  }
</style>
