<!-- A goal: its state as a sign and a word, what is expected and what was found. -->
<script lang="ts">
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Meter from '../../parts/Meter.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ExerciseRecord, GoalView } from '../../wire';
  import { attempts } from './attempts.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import Marked from './Marked.svelte';

  const { goal, record }: { goal: GoalView; record: ExerciseRecord } = $props();
  const LOOKS = { waiting: ['grey', 'lock'], unmet: ['amber', null], holding: ['blue', 'clock'], trying: ['violet', 'copy'], met: ['ok', 'tick'], unknown: ['grey', 'question'] } as const;
  const [hue, icon] = $derived(LOOKS[goal.state]);
  const awaited = $derived(record.goals.flatMap(({ id, state }, index) => (goal.needs.includes(id) && state !== 'met' ? [index + 1] : [])));
  const exam = $derived(attempts.ended ?? attempts.examOf(record.exercise));
  const hasFacts = $derived(goal.state !== 'waiting' && goal.state !== 'met' && !exam);
</script>

<li class="boxed flex gap-12 pad-8-12" style:--hue="var(--{hue})" data-testid="goal-{goal.id}" data-state={goal.state}>
  <span class="disc hue" aria-hidden="true">{#if icon}<Icon name={icon} size={1.05} />{/if}</span>
  <div class="grid grow min-w-0 gap-4 one-column">
    <p class="weight-600 text-18">{record.goals.indexOf(goal) + 1}. <Marked text={goal.text} /></p>
    <p class={['weight-600', { hue: hue !== 'grey', muted: hue === 'grey' }]}>{t(`exercise.goal.${goal.state}`, { goals: awaited.join(', '), held: goal.held_s, holds: goal.holds_s })}</p>
    {#if goal.state === 'holding'}<Meter share={goal.held_s / goal.holds_s} />{/if}
    {#if hasFacts}
      <dl class="grid gap-4-8 break-anywhere">
        <dt class="muted">{t('exercise.expected')}</dt>
        <dd><Marked text={goal.expected} /></dd>
        {#if localize(goal.found)}
          <dt class="muted">{t('exercise.found')}</dt>
          <dd data-testid="found"><Marked text={goal.found} /></dd>
        {/if}
      </dl>
    {/if}
    {#if goal.has_copy && record.state === 'working' && access.isOwnHere && !exam}
      <p><button class="link" disabled={exercise.moving} data-testid="open-copy" onclick={() => attempts.openCopy(record, goal)}>{t('exercise.openCopy')}</button></p>
    {/if}
  </div>
</li>

<style>
  dl {
    grid-template-columns: auto minmax(0, 1fr);
  }

  [data-state='waiting'] {
    border-style: dashed;
    background: none;
  }

  [data-state='met'] .disc {
    background: var(--ok);
    color: var(--ground);
  }
</style>
