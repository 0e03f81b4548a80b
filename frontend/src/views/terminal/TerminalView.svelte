<script lang="ts">
  import { untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { t } from '../../text/index.svelte';
  import { drawer } from './drawer.svelte';
  import Lessons from './Lessons.svelte';
  import { shells } from './shells.svelte';
  import TerminalPane from './TerminalPane.svelte';

  let list = $state(true);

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

<section class="view grid h-full one-column" class:list data-testid="terminal-view">
  <h2 class="sr">{t('view.terminal')}</h2>
  <TerminalPane>
    {#snippet tools()}
      <button class="button" title={t('terminal.belowHint')} data-testid="terminal-below" onclick={toDrawer}><Icon name="drawer" />{t('terminal.below')}</button>
      <button class="button" aria-pressed={list} aria-label={t('terminal.lecture')} title={t('terminal.lecture')} onclick={() => (list = !list)}><Icon name="panel" /></button>
    {/snippet}
  </TerminalPane>
  {#if list}<div class="min-h-0 line-left on-bar"><Lessons /></div>{/if}
</section>

<style>
  .view {
    grid-template-rows: minmax(0, 1fr);
  }

  .list {
    grid-template-columns: minmax(0, 1fr) minmax(17rem, 23rem);
  }
</style>
