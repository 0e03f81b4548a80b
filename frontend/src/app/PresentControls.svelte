<script lang="ts">
  /** The tools of a presenter. They come when the pointer moves, or with Tab. */
  import { faultPanel } from '../state/panel.svelte';
  import { clicks } from '../actions/menus/click.svelte';
  import { menu } from '../state/menu.svelte';
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { store } from '../state/store.svelte';
  import { teaching } from '../actions/teaching.svelte';
  import { t } from '../text/index.svelte';
  import { drawer } from '../state/drawer.svelte';
  import { COMMANDS } from './commands';
  import LanguageButton from '../parts/LanguageButton.svelte';
  import Overloaded from './Overloaded.svelte';
  import PictureSwitch from './PictureSwitch.svelte';
  import { presentation } from '../settings/presentation.svelte';
  import { toolsAreInStrip } from './presenterTools';
  import Speed from './Speed.svelte';
  import { isHeld, playOrPause } from './transport';

  const isInStrip = $derived(toolsAreInStrip());

  /** A finger on a button wants that button; on a phone the tools would cover the picture. */
  function press({ pointerType, target }: PointerEvent): void {
    if (target instanceof Element && target.matches('div.cover')) return; // waking would replace it, and lose the click
    if (pointerType !== 'touch' || presentation.hasControls || !(target instanceof Element && target.closest('button'))) presentation.wake();
  }
</script>

<svelte:window onpointermove={(event) => event.pointerType !== 'touch' && (event.movementX || event.movementY) && presentation.wake()} onpointerdown={press} onkeydowncapture={({ key }) => (key === 'Tab' ? presentation.wake() : key.startsWith('Page') && presentation.rest())} />

{#if presentation.hasControls && !teaching.tool}
  <div class={['flex middle', isInStrip ? 'in-strip gap-6' : 'absolute wrapping gap-8 pad-8 on-bar border rounded', { aside: !isInStrip && (menu.open ?? clicks.shown) }]} role="toolbar" aria-label={t('top.present')} data-stays data-keeps-following data-testid="present-controls">
    <PictureSwitch isBrief={isInStrip} />
    <button class="button" hidden={isInStrip && !!store.story} aria-label={t('key.play')} title={t('key.play')} onclick={playOrPause}><Icon name={isHeld() ? 'play' : 'pause'} fill size={1} /></button>
    {#if store.tellsStories}<div data-need="act"><Speed isBrief /></div>{/if}
    <button class="button" data-need="faults" aria-haspopup="menu" aria-label={t('act.clusterMenu')} title={t('act.clusterMenu')} data-testid="cluster-menu" onclick={COMMANDS['cluster-menu'].run}><Icon name="rocket" size={1.1} /></button>
    <button class="button" data-need="faults" aria-pressed={faultPanel.open} aria-label={t('key.faults')} title={t('key.faults')} data-testid="present-faults" onclick={() => faultPanel.toggle()}><Icon name="bolt" size={1.1} /></button>
    <button class="button" data-need="act" aria-pressed={drawer.open} aria-label={t('terminal.toggle')} title={t('terminal.toggle')} onclick={() => (drawer.open = !drawer.open)}><Icon name="terminal" size={1.1} /></button>
    <Dropdown class="button" label={t('teach.png')} testid="present-save" opens={isInStrip ? 'above-end' : 'below-end'}>
      {#snippet face()}<Icon name="save" size={1.1} />{/snippet}
      {#each [COMMANDS['save-svg'], COMMANDS['save-png'], COMMANDS['export-clip']] as { word, run } (word)}<button class="list-row" onclick={run}>{t(word)}</button>{/each}
    </Dropdown>
    <LanguageButton />
    <button class="button" title={t('present.leave')} data-testid="present-leave" onclick={() => presentation.set(false)}><Icon name="cross" size={1} /><span class={{ sr: isInStrip }}>{t('present.leave')}</span></button>
  </div>
{/if}
{#if !store.pace.paused && store.pace.most_rate != null}<p class="slow absolute pad-4-8 on-bar border rounded"><Overloaded rate={store.pace.most_rate} /></p>{/if}

<style>
  [role='toolbar'] {
    z-index: 20;
    top: var(--space-4);
    right: var(--space-4);
    max-width: calc(100% - var(--space-8));
    box-shadow: var(--shadow);
  }

  [role='toolbar'].in-strip {
    position: fixed;
    inset: auto var(--space-16) var(--space-4) auto;
    box-shadow: none;
  }

  .in-strip > :global(.button),
  .in-strip :global(.switch > .button) {
    min-width: 2.4rem;
    padding-inline: var(--space-6);
  }

  .slow {
    z-index: 20;
    inset: auto var(--space-4) var(--space-4) auto;
  }

  .button[hidden] {
    display: none;
  }

  /* The class watches the control plane react to an action. */
  .aside {
    visibility: hidden;
  }
</style>
