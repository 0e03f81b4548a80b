<!-- One paragraph of an exercise. A click on code does what `code` says. -->
<script lang="ts">
  import { copyText } from '../../parts/clipboard';
  import { attempt } from '../../actions/actions';
  import { localize, t } from '../../text/index.svelte';
  import type { DisplayText } from '../../wire';
  import Term from '../course/Term.svelte';
  import Code from '../workspace/Code.svelte';
  import { spansOf } from './markup';

  const { text, code }: { text: DisplayText; code?: 'copy' | ((code: string) => void) | undefined } = $props();
  const SHOWN_MS = 1200;
  let copied = $state(-1);

  async function take(clicked: string, index: number): Promise<void> {
    if (code !== 'copy') return code?.(clicked);
    if (!(await attempt(copyText(clicked).then(() => true)))) return;
    copied = index;
    setTimeout(() => copied === index && (copied = -1), SHOWN_MS);
  }

  function byKey(event: KeyboardEvent, clicked: string, index: number): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    void take(clicked, index);
  }
</script>

<!-- Not a <button>, which could not wrap within a line. The terminal keeps the focus. -->
{#each spansOf(localize(text)) as span, index (index)}{#if span.term}<Term id={span.term} words={span.text} />{:else if span.isBold}<b>{span.text}</b>{:else if !span.isCode}{span.text}{:else if code}<span class="code mono relative break-anywhere rounded-small" role="button" tabindex="0" title={t(code === 'copy' ? 'exercise.copy' : 'workspace.insert')} onmousedown={(event) => event.preventDefault()} onclick={() => take(span.text, index)} onkeydown={(event) => byKey(event, span.text, index)}><Code text={span.text} />{#if copied === index}<span class="tag brass absolute" role="status">{t('exercise.copied')}</span>{/if}</span>{:else}<code class="code mono break-anywhere rounded-small"><Code text={span.text} /></code>{/if}{/each}

<style>
  .code {
    padding: 0 var(--space-4);
    background: color-mix(in srgb, var(--line) 45%, transparent);
    white-space: pre-wrap;
    font-variant-ligatures: none;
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
