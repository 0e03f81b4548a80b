<!-- The chapters of a course: which are finished, and which comes next. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import Meter from '../../parts/Meter.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { CourseView } from '../../wire';
  import { attempts } from '../exercises/attempts.svelte';
  import Marked from '../exercises/Marked.svelte';
  import { learner } from './learner.svelte';

  const { course }: { course: CourseView } = $props();
  const isDone = (id: string) => learner.progress.done.includes(id);
  const begun = (id: string) => attempts.list?.chapters.find((card) => card.id === id && card.state === 'working');
  const done = $derived(course.chapters.filter(({ id }) => isDone(id)).length);
  const next = $derived(course.chapters.find(({ id }) => !isDone(id)));

  $effect(() => void (next && attempts.list && attempts.prepare(next.id)));
</script>

<section class="grid gap-12 one-column" data-testid="course-{course.id}">
  <div class="aligned wrapping gap-4-16">
    <div class="grid gap-4 grow words">
      <h2>{localize(course.title)}</h2>
      <p class="muted text-18 leading-wide keep-words">{localize(course.text)}</p>
    </div>
    {#if next}<a class="button primary text-18" href="#/exercise/{next.id}" data-testid="course-go">
        <Icon name="play" fill size={1} />{t(done > 0 || begun(next.id) ? 'course.continue' : 'course.begin', {
          number: course.chapters.indexOf(next) + 1,
        })}
      </a>{/if}
  </div>
  <div class="aligned gap-12">
    <div class="grow"><Meter share={done / course.chapters.length} hue="ok" /></div>
    <span class="muted nowrap" data-testid="course-count">
      {t('course.count', { done, count: course.chapters.length })}
    </span>
  </div>
  <ol class="grid gap-8 tiles">
    {#each course.chapters as { id, title, text, minutes }, index (id)}
      {const card = $derived(isDone(id) ? undefined : begun(id))}
      <li class="grid">
        <a
          class={['boxed hoverable flex gap-12 pad-8-12 text-ink', { winning: id === next?.id }]}
          href="#/exercise/{id}"
          style:--hue="var(--{isDone(id) ? 'ok' : card || id === next?.id ? 'brass' : 'muted'})"
          data-testid="chapter-{id}"
          data-state={isDone(id) ? 'done' : card ? 'working' : 'new'}
        >
          <span class="disc hue weight-650">
            {#if isDone(id)}<Icon name="tick" size={1} />{:else}{index + 1}{/if}
          </span>
          <span class="grid min-w-0 gap-2 content-start keep-words">
            <b class="weight-600 text-18">{localize(title)}</b>
            <span class="leading-wide"><Marked {text} /></span>
            <span class="muted">
              {t('course.minutes', { minutes })}
              {#if isDone(id) || card || id === next?.id}· <b class="hue weight-600">
                  {isDone(id)
                    ? t('course.done')
                    : card
                      ? t('course.tasks', { done: card.earned, count: card.points })
                      : t('course.comesNext')}
                </b>{/if}
            </span>
          </span>
        </a>
      </li>
    {/each}
  </ol>
</section>

<style>
  a {
    text-decoration: none;
  }

  .words {
    flex-basis: 20rem;
  }
</style>
