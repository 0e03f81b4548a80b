<!-- The exercises by topic, and the exams. `#/exercises/ID` shows one exam, and `#/exercises/level-N` one level. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { access } from '../../state/access.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { teaching } from '../../actions/teaching.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';
  import Cards from './Cards.svelte';
  import Exam from './Exam.svelte';
  import ExamClock from './ExamClock.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { offerHandIn } from './handIn';
  import HandInDialog from './HandInDialog.svelte';
  import { byTopic } from './progress';
  import ResumeDialog from './ResumeDialog.svelte';
  import StudentIdentity from './StudentIdentity.svelte';

  const cards = $derived(attempts.list?.exercises ?? []);
  const exam = $derived(attempts.list?.exams.find(({ id }) => id === route.part));
  const level = $derived(Number(/^level-([1-3])$/.exec(route.part ?? '')?.[1] ?? 0));
  const passed = (some: typeof cards) => some.filter(({ state }) => state === 'passed').length;
  let handingIn = $state(false);
  let picker: HTMLInputElement;

  function take(): void {
    if (picker.files?.[0]) void offerHandIn(picker.files[0]);
    picker.value = '';
  }

  // Otherwise a card would show the exam's closed attempt at the same exercise.
  $effect(() => void (!route.part && route.view === 'exercises' && attempts.ended && untrack(() => attempts.leave())));

  // An attempt goes on after the student has left it, and may meet its goals then.
  const REFRESH_MS = 5000;
  const hasOpen = $derived((exam?.exercises ?? cards).some(({ state }) => state === 'working') && exam?.left_s !== 0);
  $effect(() => {
    if (!hasOpen) return;
    const timer = setInterval(() => attempts.refresh(), REFRESH_MS);
    return () => clearInterval(timer);
  });

  onMount(() => {
    attempts.problem = '';
    void attempts.load();
    void import('./Lab.svelte').catch(() => undefined); // with the terminal, which is large
  });
</script>

{#snippet waiting()}<p class="muted" role="status">{attempts.problem || t('inspect.loading')}</p>{/snippet}

{#snippet exams()}
  {#each attempts.list?.exams ?? [] as each (each.id)}
    <section class={['card aligned wrapping gap-16', { running: each.left_s }]}>
      <div class="grow">
        <h3>{localize(each.title)}</h3>
        <p class="muted">{t('exam.facts', { count: each.task_count, minutes: each.minutes })}</p>
      </div>
      {#if each.left_s}<ExamClock exam={each} />{/if}
      <a class="button" href="#/exercises/{each.id}" data-testid="exam-{each.id}">{t(each.left_s ? 'exercise.continue' : each.left_s === 0 ? 'exam.showResult' : 'exam.open')}</a>
    </section>
  {/each}
{/snippet}

<div class="h-full scroll page" data-testid="exercises-view">
  <div class="sheet grid gap-16 one-column">
    {#if exam}
      <p><a class="link touch inline-aligned" href="#/exercises">{t('exercise.all')}</a></p>
      <Exam {exam} />
      {#if access.view.is_class && access.may('present')}
        <p class="notice aligned wrapping gap-12"><span class="grow">{t('class.opensWhere')}</span><button class="button no-phone" data-testid="manage-exams" onclick={() => teaching.openDesk()}><Icon name="projector" size={1.1} />{t('class.manageExams')}</button></p>
      {/if}
      <StudentIdentity />
    {:else if store.inExam}
      <h2>{t('view.exercises')}</h2>
      <p class="muted leading-wide">{t('exam.running')}</p>
      <StudentIdentity />
      {@render exams()}
    {:else if level}
      <p><a class="link touch inline-aligned" href="#/exercises">{t('exercise.all')}</a></p>
      <h2>{t('view.exercises')}: {t('exercise.level', { level })}</h2>
      {#if level === 1}<p class="muted leading-wide">{t('course.after.files')}</p>{/if}
      <StudentIdentity />
      {#if attempts.list}<Cards cards={cards.filter((card) => card.level === level)} />{:else}{@render waiting()}{/if}
    {:else}
      <header class="toolbar">
        <h2>{t('view.exercises')}</h2>
        <span class="muted grow nowrap" data-testid="exercises-passed">{#if attempts.list}{t('exercise.passedCount', { passed: passed(cards), count: cards.length })}{/if}</span>
        <button class="button no-phone" data-need="present" data-testid="open-roster" onclick={() => teaching.openDesk()}><Icon name="projector" size={1.1} />{t('roster.title')}</button>
        <button class="button" title={t('exercise.resume')} onclick={() => picker.click()}><Icon name="file" size={1.1} /><span class={{ sr: settings.phone }}>{t('exercise.resume')}</span></button>
        <button class="button" disabled={cards.every(({ state }) => state === 'new')} data-testid="hand-in" onclick={() => (handingIn = true)}><Icon name="share" size={1.1} />{t('exercise.handIn')}</button>
      </header>
      <p class="muted leading-wide">{t('exercise.lead')}{#each attempts.list?.exams ?? [] as each (each.id)}{' · '}<a class="text-blue" href="#/exercises/{each.id}">{localize(each.title)}</a>{/each}</p>
      <StudentIdentity />
      {#each byTopic(cards) as group (group.topic)}
        <section class="grid gap-8 one-column">
          <h3 class="text-brass">{t(`exercise.topic.${group.topic}`)} <span class="muted weight-500 text-16">{passed(group.cards)}/{group.cards.length}</span></h3>
          <Cards cards={group.cards} />
        </section>
      {:else}
        {@render waiting()}
      {/each}
      {@render exams()}
    {/if}
  </div>
</div>
<input type="file" hidden bind:this={picker} onchange={take} data-testid="hand-in-picker" />
{#if handingIn}<HandInDialog bind:open={handingIn} />{/if}
{#if exercise.offered}<ResumeDialog />{/if}

<style>
  .sheet {
    max-width: 90rem;
    margin-inline: auto;
  }

  .running {
    order: -1;
    border-color: var(--brass);
  }
</style>
