<script lang="ts">
  import IconButton from '../../parts/IconButton.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { drawer } from '../../state/drawer.svelte';
  import Lessons from './Lessons.svelte';
  import TerminalPane from './TerminalPane.svelte';

  let listing = $state(false);
  let begun: { y: number; height: number } | null = null;

  function drag(event: PointerEvent): void {
    if (begun) drawer.resize(begun.height + (begun.y - event.clientY) / settings.rem);
  }

  function byKey(event: KeyboardEvent): void {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    event.stopPropagation();
    drawer.resize(drawer.height + (event.key === 'ArrowUp' ? 1 : -1));
  }

  function toView(): void {
    drawer.open = false;
    route.go('terminal');
  }
</script>

<section class="drawer min-h-0 relative line-top" aria-label={t('view.terminal')} style:height="{drawer.height}rem" data-testid="terminal-drawer">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    class="grip no-phone absolute"
    role="separator"
    tabindex="0"
    aria-orientation="horizontal"
    aria-label={t('terminal.resize')}
    aria-valuenow={Math.round(drawer.height)}
    aria-valuemin={drawer.least}
    aria-valuemax={drawer.most}
    onpointerdown={(event) => {
      begun = { y: event.clientY, height: drawer.height };
      event.currentTarget.setPointerCapture(event.pointerId);
    }}
    onpointermove={drag}
    onpointerup={() => (begun = null)}
    onkeydown={byKey}
  ></div>
  <TerminalPane>
    {#snippet tools()}
      <button class="button no-phone" aria-pressed={listing} data-testid="terminal-lessons" onclick={() => (listing = !listing)}>{t('terminal.lecture')}</button>
      <IconButton icon="fit" size={1.2} label={t('terminal.whole')} onclick={toView} />
      <IconButton icon="cross" size={1.2} label={t('terminal.hide')} data-testid="terminal-hide" onclick={() => (drawer.open = false)} />
    {/snippet}
  </TerminalPane>
  {#if listing}<div class="popup overflow-hidden"><Lessons onrun={() => (listing = false)} /></div>{/if}
</section>

<style>
  .drawer {
    /* Leaves enough room for the bars and a small stage. */
    max-height: clamp(11rem, 100dvh - 39.6rem, 56dvh);
  }

  :global(.presenting) .drawer {
    max-height: 36dvh;
  }

  .drawer:has(:global(.file-editor)) {
    min-height: 55dvh;
  }

  .grip {
    z-index: 2;
    left: 0;
    right: 0;
    top: -0.3rem;
    height: 0.6rem;
    cursor: ns-resize;
    touch-action: none;
  }

  .grip:hover,
  .grip:focus-visible {
    background: color-mix(in srgb, var(--brass) 45%, transparent);
  }

  .popup {
    right: 0.75rem;
    bottom: calc(100% + 0.25rem);
    width: min(30rem, 90%);
    height: min(34rem, 50dvh);
    padding: 0;
  }

  :global([data-upright]) .drawer {
    min-height: 45dvh;
  }
</style>
