<script lang="ts">
  import { untrack } from 'svelte';
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { drawer } from '../../state/drawer.svelte';
  import Lessons from './Lessons.svelte';
  import { shells } from './shells.svelte';
  import TerminalPane from './TerminalPane.svelte';

  let wanted = $state(!settings.phone);
  const list = $derived(wanted && access.actsHere);

  // Opening the view focuses the terminal, also if the view was already open.
  $effect(() => {
    void route.visits;
    untrack(() => shells.current?.focus());
  });

  function toDrawer(): void {
    drawer.open = true;
    route.go(route.cluster);
  }
</script>

<section class={['view grid h-full one-column', { list }]} data-testid="terminal-view">
  <h2 class="sr">{t('view.terminal')}</h2>
  <TerminalPane>
    {#snippet tools()}
      <button class="button no-phone" data-need="act" title={t('terminal.belowHint')} data-testid="terminal-below" onclick={toDrawer}><Icon name="drawer" />{t('terminal.below')}</button>
      <button class="button" data-need="act" aria-pressed={list} aria-label={t('terminal.lecture')} title={t('terminal.lecture')} onclick={() => (wanted = !list)}><Icon name="panel" /></button>
    {/snippet}
  </TerminalPane>
  {#if list}<div class="min-h-0 line-left on-bar"><Lessons onrun={() => (wanted = !settings.phone)} /></div>{/if}
</section>

<style>
  .view {
    grid-template-rows: minmax(0, 1fr);
  }

  .list {
    grid-template-columns: minmax(0, 1fr) minmax(17rem, 23rem);
  }

  :global([data-upright]) .list {
    grid-template: minmax(0, 1fr) minmax(0, 1fr) / minmax(0, 1fr);
  }
</style>
