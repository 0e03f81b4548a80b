<!-- What a term means, with its sketch. -->
<script lang="ts">
  import FigureView from '../../pictures/figure/FigureView.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { TermView } from '../../wire';
  import { spansOf } from '../exercises/markup';
  import { graphOf } from './sketch';

  const { term }: { term: TermView } = $props();
  const sketch = $derived(localize(term.sketch));
</script>

<div class="grid gap-8 one-column" data-testid="term-card">
  <p class="text-18 leading-wide keep-words">
    {#each spansOf(localize(term.text)) as span, index (index)}{#if span.isCode}<code class="mono">
          {span.text}
        </code>{:else}{span.text || span.term}{/if}{/each}
  </p>
  {#if sketch}<div class="sketch on-ground rounded">
      <FigureView
        figure={{ across: false, panels: [{ title: '', body: graphOf(sketch) }] }}
        label={t('course.sketch', { name: localize(term.name) })}
        most={1.15}
      />
    </div>{/if}
</div>

<style>
  .sketch {
    height: 14rem;
  }

  :global([data-upright]) .sketch {
    height: 19rem;
  }
</style>
