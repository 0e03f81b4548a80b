<!-- The hints that were given, the next one, and the way to the whole cluster. A click leaves the focus in the terminal. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { attempt } from '../../actions/actions';
  import { api } from '../../state/api';
  import { route } from '../../state/route.svelte';
  import { t } from '../../text/index.svelte';
  import type { ExerciseRecord } from '../../wire';
  import Paragraphs from './Paragraphs.svelte';
  import Worked from './Worked.svelte';

  const { record }: { record: ExerciseRecord } = $props();
  /** The number of hints when the next was asked for: a double click takes one. */
  let asked = $state(-1);
  const AGAIN_MS = 2000;

  async function next(): Promise<void> {
    if (asked === record.hints.length) return;
    asked = record.hints.length;
    await attempt(api.help({}));
    setTimeout(() => (asked = -1), AGAIN_MS);
  }

  const reveal = (index: number) => (hint: HTMLElement) => void (index === asked && hint.closest('section')!.scrollIntoView({ block: 'end' }));
</script>

<section class="grid gap-8 one-column">
  <h3 class="flex between">{t('exercise.help')}{#if record.hints_used > 0}<span class="muted weight-500 text-16" data-testid="hints-used">{t('exercise.hintsUsed', { count: record.hints_used })}</span>{/if}</h3>
  <div class="grid gap-8 one-column" aria-live="polite">
    {#each record.hints as hint, index (index)}
      <div class="notice brass grid gap-4 one-column" data-testid="hint" {@attach reveal(index)}><b>{t('exercise.hint', { number: index + 1 })}</b><Paragraphs text={hint} /></div>
    {/each}
    {#if record.worked.length > 0}<div class="notice brass" {@attach (solution) => void (untrack(() => asked) >= 0 && solution.scrollIntoView())}><Worked parts={record.worked} /></div>{/if}
  </div>
  <div class="toolbar">
    <button class="button" disabled={!record.has_hint} data-testid="next-hint" onmousedown={(event) => event.preventDefault()} onclick={next}><Icon name="hint" tone="brass" />{t(!record.has_hint ? 'exercise.noHint' : record.next_hint_solves ? 'exercise.showSolution' : record.hints.length > 0 ? 'exercise.nextHint' : 'exercise.firstHint')}</button>
    <button class="button" data-testid="exercise-pictures" onclick={() => route.set({ view: route.cluster, choice: null })}><Icon name="overview" />{t('exercise.pictures')}</button>
  </div>
</section>

<style>
  section {
    scroll-margin: var(--space-16);
  }
</style>
