<!-- One paragraph of an exercise. With `copies`, a click on code copies it. -->
<script lang="ts">
  import { copyText } from '../../parts/clipboard';
  import { attempt } from '../../actions/actions';
  import { localize, t } from '../../text/index.svelte';
  import type { DisplayText } from '../../wire';
  import { spansOf } from './markup';

  const { text, copies = false }: { text: DisplayText; copies?: boolean } = $props();
  const SHOWN_MS = 1200;
  let copied = $state(-1);

  async function copy(code: string, index: number): Promise<void> {
    if (!(await attempt(copyText(code).then(() => true)))) return;
    copied = index;
    setTimeout(() => copied === index && (copied = -1), SHOWN_MS);
  }

  function byKey(event: KeyboardEvent, code: string, index: number): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    void copy(code, index);
  }
</script>

<!-- Not a <button>, which could not wrap within a line. The terminal keeps the focus, so that the text can be pasted at once. -->
{#each spansOf(localize(text)) as span, index (index)}{#if !span.isCode}{span.text}{:else if copies}<span class="code mono relative break-anywhere rounded-small" role="button" tabindex="0" title={t('exercise.copy')} onmousedown={(event) => event.preventDefault()} onclick={() => copy(span.text, index)} onkeydown={(event) => byKey(event, span.text, index)}>{span.text}{#if copied === index}<span class="tag brass absolute" role="status">{t('exercise.copied')}</span>{/if}</span>{:else}<code class="code mono break-anywhere rounded-small">{span.text}</code>{/if}{/each}

<style>
  .code {
    padding: 0 var(--space-4);
    background: color-mix(in srgb, var(--line) 45%, transparent);
    white-space: pre-wrap;
    box-decoration-break: clone;
  }

  [role='button'] {
    cursor: copy;
  }

  [role='button']:hover {
    color: var(--brass);
  }

  .tag {
    bottom: 100%;
    left: 0;
    font-family: var(--font);
  }
</style>
