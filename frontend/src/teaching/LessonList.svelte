<script lang="ts">
  /** The lessons, above the scenes. */
  import { Loader } from '../inspector/loader.svelte';
  import Icon from '../parts/Icon.svelte';
  import { saveLinked } from '../actions/serverFile';
  import { attempt } from '../actions/actions';
  import { teaching } from '../actions/teaching.svelte';
  import { api } from '../state/api';
  import { route } from '../state/route.svelte';
  import { serverUrl } from '../backends/backend';
  import { settings } from '../settings/settings.svelte';
  import { localize, t } from '../text/index.svelte';
  import { playLesson } from './scenes/playing';
  import type { LessonList, LessonView } from '../wire';
  import { openLessonFile } from './opening';

  const loader = new Loader<LessonList>();
  $effect(() => void loader.ask(route.visits, api.lessons, true));
  let picker: HTMLInputElement;
  const parts = $state<Record<string, number>>({});
  const handout = async (lesson: LessonView) => attempt((await import('./handout')).saveHandout(lesson));
  const saveAsPage = async (lesson: LessonView) => (await attempt(import('./saved/making')))?.saveLesson(lesson);

  async function release(id: string, isReleased: boolean): Promise<void> {
    if (await attempt(api.lesson({ action: isReleased ? 'release' : 'withdraw', id }))) await loader.ask(Date.now(), api.lessons, true);
  }

  function picked(): void {
    if (picker.files?.[0]) void openLessonFile(picker.files[0]);
    picker.value = '';
  }
</script>

<div class="aligned wrapping gap-8 pad-4-0">
  <h3 class="aligned text-brass gap-8 grow"><Icon name="projector" size={1.25} />{t('teach.lessons')}</h3>
  {#if loader.value?.has_votes}<a class="button text-ink" href={serverUrl(`/api/lesson/votes.csv?lang=${settings.language}`)} download onclick={saveLinked} data-need="present" data-testid="votes-csv"><Icon name="save" size={1.1} />{t('teach.csv')}</a>{/if}
  <button class="button" data-need="present" data-testid="lesson-open" onclick={() => picker.click()}><Icon name="file" size={1.1} />{t('teach.openFile')}</button>
  <button class="button" data-need="present" data-testid="lesson-record" onclick={() => teaching.record()}><Icon name="plus" size={1.1} />{t('teach.record')}</button>
  <input type="file" accept=".yaml,.yml,.json" hidden bind:this={picker} onchange={picked} data-testid="lesson-file" />
</div>
{#if loader.failed}<p class="notice red" role="alert">{loader.failed}</p>
{:else if !loader.value}<p class="aligned gap-12 muted pad-4-0" role="status" data-testid="lessons-loading"><progress aria-hidden="true"></progress>{t('teach.loading')}</p>{/if}
<ul class="grid gap-16 tiles" data-testid="lessons">
  {#each loader.value?.lessons ?? [] as lesson (lesson.id)}
    {const isReleased = $derived(loader.value?.releases[lesson.id])}
    <li class="card column gap-8" data-testid="lesson-{lesson.id}">
      <h4 class="text-18">{localize(lesson.title)}</h4>
      <p class="muted grow leading-wide">{localize(lesson.text)}</p>
      <p class="muted">{t('teach.length', { minutes: Math.round(lesson.parts.reduce((sum, { minutes }) => sum + minutes, 0)), count: lesson.questions })}</p>
      {#if isReleased !== undefined}
        <p class="aligned wrapping gap-8">
          <span class="grow {isReleased ? 'text-ok' : 'text-brass'}">{t(isReleased ? 'teach.isReleased' : 'teach.isPrivate')}</span>
          <button class="button small" data-testid="release-{lesson.id}" onclick={() => release(lesson.id, !isReleased)}>{t(isReleased ? 'teach.withdraw' : 'teach.release')}</button>
        </p>
      {/if}
      <select class="w-full" aria-label={t('teach.firstPart')} onchange={(event) => (parts[lesson.id] = event.currentTarget.selectedIndex)}>
        {#each lesson.parts as part, index (index)}<option>{t('teach.from', { number: index + 1, title: localize(part.title) })}</option>{/each}
      </select>
      <div class="flex wrapping gap-8">
        <button class="button primary" data-need="present" data-testid="teach-{lesson.id}" onclick={() => playLesson(lesson.id, localize(lesson.title), false, parts[lesson.id])}><Icon name="projector" size={1.1} />{t('teach.teach')}</button>
        <button class="button" data-testid="study-{lesson.id}" onclick={() => playLesson(lesson.id, localize(lesson.title), true, parts[lesson.id])}>{t('teach.alone')}</button>
        <button class="button" data-need="present" data-testid="handout-{lesson.id}" onclick={() => handout(lesson)}>{t('teach.handout')}</button>
        <button class="button" data-need="present" title={t('saved.hint')} data-testid="save-{lesson.id}" onclick={() => saveAsPage(lesson)}>{t('saved.saveLesson')}</button>
      </div>
    </li>
  {/each}
</ul>

<style>
  ul {
    margin: var(--space-8) 0 var(--space-16);
  }

  a {
    text-decoration: none;
  }
</style>
