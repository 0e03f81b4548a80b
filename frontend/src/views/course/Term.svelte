<!-- A term in a text. A click says what it means. What its name has in parentheses is left to the glossary. -->
<script lang="ts">
  import { dialogs } from '../../state/dialogs.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { courses } from './courses.svelte';

  const { id, words }: { id: string; words: string } = $props();
  const term = $derived(courses.terms.get(id));
  void courses.need();
</script>

{#if term}<button
    class="weight-650"
    title={t('course.whatIs')}
    data-testid="term-{id}"
    onclick={() => (dialogs.term = id)}
  >
    {words || localize(term.name).replace(/ \(.*/, '')}
  </button>{:else}<b>{words || id}</b>{/if}

<style>
  button,
  :global([data-phone]) button {
    min-width: 0;
    min-height: 0;
    line-height: inherit;
    text-decoration: underline dashed var(--muted);
    text-underline-offset: 0.25em;
    cursor: help;
  }
</style>
