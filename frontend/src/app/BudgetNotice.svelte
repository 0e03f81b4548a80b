<!-- Has a row of its own, because over the view it would hide the buttons that remove its cause. -->
<script lang="ts">
  import IconButton from '../parts/IconButton.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { markSentence } from '../pictures/narration/sentences';

  /** The last refusal by the run's budget. Its notice stays until it is closed; the timeline shows repetitions. */
  const refusal = $derived(store.marks.findLast((mark) => mark.kind === 'budget'));
  const refusalKey = $derived(`${store.run?.branch}/${refusal?.subject}`);
  let closedRefusals = $state<string[]>([]);
</script>

{#if refusal && !closedRefusals.includes(refusalKey)}
  <p class="aligned gap-12 pad-4-8 weight-600" role="alert" data-testid="run-budget">
    <span class="grow">{markSentence(refusal)}</span>
    <IconButton icon="cross" label={t('toast.close')} onclick={() => closedRefusals.push(refusalKey)} />
  </p>
{/if}

<style>
  p {
    border-bottom: var(--stroke) solid var(--brass);
    background: var(--card-high);
  }
</style>
