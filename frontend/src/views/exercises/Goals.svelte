<!-- The goals and rules of an attempt. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import type { ExerciseRecord } from '../../wire';
  import Goal from './Goal.svelte';
  import Marked from './Marked.svelte';
  import { metCount } from './progress';

  const { record }: { record: ExerciseRecord } = $props();
</script>

<section class="grid gap-8 one-column">
  <h3 class="flex between">{t('exercise.goals')}<span class="muted weight-500">{metCount(record.goals)}/{record.goals.length}</span></h3>
  <ol class="grid gap-8 one-column">
    {#each record.goals as goal (goal.id)}<Goal {goal} {record} />{/each}
  </ol>
</section>
{#if record.rules.length > 0}
  <section class="grid gap-6 one-column" data-testid="rules">
    <h3>{t('exercise.rules')}</h3>
    {#each record.rules as rule, index (index)}
      <p class={['flex gap-8 leading-wide', { 'text-red': rule.is_broken }]}>
        <Icon name={rule.is_broken ? 'cross' : 'shield'} tone={rule.is_broken ? 'red-ink' : 'muted'} />
        <span class="min-w-0">{#if rule.is_broken}<b>{t('exercise.broken')}</b>{' '}{/if}<Marked text={rule.text} /></span>
      </p>
    {/each}
  </section>
{/if}
