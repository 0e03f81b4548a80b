<!-- How many students have met each goal of an exercise, and where most are stuck. It has no names. -->
<script lang="ts">
  import Meter from '../parts/Meter.svelte';
  import { t } from '../text/index.svelte';
  import Marked from '../views/exercises/Marked.svelte';
  import { mostStuck } from '../views/exercises/progress';
  import type { ExerciseRoster } from '../wire';

  const { roster }: { roster: ExerciseRoster | undefined } = $props();
  const count = $derived(roster?.rows.length ?? 0);
  const stuck = $derived(mostStuck(roster?.goals ?? []));
</script>

<div class="grid gap-6 one-column" data-testid="class-progress">
  <p class="muted">{t('roster.count', { count, passed: roster?.rows.filter(({ is_passed }) => is_passed).length ?? 0 })}</p>
  {#each roster?.goals ?? [] as goal, index (goal.id)}
    {const claimed = $derived(roster?.rows.filter((row) => row.claimed.includes(goal.id)).length)}
    <div class="goal grid items-center gap-12" data-testid="class-goal-{goal.id}">
      <span>{index + 1}. <Marked text={goal.text} />{#if goal === stuck}{' '}<span class="tag text-amber" data-testid="most-stuck">{t('roster.stuck', { count: goal.stuck })}</span>{/if}{#if claimed}{' '}<span class="muted nowrap" data-testid="class-claimed">({t('roster.claimedCount', { count: claimed })})</span>{/if}</span>
      <Meter share={goal.met / Math.max(1, count)} hue="ok" />
      <b class="text-end">{goal.met}/{count}</b>
    </div>
  {/each}
</div>

<style>
  .goal {
    grid-template-columns: minmax(0, 3fr) minmax(3rem, 1fr) 5ch;
  }
</style>
