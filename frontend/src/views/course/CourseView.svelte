<!-- The map of the courses, and the glossary. `#/course/progress/CODE` adds the progress of another device. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { dialogs } from '../../state/dialogs.svelte';
  import { route } from '../../state/route.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { attempts } from '../exercises/attempts.svelte';
  import AfterCourse from './AfterCourse.svelte';
  import CarryDialog from './CarryDialog.svelte';
  import CourseMap from './CourseMap.svelte';
  import { courses } from './courses.svelte';
  import { learner } from './learner.svelte';
  import Review from './Review.svelte';

  const LINKED = 'progress/';
  let carrying = $state(false);
  const terms = $derived(
    [...courses.terms.values()].sort((a, b) => localize(a.name).localeCompare(localize(b.name), settings.language)),
  );

  $effect(() => {
    const { part } = route;
    if (part.startsWith(LINKED)) untrack(() => learner.take(part.slice(LINKED.length)));
    else untrack(() => [courses.load(), attempts.load()]); // the part names a course that was just added
  });
  $effect(() => {
    const passed = attempts.list?.chapters.filter(({ state }) => state === 'passed').map(({ id }) => id) ?? [];
    untrack(() => learner.finish(passed));
  });
  onMount(() => {
    void import('../exercises/Lab.svelte').catch(() => undefined); // with the terminal, which is large
  });
</script>

<div class="h-full scroll page" data-testid="course-view">
  <div class="sheet grid gap-24 one-column">
    <Review />
    {#each courses.list as course (course.id)}<CourseMap {course} />{:else}<p class="muted" role="status">
        {courses.problem || t('inspect.loading')}
      </p>{/each}
    {#if courses.list.length > 0}
      <p class="toolbar">
        <button class="button" data-testid="course-carry" onclick={() => (carrying = true)}>
          <Icon name="share" size={1.1} />{t('course.carry')}
        </button><span class={learner.isKept ? 'muted' : 'text-amber'}>
          {t(learner.isKept ? 'course.kept' : 'course.notKept')}
        </span>
      </p>
      <AfterCourse />
      <section class="grid gap-8 one-column" data-testid="glossary">
        <h3>{t('course.glossary')}</h3>
        <ul class="flex wrapping gap-6">
          {#each terms as { id, name } (id)}<li>
              <button class="button" data-testid="term-{id}" onclick={() => (dialogs.term = id)}>
                {localize(name)}
              </button>
            </li>{/each}
        </ul>
      </section>
    {/if}
  </div>
</div>
{#if carrying}<CarryDialog bind:open={carrying} />{/if}

<style>
  .sheet {
    max-width: 90rem;
    margin-inline: auto;
  }
</style>
