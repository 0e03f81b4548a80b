<!-- In the place of a view that needs a server. A saved lesson begins here. -->
<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { route } from '../../../state/route.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { playLesson } from '../../scenes/playing';
  import type { LessonView } from '../../../wire';
  import About from './About.svelte';
  import { contents } from './start';

  const lesson = contents.part<LessonView>('/contents/lesson');
  let part = $state(0);
  const start = (alone: boolean) => playLesson(lesson!.id, localize(lesson!.title), alone, part);
</script>

<div class="h-full scroll pad-16">
  <section class="card grid one-column gap-12" data-testid="saved-view">
    {#if lesson && route.view === 'scenes'}
      <h2 class="text-24">{localize(lesson.title)}</h2>
      <p class="leading-wide">{localize(lesson.text)}</p>
      <select class="w-full" aria-label={t('teach.firstPart')} bind:value={part}>
        {#each lesson.parts as { title }, index (index)}<option value={index}>{t('teach.from', { number: index + 1, title: localize(title) })}</option>{/each}
      </select>
      <div class="flex wrapping gap-8">
        <button class="button primary" data-testid="saved-teach" onclick={() => start(false)}><Icon name="projector" size={1.1} />{t('teach.teach')}</button>
        <button class="button" data-testid="saved-study" onclick={() => start(true)}>{t('teach.alone')}</button>
      </div>
    {:else}<h2 class="text-20">{t('saved.noView')}</h2>{/if}
    <div class="muted"><About /></div>
  </section>
</div>

<style>
  section {
    max-width: 48rem;
    margin: auto;
  }
</style>
