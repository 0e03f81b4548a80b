<!-- vi or nano, in the place of the terminal's text. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { settings } from '../../../settings/settings.svelte';
  import { t } from '../../../text/index.svelte';
  import { insertSpaces } from './buffer';
  import type { Editing } from './editing.svelte';
  import EditorQuestion from './EditorQuestion.svelte';
  import * as nano from './nano';
  import * as vi from './vi';

  const { editing }: { editing: Editing } = $props();
  let place: HTMLDivElement;
  const isVi = $derived(editing.file.keys === 'vi');
  const marks = $derived([editing.file.is_new && '[New]', editing.file.read_only && '[readonly]', editing.isModified && '[+]'].filter(Boolean).join(' '));

  onMount(() => {
    const isFirst = editing.view === null;
    const view = (editing.view ??= (isVi ? vi : nano).open(editing));
    place.append(view.dom);
    view.dispatch({ scrollIntoView: true });
    view.focus();
    if (isFirst && isVi && settings.phone) vi.press(view, 'i');
  });

  /** No key reaches the page. Shift+Escape leaves the editor, for keyboard users. */
  function keys(event: KeyboardEvent): void {
    event.stopPropagation();
    if (event.key === 'Escape' && event.shiftKey) place.closest('.pane')?.querySelector<HTMLElement>('[role=tab][aria-selected=true]')?.focus();
  }

  function press(key: string): void {
    if (!editing.view) return;
    editing.question = null;
    editing.view.focus();
    if (key === 'Tab') insertSpaces(editing.view);
    else if (isVi) vi.press(editing.view, key);
  }

  function save(): void {
    if (editing.name) editing.save();
    else editing.question = { kind: 'name', quits: false };
  }

  /** The text keeps the focus, so that a phone's keyboard stays open. */
  const keepFocus = (event: MouseEvent) => event.preventDefault();
</script>

<svelte:window onbeforeunload={(event) => editing.isModified && event.preventDefault()} />

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="file-editor column absolute on-ground" onkeydown={keys} data-testid="file-editor">
  {#if editing.isCutOff}
    <p class="row text-amber on-bar" role="alert">{t('editor.cutOff')}</p>
  {:else if editing.draft !== null}
    <div class="row aligned wrapping gap-8 on-bar" role="status">
      <span class="text-amber">{t('editor.draft')}</span>
      <button class="button small" data-testid="editor-restore" onclick={() => editing.settleDraft(true)}>{t('editor.restore')}</button>
      <button class="button small" onclick={() => editing.settleDraft(false)}>{t('editor.discard')}</button>
    </div>
  {/if}
  <div class="text grow min-h-0" bind:this={place}></div>
  <div class="row aligned wrapping gap-8 on-bar line-top">
    {#if editing.question}
      {#key editing.question}<EditorQuestion {editing} question={editing.question} />{/key}
    {:else}
      <span class={['status mono min-w-0', { error: editing.notice.isError }]} role="status" data-testid="editor-status">
        {#if editing.mode !== 'normal'}<b>-- {editing.mode.toUpperCase()} --</b>{/if}
        {editing.notice.text || `${editing.name} ${marks}`}
      </span>
      <span class="buttons aligned gap-4">
        {#if settings.phone}
          <button class="button mono" data-testid="editor-escape" onmousedown={keepFocus} onclick={() => press('<Esc>')}>{t('editor.escape')}</button>
          <button class="button mono" onmousedown={keepFocus} onclick={() => press('Tab')}>{t('editor.tab')}</button>
          {#if isVi}<button class="button" disabled={editing.mode === 'insert'} onmousedown={keepFocus} onclick={() => press('i')}>{t('editor.type')}</button>{/if}
        {/if}
        <button class={['button', { small: !settings.phone }]} data-testid="editor-save" disabled={editing.isCutOff} onmousedown={keepFocus} onclick={save}>{t('editor.save')}</button>
        <button class={['button', { small: !settings.phone }]} data-testid="editor-quit" onmousedown={keepFocus} onclick={() => editing.leave()}>{t('editor.quit')}</button>
      </span>
    {/if}
  </div>
  <p class="row help no-phone flex wrapping muted on-bar">
    {#if isVi}{t('editor.viHelp')}{:else}{#each nano.HELP as [key, word] (key)}<span class="mono"><b>{key}</b> {word}</span>{/each}{/if}
  </p>
</div>

<style>
  .file-editor {
    inset: 0;
  }

  .row {
    flex: none;
    margin: 0;
    padding: var(--space-4) var(--space-12);
  }

  .help {
    column-gap: var(--space-16);
    padding-top: 0;
  }

  b {
    color: var(--ink);
  }

  .status {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }

  .error,
  .text :global(.cm-vim-message) {
    color: var(--red-ink) !important;
  }

  .text :global(.cm-vim-panel) {
    padding: var(--space-4) var(--space-12);
  }

  .text :global(.cm-editor .cm-vim-panel input) {
    height: auto;
    min-height: 0;
    padding: 0;
    border: none;
    outline: none;
    background: none;
  }

  .text :global(.cm-editor.cm-focused .cm-fat-cursor) {
    background: var(--brass);
    color: var(--ground) !important;
  }

  .text :global(.cm-content) {
    font-variant-ligatures: none;
  }

  :global([data-upright]) .buttons {
    flex: 1 0 100%;
  }

  :global([data-upright]) .buttons button {
    flex: 1;
    padding: 0;
  }
</style>
