<!-- Above the other views while an exercise is open: its title, its goals and the way back. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { projector } from '../../actions/projector.svelte';
  import { t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';
  import CopyBanner from './CopyBanner.svelte';
  import ExamClock from './ExamClock.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import GoalNews from './GoalNews.svelte';
  import Goals from './Goals.svelte';
  import Marked from './Marked.svelte';
  import Paragraphs from './Paragraphs.svelte';
  import { endingOf, lastChanges, metCount } from './progress';
  import Setback from './Setback.svelte';

  const { record } = $derived(exercise);
  const isOwn = $derived(access.isOwnHere);
  const exam = $derived(isOwn && record && !route.isExercises ? attempts.examOf(record.exercise) : undefined);
  /** On a projector the cluster needs the room. */
  const isBrief = $derived(presentation.on && !settings.phone);
  const CHANGES = 3;
  let open = $state(false);
  onMount(() => void (attempts.list || attempts.load()));
</script>

{#if record?.state === 'copy'}<CopyBanner {record} />
{:else if record}
  <section class="line-bottom on-bar" aria-label={t('view.exercise')} data-testid="exercise-bar" data-keeps-following>
    <div class="aligned gap-8 pad-4-8">
      <button class="button min-w-0" aria-expanded={open} title={t('exercise.task')} data-testid="exercise-peek" onclick={() => (open = !open)}>
        <Icon name={record.state === 'passed' ? 'tick' : 'exercises'} tone={record.state === 'passed' ? 'ok' : 'brass'} /><span class="clip"><Marked text={record.title} /></span>
        <!-- After an exam, the server may count goals that this cluster has not had the time to meet. -->
        {#if record.steps}<span class="tag">{record.step + 1}/{record.steps}</span>{:else if !attempts.ended}<span class="tag">{settings.upright ? `${metCount(record.goals)}/${record.goals.length}` : t('exercise.metCount', { met: metCount(record.goals), count: record.goals.length })}</span>{/if}<Icon name="chevron" size={1} turn={open ? 180 : 0} />
      </button>
      {#if attempts.ended}<b class="text-red clip">{t(endingOf(attempts.ended))}</b>{:else if exam}<ExamClock {exam} />{/if}
      {#if isOwn}
        <button class="button primary rigid push-end" data-testid="exercise-back" onclick={() => attempts.show(record.exercise)}>{t(settings.upright ? 'exercise.task' : 'exercise.back')}</button>
        <IconButton icon="cross" label={t('exercise.leave')} data-testid="exercise-leave" onclick={() => attempts.leave()} />
      {:else}<span class="muted clip push-end">{t('roster.anonymous')}</span>{/if}
      {#if !isOwn && projector.shown}<IconButton icon="cross" label={t('roster.back')} onclick={() => projector.visit('')} />{/if}
    </div>
    {#if open}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class={['task grid gap-16 pad-8-16 scroll', { brief: isBrief }]} tabindex="0">
        {#if isBrief || !isOwn}
          <section class="grid gap-2 content-start one-column" data-testid="last-changes">
            <h3>{t(record.debrief ? 'exercise.lastChanges' : 'exercise.lastChange')}</h3>
            {#each lastChanges(record, CHANGES) as text, index (index)}<code class="mono break-anywhere">{text}</code>{:else}<p class="muted">{t('exercise.noChanges')}</p>{/each}
          </section>
        {/if}
        {#if isBrief}
          <section class="grid gap-2 content-start one-column">
            <h3>{t('exercise.goals')}</h3>
            {#each record.goals as { id, text, state }, index (id)}
              <p>{index + 1}. <Marked {text} /> <b class={state === 'met' ? 'text-ok' : 'text-amber'}>{t(state === 'met' ? 'exercise.goal.met' : 'exercise.goal.unmet')}</b></p>
            {/each}
            {#each record.rules.filter(({ is_broken }) => is_broken) as { text }, index (index)}<p class="text-red"><b>{t('exercise.broken')}</b> <Marked {text} /></p>{/each}
          </section>
        {/if}
        <div class="grid gap-8 content-start one-column"><Paragraphs text={exercise.step(record.step)?.task ?? record.task} /></div>
        {#if !record.steps}<div class="grid gap-12 content-start one-column"><Goals {record} /></div>{/if}
      </div>
    {/if}
    {#if isOwn && !attempts.ended}<Setback {record} />{/if}
    <GoalNews {record} />
  </section>
{/if}

<style>
  .task {
    grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
    max-height: 42dvh;
  }

  .brief {
    max-height: 17dvh;
    padding-top: 0;
  }
</style>
