<script lang="ts">
  /** The statements with which a part of a lesson ends. */
  import Fitted from '../pictures/figure/Fitted.svelte';
  import { localize } from '../text/index.svelte';
  import type { PartView } from '../wire';

  const { part }: { part: PartView } = $props();
</script>

<Fitted content={part.title.en} label={localize(part.title)} most={2}>
  <div class="summary column" data-testid="part-summary">
    <h2 class="text-brass">{localize(part.title)}</h2>
    <ol class="column">
      {#each part.summary as statement, index (index)}<li class="flex">
          <b class="text-brass rigid">{index + 1}</b><span>{localize(statement)}</span>
        </li>{/each}
    </ol>
  </div>
</Fitted>

<style>
  .summary {
    margin: auto;
    padding: 0.5em;
  }

  .summary,
  ol,
  li {
    gap: 0.8em;
  }

  h2 {
    font-size: 1.2em;
  }
</style>
