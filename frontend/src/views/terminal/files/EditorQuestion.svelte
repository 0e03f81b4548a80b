<!-- The line in which the editor asks something, as nano does. -->
<script lang="ts" module>
  let searched = '';
</script>

<script lang="ts">
  import { t } from '../../../text/index.svelte';
  import type { Editing, Question } from './editing.svelte';
  import { find } from './nano';

  const { editing, question }: { editing: Editing; question: Question } = $props();

  function end(): void {
    editing.question = null;
    editing.view?.focus();
  }

  function yes(asksName: boolean): void {
    if (asksName || !editing.name) editing.question = { kind: 'name', quits: true };
    else {
      end();
      editing.save({ quits: true });
    }
  }

  function answer(text: string): void {
    const { kind, quits } = question;
    end();
    if (kind === 'search') searched = text || searched;
    if (kind === 'search' && searched && editing.view) find(editing, editing.view, searched);
    else if (kind === 'name' && text) editing.save({ name: text, quits });
  }

  function keys(event: KeyboardEvent): void {
    if (event.isComposing) return;
    if (event.key === 'Escape' || (event.ctrlKey && event.code === 'KeyC')) end();
    else if (question.kind === 'save' && event.code === 'KeyY') yes(editing.file.keys === 'nano');
    else if (question.kind === 'save' && event.code === 'KeyN') editing.quit();
    else if (event.key === 'Enter' && event.target instanceof HTMLInputElement) answer(event.target.value);
    else return;
    event.preventDefault();
  }

  const focused = (element: HTMLElement) => element.focus();
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="aligned wrapping gap-8 grow min-w-0" onkeydown={keys} data-testid="editor-question">
  {#if question.kind === 'save'}
    <span>{t('editor.askSave')}</span>
    <button class="button small" {@attach focused} onclick={() => yes(false)}>{t('editor.yes')}</button>
    <button class="button small" onclick={() => editing.quit()}>{t('editor.no')}</button>
  {:else}
    <label class="aligned gap-8 grow min-w-0 nowrap">
      {t(question.kind === 'name' ? 'editor.askName' : 'editor.askSearch')}
      <input class="mono grow min-w-0" autocapitalize="off" spellcheck="false" value={question.kind === 'name' ? editing.name : ''} {@attach focused} />
    </label>
  {/if}
  <button class="button small" onclick={end}>{t('editor.cancel')}</button>
</div>

<style>
  input {
    padding: var(--space-2) var(--space-6);
    border: var(--stroke) solid var(--line-strong);
    background: var(--ground);
    color: var(--ink);
  }
</style>
