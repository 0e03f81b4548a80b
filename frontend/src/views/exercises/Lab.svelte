<!-- An exercise: the task and its goals, and a terminal. -->
<script lang="ts" module>
  /** The value of `attempts.entries` for which the terminals were opened. */
  let terminalsOf = 0;
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Tabs from '../../parts/Tabs.svelte';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { teaching } from '../../actions/teaching.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ExerciseRecord } from '../../wire';
  import { shells } from '../terminal/shells.svelte';
  import TerminalPane from '../terminal/TerminalPane.svelte';
  import { attempts } from './attempts.svelte';
  import CopyBanner from './CopyBanner.svelte';
  import Debrief from './Debrief.svelte';
  import ExamClock from './ExamClock.svelte';
  import ExamOver from './ExamOver.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import GoalNews from './GoalNews.svelte';
  import Goals from './Goals.svelte';
  import Hints from './Hints.svelte';
  import LabTools from './LabTools.svelte';
  import Marked from './Marked.svelte';
  import { plain } from './markup';
  import Paragraphs from './Paragraphs.svelte';
  import { byTopic, metCount, nextOf } from './progress';
  import Setback from './Setback.svelte';
  import StudentIdentity from './StudentIdentity.svelte';

  /** After a reload, the attempt's record comes a frame later than its run. */
  const SETTLES_MS = 150;
  const id = $derived(route.view === 'exercise' ? route.part : '');
  const here = $derived(exercise.record?.exercise === id ? exercise.record : undefined);
  let kept: ExerciseRecord | undefined;
  /** Stays on the screen while an undo or a restart changes the branch. */
  const record = $derived((kept = here ?? (exercise.moving && kept?.exercise === id ? kept : undefined)));
  const isOwn = $derived(access.isOwnHere || exercise.moving);
  const ended = $derived(here && attempts.ended);
  const exam = $derived(ended ?? attempts.examOf(id));
  const cards = $derived(exam?.exercises ?? byTopic(attempts.list?.exercises ?? []).flatMap((group) => group.cards));
  const card = $derived(cards.find((each) => each.id === id));
  /** While a lesson is taught, the only way on is the exercise of its step. */
  const isTaught = $derived(!exam && teaching.playing?.is_over === false);
  const taught = $derived(isTaught ? (teaching.playing?.exercise ?? '') : '');
  const next = $derived(isTaught ? cards.find((each) => each.id === taught && each.id !== id) : nextOf(cards, id));
  const isPassed = $derived(record?.state === 'passed');
  const isMissing = $derived(!(here && access.isOwnHere) && !access.follows && access.isKnown && store.run?.branch === currentBranch.id && !store.restoring && !exercise.moving && !attempts.problem);
  let tab = $state<'task' | 'terminal'>('task');
  /** The last exercise whose own attempt this view has shown. */
  let entered = '';
  let sheet = $state<HTMLElement>();

  $effect(() => {
    void taught;
    void attempts.entries; // the first attempt gives the student a number
    if (id) void untrack(() => attempts.load());
  });
  $effect(() => void (here && access.isOwnHere && (entered = id)));
  $effect.pre(() => {
    void id;
    entered = '';
    attempts.problem = '';
  });
  $effect(() => {
    if (!id) return void (route.view === 'exercise' && route.go('exercises'));
    if (!isMissing) return;
    // Somebody who has chosen another branch stays there. A branch that the server has closed is opened again.
    const go = () => (entered === id && !store.change ? route.go(route.cluster) : attempts.open(id));
    const timer = setTimeout(go, untrack(() => (entered !== id && (currentBranch.id === 'main' || exercise.record) ? 0 : SETTLES_MS)));
    return () => clearTimeout(timer);
  });
  $effect.pre(() => {
    if (attempts.entries === terminalsOf) return;
    terminalsOf = attempts.entries;
    untrack(() => shells.list.forEach((shell) => shells.close(shell)));
  });
  $effect(() => void (exercise.moving || untrack(() => settings.phone || shells.current?.focus())));
  $effect(() => {
    void [id, isPassed];
    tab = 'task';
    sheet?.scrollTo(0, 0);
  });
  $effect(() => void (isPassed && isOwn && !ended && next && attempts.prepare(next.id)));
</script>

{#snippet count(of: ExerciseRecord)}<span class="tag" data-testid="goal-count">{t('exercise.metCount', { met: metCount(of.goals), count: of.goals.length })}</span>{/snippet}
{#snippet all()}<a class="link touch inline-aligned" href={exam ? `#/exercises/${exam.id}` : '#/exercises'} data-testid="all-exercises">{t(exam ? 'exam.tasks' : 'exercise.all')}</a>{/snippet}

{#if !record}
  <div class="empty pad-16" data-testid="exercise-starting">
    <div class="grid gap-12 justify-center">
      {#if card}<h2><Marked text={card.title} /></h2>{/if}
      {#if attempts.problem}
        <p class="notice red" role="alert">{attempts.problem}</p>
        <button class="button" onclick={() => attempts.open(id)}>{t('exercise.retry')}</button>
        {@render all()}
      {:else}<p class="muted text-18" role="status">{t('exercise.starting')}</p>{/if}
    </div>
  </div>
{:else}
  <section class="lab grid h-full" class:tabbed={settings.phone} aria-busy={exercise.moving} data-testid="lab" data-state={record.state}>
    <div class="notes">
      {#if settings.phone}
        <div class="aligned between gap-8 pad-0-8 line-bottom on-bar">
          <Tabs label={t('view.exercise')} tabs={['task', 'terminal']} selected={tab} nameOf={(each) => t(each === 'task' ? 'exercise.task' : 'view.terminal')} onselect={(each) => (tab = each)} testid="lab-tab" />
          {#if exam && !ended}<ExamClock {exam} />{/if}
          {@render count(record)}
        </div>
      {/if}
      {#if ended}<ExamOver exam={ended} />{:else if record.state === 'copy'}<CopyBanner {record} />{:else if isOwn}<Setback {record} />{/if}
    </div>
    <div class="brief column min-h-0 line-right" class:away={settings.phone && tab !== 'task'}>
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <article class="grid grow content-start gap-16 one-column page scroll" tabindex="0" aria-label={t('exercise.task')} bind:this={sheet}>
        <header class="grid gap-4 one-column">
          <p class="aligned between gap-8 muted">
            {@render all()}
            {#if exam && !ended && !settings.phone}<ExamClock {exam} />{:else if card}<span>{t('exercise.facts', { level: card.level, minutes: card.minutes })}</span>{/if}
          </p>
          <h2><Marked text={record.title} /></h2>
        </header>
        {#if record.debrief && !exam}
          <Debrief {record} debrief={record.debrief} />
          <h3>{t('exercise.task')}</h3>
        {/if}
        <div class="grid gap-12 one-column" data-testid="task"><Paragraphs text={record.task} /></div>
        <Goals {record} />
        {#if record.state === 'working' && isOwn && !exam}<Hints {record} />{/if}
        {#if isOwn}<StudentIdentity />{/if}
      </article>
      {#if !ended && isPassed && isOwn && (next || !isTaught)}
        <p class="flex pad-6-8 line-top on-bar">
          {#if next}<button class="button primary grow min-w-0" data-testid="next-exercise" onclick={() => attempts.show(next.id)}>{t(exam ? 'exam.next' : 'exercise.next')}<span class="clip weight-400">{plain(localize(next.title))}</span><Icon name="step" fill size={1} /></button>
          {:else}<span class="grow text-center">{@render all()}</span>{/if}
        </p>
      {/if}
    </div>
    <!-- What is typed during an undo or a restart would go to the cluster that is being replaced. -->
    <div class="work min-w-0 min-h-0" inert={exercise.moving}>
      {#if settings.phone && tab !== 'terminal'}<!-- It would open the phone's keyboard. -->
      {:else if ended}<!-- The server refuses every command. -->
      {:else if isOwn || access.actsHere}
        <TerminalPane>{#snippet tools()}{#if exercise.moving}<span class="muted" role="status">{t('exercise.starting')}</span>{:else if !settings.phone}{@render count(record)}{/if}{/snippet}</TerminalPane>
      {:else}<p class="empty"><button class="button primary" onclick={() => attempts.open(id)}>{t('exercise.try')}</button></p>{/if}
    </div>
    <div class="tools min-w-0">{#if isOwn && !ended && record.state !== 'copy'}<LabTools {record} />{/if}</div>
    <GoalNews {record} />
  </section>
{/if}

<style>
  .lab {
    grid-template: 'brief notes' auto 'brief work' minmax(0, 1fr) 'brief tools' auto / clamp(22rem, 36%, 40rem) minmax(0, 1fr);
  }

  .work[inert] {
    opacity: 0.55;
  }

  .tabbed {
    grid-template: 'notes' auto 'work' minmax(0, 1fr) 'tools' auto / minmax(0, 1fr);
  }

  .notes {
    grid-area: notes;
  }

  .brief {
    grid-area: brief;
  }

  .work,
  .tabbed .brief {
    grid-area: work;
  }

  .tools {
    grid-area: tools;
  }

  .away,
  .work:empty {
    display: none;
  }

  article {
    outline-offset: calc(-1 * var(--space-4));
  }
</style>
