<!-- Shows a clicked action: its form, its command, and what came of it. After a success it goes away by itself. -->
<script lang="ts">
  import { type Click, clicks, isStep } from '../../actions/menus/click.svelte';
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { dockedAt, placedAt, returningFocus } from '../../parts/placing';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import ActionForm from './ActionForm.svelte';
  import CommandLine from './CommandLine.svelte';
  import RequestPath from './RequestPath.svelte';

  const { click }: { click: Click } = $props();
  const [STAYS_MS, SLOW_MS] = [3500, 2000];
  const SIGNS = {
    asking: ['gear', 'muted'],
    running: ['clock', 'muted'],
    done: ['tick', 'ok'],
    failed: ['cross', 'red-ink'],
  } as const;
  const { command, label, hint } = $derived(click.action);
  const isAsking = $derived(!!command?.form && (click.state === 'asking' || click.state === 'failed'));
  const isReport = $derived(command?.effect === 'report');
  const output = $derived(click.progress?.output.trimEnd() ?? '');
  const isWide = $derived(isReport && click.state === 'done' && !click.progress?.path.length);
  const line = $derived(click.progress?.line ?? (command?.form || isStep(click.action) ? '' : command?.line));
  let popup: HTMLElement;
  let printed = $state<HTMLElement>();
  let isTouched = $state(false);
  let isSlow = $state(false);
  const storyBefore = store.story?.whole.id;
  const isTold = $derived(store.tellsStories && store.story?.whole.id !== storyBefore && click.state !== 'failed');
  /** On the map, output lies over the control plane, which leaves the Pods, the Services and the narration free. */
  const isInCorner = $derived(route.view === 'overview' && !isAsking && (isReport || isTold));
  /** Once its story is on the map, it shrinks to one line, until somebody clicks it. */
  const isDocked = $derived(isInCorner && !isReport && !isTouched);
  const close = () => clicks.shown === click && (clicks.shown = null);

  function after(ms: number, act: () => unknown): () => void {
    const timer = setTimeout(act, ms);
    return () => clearTimeout(timer);
  }

  $effect(() =>
    click.state === 'done' && !isReport && !isTouched ? after(hint ? 2 * STAYS_MS : STAYS_MS, close) : undefined,
  );
  $effect(() => (click.state === 'running' ? after(SLOW_MS, () => (isSlow = true)) : void (isSlow = false)));
  $effect(() =>
    isReport ? printed?.focus() : void (output && [isDocked, printed?.scrollTo(0, printed.scrollHeight)]),
  );

  function press({ target }: PointerEvent): void {
    if (!popup.contains(target as Node)) close();
    else if (!isAsking && !(isDocked && (target as Element).closest('button'))) isTouched = true;
  }

  function keys(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || document.querySelector('dialog[open]')) return;
    close();
    event.stopPropagation();
  }
</script>

<svelte:window onpointerdown={press} onkeydowncapture={keys} onhashchange={close} />

<div
  class={['popup at-click gap-6', { wide: isWide, corner: isInCorner, docked: isDocked }]}
  role="dialog"
  aria-label={label}
  data-testid="click"
  data-state={click.state}
  bind:this={popup}
  {@attach returningFocus}
  {@attach isInCorner ? dockedAt('main [data-testid=figure]') : placedAt(click.at)}
>
  <div class="head aligned gap-8">
    <Icon name={SIGNS[click.state][0]} size={1.1} tone={SIGNS[click.state][1]} />
    <b class={['clip grow weight-650', { sr: isDocked && line }]}>
      {[label, command?.of.split('/').slice(1).at(-1)].filter(Boolean).join(' · ')}
    </b>
    {#if isSlow && click.progress}<button class="button small" data-testid="click-stop" onclick={() => click.stop()}>
        {t('act.stop')}
      </button>{/if}
    <IconButton icon="cross" size={0.9} label={t('inspect.close')} onclick={close} />
  </div>
  {#if command && hint && !isDocked && (isAsking || (!command.form && click.state !== 'failed'))}<p class="muted">
      {hint}
    </p>{/if}
  {#if command?.form}<div hidden={!isAsking}>
      <ActionForm {command} onsubmit={(values) => click.start(values)} />
    </div>{/if}
  {#if line && !isAsking}<CommandLine {line} isBrief={isDocked} />{/if}
  <div class="results grid gap-6 one-column" aria-live="polite">
    {#if click.error}<p class="notice red" data-testid="click-output">{click.error}</p>
    {:else if output}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre
        class={['mono scroll', { 'text-red': click.state === 'failed' }]}
        tabindex="0"
        data-testid="click-output"
        bind:this={printed}>{output}</pre>
    {/if}
    {#if click.progress?.path.length}<RequestPath path={click.progress.path} />{/if}
    {#if click.state === 'running' && store.pace.paused && store.live && !isDocked}<p class="muted">
        {t('act.paused')}
      </p>{/if}
  </div>
</div>

<style>
  .head {
    margin-block: calc(-1 * var(--space-6));
  }

  pre {
    max-height: 6.5em;
    margin: 0;
    line-height: 1.3;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }

  pre.text-red {
    max-height: 13em;
  }

  .popup.corner {
    width: min(44rem, var(--room));
  }

  .corner pre {
    max-height: 3.9em;
  }

  .popup.docked {
    display: flex;
    align-items: center;
    width: auto;
    min-width: 0;
    max-width: var(--room);
    height: 1.9rem;
    padding: 0 0 0 var(--space-6);
    overflow: hidden;
    font-size: var(--text-16);
  }

  .docked > .head {
    display: contents;
  }

  .docked :global(button) {
    flex: none;
    order: 1;
    height: 1.7rem;
    min-height: 0;
  }

  .docked > .results {
    flex: 0 1 auto;
    min-width: 0;
  }

  .docked :global(code) {
    white-space: nowrap;
  }

  .docked pre {
    max-height: 1.3em;
    scrollbar-width: none;
    white-space: pre;
  }

  .popup.wide {
    width: max-content;
    min-width: min(30rem, 90vw);
  }

  .wide pre {
    max-height: 65dvh;
    white-space: pre;
  }

  .wide.corner pre {
    max-height: 36dvh;
  }
</style>
