<script lang="ts">
  import Divider from '../../parts/Divider.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { drawer } from '../../state/drawer.svelte';
  import Lessons from './Lessons.svelte';
  import TerminalPane from './TerminalPane.svelte';

  let listing = $state(false);

  function toView(): void {
    drawer.open = false;
    route.go('terminal');
  }
</script>

<section class="drawer min-h-0 relative line-top" aria-label={t('view.terminal')} style:height="{drawer.height}rem" data-testid="terminal-drawer">
  <Divider label={t('terminal.resize')} value={drawer.height} least={drawer.least} most={drawer.most} perPixel={-1 / settings.rem} onmove={(height) => drawer.resize(height)} />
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
