<!-- An exercise or a chapter in the workspace. It opens the student's attempt. -->
<script lang="ts" module>
  /** The value of `attempts.entries` for which the terminals were opened. */
  let terminalsOf = 0;
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { access } from '../../state/access.svelte';
  import AidOffer from '../../inspector/AidOffer.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { teaching } from '../../actions/teaching.svelte';
  import { t } from '../../text/index.svelte';
  import type { ChapterStepRecord, ExerciseRecord } from '../../wire';
  import Chapter from '../course/Chapter.svelte';
  import Damage from '../course/Damage.svelte';
  import TerminalNote from '../course/TerminalNote.svelte';
  import { shells } from '../terminal/shells.svelte';
  import TerminalPane from '../terminal/TerminalPane.svelte';
  import TaskPicture from '../workspace/TaskPicture.svelte';
  import { workspace } from '../workspace/workspaceState.svelte';
  import Workspace from '../workspace/Workspace.svelte';
  import { attempts } from './attempts.svelte';
  import Brief from './Brief.svelte';
  import ClosedView from './ClosedView.svelte';
  import CopyBanner from './CopyBanner.svelte';
  import ExamClock from './ExamClock.svelte';
  import ExamOver from './ExamOver.svelte';
  import GoalNews from './GoalNews.svelte';
  import LabTools from './LabTools.svelte';
  import Marked from './Marked.svelte';
  import { metCount } from './progress';
  import Setback from './Setback.svelte';

  attempts.carryTerminals = (isUndo) => Promise.all(shells.list.map((shell) => shell.carry(isUndo)));
  /** After a reload, the attempt's record comes a frame later than its run. */
  const SETTLES_MS = 150;
  const id = $derived(route.view === 'exercise' ? route.part : '');
  const here = $derived(exercise.record?.exercise === id ? exercise.record : undefined);
  let kept: { record: ExerciseRecord; step: ChapterStepRecord | undefined } | undefined;
  /** Stays on the screen while an undo or a restart changes the branch. */
  const shown = $derived((kept = here ? { record: here, step: exercise.step(here.step) } : exercise.moving && kept?.record.exercise === id ? kept : undefined));
  const [record, step] = $derived([shown?.record, shown?.step]);
  const isOwn = $derived(access.isOwnHere || exercise.moving);
  const ended = $derived(here && attempts.ended);
  const exam = $derived(ended ?? attempts.examOf(id));
  const chapter = $derived(attempts.list?.chapters.find((each) => each.id === id));
  const card = $derived(chapter ?? (exam ?? attempts.list)?.exercises.find((each) => each.id === id));
  const isClosed = $derived(store.inExam && !!attempts.list && !exam);
  const isPassed = $derived(record?.state === 'passed');
  const isOffer = $derived(!(record?.allowed.includes('pictures') ?? true) && isOwn);
  /** The step is changing the cluster, or the student has changed it in this step. */
  const hasNews = $derived(step?.state === 'preparing' || (!!step && workspace.area === 'terminal' && !step.remark && (record?.last_action?.t_ns ?? -1) >= step.began_ns));
  const isMissing = $derived(!(here && access.isOwnHere) && !access.follows && access.isKnown && store.run?.branch === currentBranch.id && !store.restoring && !exercise.moving && !attempts.problem);
  /** The last exercise whose own attempt this view has shown. */
  let entered = '';

  $effect(() => {
    void teaching.playing?.exercise;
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
    if (!isMissing || isClosed) return;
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
    workspace.area = 'task';
  });
</script>

{#snippet count(of: ExerciseRecord)}
  {#if step}<span class="tag" data-testid="step-count">{step.number + 1}/{of.steps}</span>
  {:else}<span class="tag" data-testid="goal-count">{t('exercise.metCount', { met: metCount(of.goals), count: of.goals.length })}</span>{/if}
{/snippet}

{#snippet picture()}
  {#if isOffer}<div class="pad-8"><AidOffer aid="pictures" /></div>
  {:else if record && here}
    <TaskPicture suited={step?.show ?? record.show ?? 'applications'} changedNs={Math.max(record.last_action?.t_ns ?? 0, step?.began_ns ?? record.begun_ns)} isChapter={!!step} hidesWaits={step?.hides_waits ?? false} withCpu={step?.details.includes('resources') ?? true} />
  {/if}
{/snippet}

{#if isClosed}<ClosedView />
{:else if !record}
  <div class="empty pad-16" data-testid="exercise-starting">
    <div class="grid gap-12 justify-center">
      {#if card}<h2><Marked text={card.title} /></h2>{/if}
      {#if attempts.problem}
        <p class="notice red" role="alert">{attempts.problem}</p>
        <button class="button" onclick={() => attempts.open(id)}>{t('exercise.retry')}</button>
        <a class="link touch inline-aligned" href={chapter ? '#/course' : `#/exercises/${exam?.id ?? ''}`} data-testid="all-exercises">{t(chapter ? 'course.map' : exam ? 'exam.tasks' : 'exercise.all')}</a>
      {:else}<p class="muted text-18" role="status">{t('exercise.starting')}</p><progress aria-hidden="true"></progress>{/if}
    </div>
  </div>
{:else}
  <section class="column h-full" aria-busy={exercise.moving} data-testid="lab" data-state={record.state}>
    <Workspace picture={exam ? undefined : picture} {isOffer} {hasNews} textName={t(step ? 'course.text' : 'exercise.task')}>
      {#snippet text()}
        {#if step}{#key id}<Chapter {record} current={step} {isOwn} />{/key}{:else}<Brief {record} {exam} isEnded={!!ended} {isOwn} />{/if}
      {/snippet}
      {#snippet status()}
        {#if exam && !ended}<ExamClock {exam} />{/if}
        {@render count(record)}
      {/snippet}
      {#snippet notes()}
        {#if ended}<ExamOver exam={ended} />{:else if record.state === 'copy'}<CopyBanner {record} />{:else if isOwn}<Setback {record} />{/if}
        {#if settings.phone && workspace.area !== 'task' && step?.damage && isOwn}<Damage chapter={id} {step} />
        {:else if settings.phone && workspace.area !== 'task' && step?.task && !isPassed}
          <button class="notice aligned gap-8 text-start rigid" style:--hue="var(--{step.state === 'done' ? 'ok' : step.remark ? 'amber' : 'brass'})" data-testid="step-line" onclick={() => (workspace.area = 'task')}>
            {#if step.state === 'done'}<Icon name="tick" tone="ok" /><b>{t('course.readOn')}</b>{:else}<span class="min-w-0 keep-words"><Marked text={step.remark ?? step.task} /></span>{/if}
          </button>
        {/if}
      {/snippet}
      {#snippet terminal()}
        <!-- What is typed during an undo or a restart would go to the cluster that is being replaced. After an exam the server refuses every command. -->
        <div class="work grow min-w-0 min-h-0" inert={exercise.moving}>
          {#if !ended && (isOwn || access.actsHere)}
            <TerminalPane>{#snippet note()}{#if step}<TerminalNote />{/if}{/snippet}{#snippet tools()}{#if exercise.moving}<span class="muted" role="status">{t('exercise.starting')}</span>{:else if !settings.phone && !step}{@render count(record)}{/if}{#if isOwn && !settings.phone && record.state !== 'copy'}<LabTools {record} />{/if}{/snippet}</TerminalPane>
          {:else if !ended}<p class="empty"><button class="button primary" onclick={() => attempts.open(id)}>{t('exercise.try')}</button></p>{/if}
        </div>
      {/snippet}
    </Workspace>
    {#if isOwn && settings.phone && !ended && record.state !== 'copy'}<div class="pad-4-8 line-top on-bar rigid" hidden={!!step && workspace.area === 'task'}><LabTools {record} /></div>{/if}
    {#if !step}<GoalNews {record} />{/if}
  </section>
{/if}

<style>
  .work[inert] {
    opacity: 0.55;
  }
</style>
