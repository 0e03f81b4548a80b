<!-- Above the other views while an exercise is open: its title, its goals and the way back. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { access } from '../../access/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../state/settings.svelte';
  import { projector } from '../../teaching/projector.svelte';
  import { t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';
  import CopyBanner from './CopyBanner.svelte';
  import ExamClock from './ExamClock.svelte';
  import { exercise } from './exercise.svelte';
  import GoalNews from './GoalNews.svelte';
  import Goals from './Goals.svelte';
  import Marked from './Marked.svelte';
  import Paragraphs from './Paragraphs.svelte';
  import { metCount } from './progress';
  import Setback from './Setback.svelte';

  const { record } = $derived(exercise);
  const isOwn = $derived(access.isOwnHere);
  const exam = $derived(isOwn && record && !route.isExercises ? attempts.examOf(record.exercise) : undefined);
  let open = $state(false);
  onMount(() => void (attempts.list || attempts.load()));
</script>

{#if record?.state === 'copy'}<CopyBanner {record} />
{:else if record}
  <section class="line-bottom on-bar" aria-label={t('view.exercise')} data-testid="exercise-bar" data-keeps-following>
    <div class="aligned gap-8 pad-4-8">
      <button class="button min-w-0" aria-expanded={open} title={t('exercise.task')} data-testid="exercise-peek" onclick={() => (open = !open)}>
        <Icon name={record.state === 'passed' ? 'tick' : 'exercises'} tone={record.state === 'passed' ? 'ok' : 'brass'} /><span class="clip"><Marked text={record.title} /></span>
        <span class="tag">{settings.upright ? `${metCount(record.goals)}/${record.goals.length}` : t('exercise.metCount', { met: metCount(record.goals), count: record.goals.length })}</span><Icon name="chevron" size={1} turn={open ? 180 : 0} />
      </button>
      {#if exam}<ExamClock {exam} />{/if}
      {#if isOwn}
        <button class="button primary rigid push-end" data-testid="exercise-back" onclick={() => attempts.show(record.exercise)}>{t(settings.upright ? 'exercise.task' : 'exercise.back')}</button>
        <IconButton icon="cross" label={t('exercise.leave')} data-testid="exercise-leave" onclick={() => attempts.leave()} />
      {:else}<span class="muted clip push-end">{t('roster.anonymous')}</span>{/if}
      {#if !isOwn && projector.shown}<IconButton icon="cross" label={t('roster.back')} onclick={() => projector.visit('')} />{/if}
    </div>
    {#if open}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="task grid gap-16 pad-8-16 scroll" tabindex="0">
        <div class="grid gap-8 content-start one-column"><Paragraphs text={record.task} /></div>
        <div class="grid gap-12 content-start one-column"><Goals {record} /></div>
      </div>
    {/if}
    {#if isOwn}<Setback {record} />{/if}
    <GoalNews {record} />
  </section>
{/if}

<style>
  .task {
    grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
    max-height: 42dvh;
  }
</style>
