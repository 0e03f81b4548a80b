<!-- Tells screen readers when a goal is met or lost. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ExerciseRecord, GoalView } from '../../wire';
  import { plain } from './markup';
  import { newsOf } from './progress';

  const { record }: { record: ExerciseRecord } = $props();
  let before: readonly GoalView[] = [];
  let said = $state('');

  $effect(() => {
    const news = newsOf(before, record.goals);
    before = record.goals;
    if (news.length > 0) said = untrack(() => news.map(({ text, state }) => `${t(`exercise.goal.${state}`)}: ${plain(localize(text))}.`).join(' '));
  });
</script>

<p class="sr" role="status" data-testid="goal-news">{said}{#if record.state === 'passed'}{' '}{t('exercise.passed')}{/if}</p>
