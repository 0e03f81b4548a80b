<script lang="ts">
  /** What a scene adds below the view: a figure that belongs to the view, and the caption. */
  import { onMount } from 'svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { teaching } from '../../teaching/teaching.svelte';
  import { t } from '../../text/index.svelte';
  import { presenter } from './presenter.svelte';
  import SceneCaption from './SceneCaption.svelte';

  const figure = $derived(route.view === 'pictures' ? null : presenter.focus?.figure);
  /** A listing gets the height of its lines. */
  const lines = $derived(figure?.panels.reduce((sum, { body }) => sum + (body.form === 'listing' ? body.lines.length + 2 : 8), 0) ?? 0);
  onMount(() => presenter.start());
</script>

{#if figure}
  <div data-below-view style:height="min(36dvh, {lines * 1.6 + 2.4}rem)">
    {#await import('../../figure/FigureView.svelte') then { default: FigureView }}<FigureView {figure} label={t('view.pictures')} most={1.3} />{/await}
  </div>
{/if}
{#if store.lesson && teaching.hasStrip}
  {#await import('../../teaching/LessonStrip.svelte') then { default: LessonStrip }}{#if store.lesson}<LessonStrip playing={store.lesson} />{/if}{/await}
{:else if presenter.starting}
  <section class="grid gap-4 on-bar page" data-testid="scene-starting" role="status">
    <b class="text-brass text-24">{presenter.starting}</b>
    <p class="muted">{t('scene.starting')}</p>
  </section>
{:else if presenter.record}<SceneCaption scene={presenter.record} />{/if}
