<script lang="ts">
  import IconButton from '../../parts/IconButton.svelte';
  import '@xterm/xterm/css/xterm.css';
  import { onMount, type Snippet, untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { control } from '../../actions/actions';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { drawer } from '../../state/drawer.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import DownloadDialog from './downloads/DownloadDialog.svelte';
  import ExtraKeys from './ExtraKeys.svelte';
  import Pager from './Pager.svelte';
  import { shells } from './shells.svelte';

  const { tools, note }: { tools: Snippet; note?: Snippet } = $props();
  let place: HTMLDivElement;
  let walked = false; // the tab was changed by keyboard: the focus stays on the tabs
  const shell = $derived(shells.current);
  const editing = $derived(shell?.editing);
  const paging = $derived(shell?.paging);
  const paused = $derived(store.pace.paused);

  function walk(event: KeyboardEvent): void {
    const by = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (!by || !shell) return;
    event.preventDefault();
    event.stopPropagation();
    walked = true;
    shells.choose(shells.list[(shells.list.indexOf(shell) + by + shells.list.length) % shells.list.length]!);
  }

  onMount(() => {
    shells.ensure();
    const seen = new ResizeObserver(() => shells.current?.fit());
    seen.observe(place);
    return () => seen.disconnect();
  });
  $effect(() => {
    const { waiting } = drawer;
    if (waiting.length > 0) drawer.waiting = [];
    untrack(() => waiting.forEach((line) => {
      for (const each of shells.list) each.follow();
      shells.free().run([line]);
    }));
  });
  $effect(() => {
    if (!shell) return;
    const { element } = shell; // by the time of the clean-up, `shell` may be the next one
    void shell.show(place, !walked).then(() => {
      shell?.feed(drawer.typed);
      drawer.typed = '';
    });
    if (walked) queueMicrotask(() => document.querySelector<HTMLElement>('.pane [role=tab][aria-selected=true]')?.focus());
    walked = false;
    return () => element.remove();
  });
  $effect(() => {
    void currentBranch.id;
    shells.list.forEach((one) => one.follow());
  });
  $effect(() => {
    void [settings.theme, settings.rem];
    requestAnimationFrame(() => shells.list.forEach((one) => one.restyle()));
  });
</script>

<div class="pane grid min-w-0 h-full on-ground one-column head-and-rest" data-testid="terminal">
  <div class="toolbar bar min-w-0">
    <div class="tabs flex min-w-0 gap-6 overflow-hidden" role="tablist" aria-label={t('terminal.tabs')}>
      {#each shells.list as one (one.number)}
        <button
          role="tab"
          class="tab aligned rigid nowrap muted gap-8 rounded"
          aria-selected={one === shell}
          aria-controls="terminal-place"
          tabindex={one === shell ? 0 : -1}
          data-testid="terminal-tab"
          onkeydown={walk}
          onclick={() => shells.choose(one)}
        >
          <span class="dot {one.kind} circle" aria-hidden="true"></span>
          <span class="mono">{one.host || t(one.kind === 'lost' ? 'terminal.closed' : 'terminal.connecting')}</span>
          <span class="sr">{t(`terminal.kind.${one.kind}`)}</span>
        </button>
      {/each}
    </div>
    {#if shells.list.length > 1 && shell}
      <IconButton icon="cross" label={t('terminal.close')} onclick={() => shells.close(shell)} />
    {/if}
    <IconButton data-need="act" icon="plus" label={t('terminal.new')} disabled={shells.full} data-testid="terminal-new" onclick={() => shells.add()} />
    <span class="space aligned min-w-0 gap-8">
      {#if !store.live}
        <span class="note text-brass aligned min-w-0 weight-600 gap-6 leading-tight" role="status" data-testid="terminal-past">{t('terminal.past')}</span>
        <button class="button small rigid" onclick={() => store.backToLive()}>{t('clock.live')}</button>
      {:else if paused}
        <span class="note text-amber aligned min-w-0 weight-600 gap-6 leading-tight" role="status" data-testid="terminal-paused"><Icon name="pause" size={1} />{t('terminal.paused')}</span>
        <button class="button small rigid" data-need="act" onclick={() => control({ action: 'play' })}>{t('terminal.play')}</button>
      {/if}
    </span>
    {@render tools()}
  </div>
  <div class={['place relative min-w-0 min-h-0 overflow-hidden', { editing: editing ?? paging }]} id="terminal-place" role="tabpanel" aria-label={t('view.terminal')} bind:this={place}>
    {#if editing}
      {#await import('./files/FileEditor.svelte') then { default: FileEditor }}
        {#key editing}<FileEditor {editing} />{/key}
      {:catch}
        <p class="absolute" role="alert">{t('editor.notLoaded')} <button class="button small" onclick={() => editing.quit(true)}>{t('editor.quit')}</button></p>
      {/await}
    {:else if paging}{#key paging}<Pager {paging} />{/key}{/if}
  </div>
  {#each shell?.wanted ? [{ asker: shell, wanted: shell.wanted }] : [] as { asker, wanted } (wanted)}
    <DownloadDialog {wanted} answer={(...given) => asker.answer(wanted, ...given)} type={(keys) => asker.feed(keys)} />
  {/each}
  {@render note?.()}
  {#if settings.phone && !editing && !paging}<ExtraKeys />{/if}
</div>

<style>
  .bar {
    min-height: 2.9rem;
    padding: var(--space-4) var(--space-12);
    border-bottom: var(--stroke) solid var(--line);
    background: var(--bar);
  }

  .tab {
    height: 2.25rem;
    padding: 0 var(--space-12);
    border: var(--stroke) solid transparent;
  }

  .tab:hover {
    background: var(--card);
  }

  .tab[aria-selected='true'] {
    border-color: var(--line);
    background: var(--card);
    color: var(--ink);
  }

  .dot {
    width: 0.6rem;
    height: 0.6rem;
    border: var(--stroke-strong) solid var(--grey);
  }

  .dot.ready,
  .dot.more {
    border-color: var(--ok);
    background: var(--ok);
  }

  .dot.busy,
  .dot.reading {
    border-color: var(--amber);
  }

  .dot.lost {
    border-color: var(--red);
    border-radius: 0;
    rotate: 45deg;
  }

  .space {
    justify-content: flex-end;
    flex: 1 1 11rem;
  }

  .place {
    padding: var(--space-8) var(--space-4) var(--space-4) var(--space-16);
  }

  .place :global(.xterm-host) {
    width: 100%;
    height: 100%;
  }

  /* It keeps its size and the focus until the editor has loaded. */
  .editing :global(.xterm-host) {
    opacity: 0;
    pointer-events: none;
  }

  :global([data-phone]) .bar {
    gap: var(--space-4);
    padding-block: var(--space-2);
  }

  :global([data-phone]) .space {
    flex-basis: auto;
  }

  :global([data-phone]) .tabs {
    overflow-x: auto;
  }

  :global([data-phone]) .place {
    padding: var(--space-4) 0 0 var(--space-6);
  }

  :global([data-upright]) .space:has(.note) {
    order: 1;
    flex-basis: 100%;
  }

  :global([data-upright]) .tabs {
    flex: 1;
  }

  :global([data-upright]) .space {
    flex-grow: 0;
  }
</style>
