<!-- The scenes by chapter, each with the concepts that it shows. At `#/atlas` all concepts are open. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import type { IconName } from '../../parts/icons';
  import { Loader } from '../../inspector/loader.svelte';
  import { player } from '../../player/player.svelte';
  import { api } from '../../state/api';
  import { route } from '../../state/route.svelte';
  import LessonList from '../LessonList.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ConceptView, KeywordView, SceneView } from '../../wire';
  import { chaptersOf } from './chapters';
  import Concept from './Concept.svelte';
  import { playLive, playScene } from './playing';
  import { sceneSearch } from './search.svelte';

  const ICONS: Record<string, IconName> = {
    whole: 'stage',
    failure: 'bolt',
    api: 'kube-apiserver',
    etcd: 'etcd',
    scheduler: 'kube-scheduler',
    nodes: 'kubelet',
    lecture: 'projector',
  };
  const loader = new Loader<[SceneView[], ConceptView[], KeywordView[]]>();
  $effect(() => void loader.ask('scenes', () => Promise.all([api.scenes(), api.atlas(), api.keywords()])));
  const [scenes, concepts, keywords] = $derived(loader.value ?? [[], [], []]);
  const withConcepts = $derived(route.view === 'atlas');
  const keyword = $derived(withConcepts ? sceneSearch.keyword : null);
  const indexed = $derived(concepts.filter(({ id }) => keyword?.concepts.includes(id) ?? true));
  const chapters = $derived(chaptersOf(scenes.filter(({ id }) => !keyword || indexed.some(({ scene }) => scene === id)), indexed, sceneSearch.text));
  const scene = $derived(player.step);
  const playing = $derived(scene?.state === 'playing');
</script>

<section class="view grid h-full keep-words phone-stack" data-testid="scenes-view">
  <div class="contents column gap-12 line-right pad-16 scroll">
    <h2>{t('scenes.title')}</h2>
    <p class="muted no-phone">{t('scenes.lead')}</p>
    <input class="rigid" type="search" bind:value={sceneSearch.text} aria-label={t('scenes.search')} placeholder={t('scenes.search')} maxlength="200" data-testid="scenes-search" />
    <button class="button rigid" aria-pressed={withConcepts} data-testid="switch-atlas" onclick={() => route.go(withConcepts ? 'scenes' : 'atlas')}><Icon name="atlas" size={1.1} />{t('scenes.concepts')}</button>
    <nav class={['grid gap-2', { 'no-phone': sceneSearch.text }]} aria-label={t('scenes.chapters')}>
      {#each chapters as chapter (chapter.id)}
        <button class="list-row between" onclick={() => document.getElementById(`chapter-${chapter.id}`)?.scrollIntoView()}><span>{localize(chapter.title)}</span><span class="mono muted">{chapter.scenes.length}</span></button>
      {/each}
    </nav>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll page" role="region" aria-label={t('scenes.title')} tabindex="0">
    {#if withConcepts}
      <div class="flex wrapping gap-6" role="group" aria-label={t('teach.keywords')} data-testid="keyword-index">
        {#each keywords as each (each.id)}<button class="button" aria-pressed={each.id === keyword?.id} onclick={() => sceneSearch.index(each.id === keyword?.id ? null : each)}>{localize(each.title)}<span class="muted">{each.concepts.length}</span></button>{/each}
      </div>
    {:else if !sceneSearch.text}<LessonList />{/if}
    {#each chapters as chapter (chapter.id)}
      <h3 class="aligned text-brass gap-8" id="chapter-{chapter.id}"><Icon name={ICONS[chapter.id] ?? 'scenes'} size={1.25} />{localize(chapter.title)}</h3>
      <ul class="grid gap-16 tiles">
        {#each chapter.scenes as item (item.id)}
          {const on = $derived(scene?.scene === item.id)}
          <li class={['card column gap-8', { on: on && playing }]} data-testid="card-{item.id}">
            <h4 class="text-18">{localize(item.title)}</h4>
            <p class="muted text leading-wide">{localize(item.text)}</p>
            {#each withConcepts ? item.concepts : item.found as concept (concept.id)}<Concept {concept} />{/each}
            <div class="foot aligned wrapping">
              {#if !on}<span class="muted">{t('scenes.steps', { count: item.steps })}</span>{/if}
              {#if on && scene}<span class="state {scene.state} text-brass weight-600">{t(`scene.${scene.state}`, { step: scene.number + 1, steps: scene.count })}</span>{/if}
              <span class="flex push-end gap-8">
                <button class="button" data-need="act" title={t(item.own_cluster ? 'scenes.liveOwn' : 'scenes.live')} data-testid="live-{item.id}" aria-label="{t('scenes.live')}: {localize(item.title)}" onclick={() => playLive(item.id, localize(item.title))}><Icon name="bolt" size={1.1} /></button>
                <button class="button" title={t('scenes.presentHint')} data-testid="present-{item.id}" aria-label="{t('scenes.present')}: {localize(item.title)}" onclick={() => playScene(item.id, localize(item.title), true)}><Icon name="projector" size={1.1} />{t('scenes.present')}</button>
                <button class="button" title={t('scenes.startHint')} data-testid="scene-{item.id}" aria-label="{t('scenes.start')}: {localize(item.title)}" onclick={() => playScene(item.id, localize(item.title), false)}><Icon name="play" fill size={1} />{t('scenes.start')}</button>
              </span>
            </div>
          </li>
        {/each}
      </ul>
    {:else}
      <p class="muted">{loader.loading ? t('inspect.loading') : loader.failed || t('scenes.notFound')}</p>
    {/each}
  </div>
</section>

<style>
  .view {
    grid-template: minmax(0, 1fr) / 19rem minmax(0, 1fr);
  }

  h3 {
    padding: var(--space-8) 0;
  }

  ul {
    margin-bottom: var(--space-16);
  }

  li {
    transition: border-color 150ms;
  }

  li:hover {
    border-color: var(--line-strong);
  }

  li.on {
    border-color: var(--brass);
    border-width: var(--stroke-strong);
    background: var(--card-high);
  }

  .foot {
    margin-top: auto;
    gap: var(--space-4) var(--space-12);
  }

  .foot .button :global(svg) {
    color: var(--brass);
  }

  .state.done {
    color: var(--ok);
  }

  .state.failed {
    color: var(--red-ink);
  }
</style>
