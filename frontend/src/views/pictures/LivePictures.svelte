<script lang="ts">
  import FigureView from '../../pictures/figure/FigureView.svelte';
  import { groupBy } from '../../model/groupBy';
  import { presentation } from '../../settings/presentation.svelte';
  import { api } from '../../state/api';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { Figure, PictureView } from '../../wire';

  const AGAIN_MS = 1000;
  let pictures = $state.raw<PictureView[]>([]);
  let figure = $state.raw<Figure | null>(null);
  let problem = $state('');
  // The address has both, so that a class follows: `#/pictures/access&subject=user%3Ajane`.
  const wanted = $derived(route.part.split('&')[0]!);
  const subject = $derived(new URLSearchParams(route.part).get('subject') ?? '');
  const picture = $derived(pictures.find(({ name }) => name === wanted) ?? pictures[0]);
  const name = $derived(picture?.name ?? wanted);
  const show = (part: string, chosen = '') => route.set({ view: 'pictures', part: chosen ? `${part}&subject=${encodeURIComponent(chosen)}` : part, choice: null });

  $effect(() => {
    const asked = { name, subject, run: store.runId };
    let timer: ReturnType<typeof setTimeout>;
    let stopped = false;
    let last = '';
    async function load(): Promise<void> {
      try {
        const listed = await api.pictures(asked.name);
        if (stopped) return;
        pictures = listed;
        const drawn = asked.name ? await api.picture(asked.name, asked.subject) : null;
        if (stopped) return;
        if (JSON.stringify(drawn) !== last) figure = drawn;
        [last, problem] = [JSON.stringify(drawn), ''];
      } catch (error) {
        if (stopped) return;
        [figure, last, problem] = [null, '', (error as Error).message || t('app.failed')];
      }
      timer = setTimeout(load, AGAIN_MS);
    }
    void load();
    return () => {
      stopped = true;
      clearTimeout(timer);
    };
  });
</script>

<div class="live grid h-full one-column" data-testid="pictures">
  <div class={['flex wrapping items-center gap-8 pad-8-16', { 'line-bottom': presentation.hasControls }]}>
    {#if presentation.hasControls && picture}
      <select class="button" aria-label={t('view.pictures')} data-testid="picture-name" value={picture.name} onchange={(event) => show(event.currentTarget.value)}>
        {#each groupBy(pictures, ({ topic }) => localize(topic)) as [topic, group] (topic)}
          <optgroup label={topic}>{#each group as each (each.name)}<option value={each.name}>{localize(each.title)}</option>{/each}</optgroup>
        {/each}
      </select>
      {#if picture.subjects.length > 0}
        <select class="button max-w-full" aria-label={t('pictures.subject')} data-testid="picture-subject" value={subject} onchange={(event) => show(name, event.currentTarget.value)}>
          <option value="">{t('pictures.latest')}</option>
          {#each picture.subjects as each, index (index)}<option value={each.id}>{localize(each.title)}</option>{/each}
        </select>
      {/if}
    {/if}
    {#if picture}<p class="muted">{localize(picture.text)}</p>{/if}
    {#if !store.live}<p class="text-amber weight-600" role="status">{t('pictures.present')}</p>{/if}
  </div>
  <div class="min-h-0">
    {#if figure && picture}<FigureView {figure} label={localize(picture.title)} />{:else}<p class="empty muted" role="status">{problem || t('app.loading')}</p>{/if}
  </div>
</div>

<style>
  .live {
    grid-template-rows: auto minmax(0, 1fr);
  }

  select {
    min-height: 2.5rem;
  }
</style>
