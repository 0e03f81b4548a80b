<script lang="ts">
  /** The presenter's buttons during a lesson. */
  import { access } from '../state/access.svelte';
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { settings } from '../settings/settings.svelte';
  import { localize, t } from '../text/index.svelte';
  import type { PlayingLesson } from '../wire';
  import { LESSON_KEYS, move } from './keys';
  import { lessonSource } from './lessonSource.svelte';
  import Scrubber from './Scrubber.svelte';
  import { openPage } from '../actions/manual';
  import { teaching } from '../actions/teaching.svelte';

  const { playing }: { playing: PlayingLesson } = $props();
  const isInline = $derived(playing.alone || teaching.isDesk || settings.phone);
  const isAway = $derived(!!playing.away || !(teaching.isDesk || lessonSource.isHere));
  const hasRoom = $derived(!(isAway && settings.upright));
  /** A saved file has only the lesson's own, which come first. */
  const detours = $derived(playing.desk?.detours.filter(({ scene }) => !scene || access.may('server')) ?? []);
  const others = $derived(LESSON_KEYS.slice(2, teaching.isDesk ? 5 : undefined).filter(({ word }) => (word !== 'teach.again' || playing.question) && (word !== 'teach.leave' || access.may('server')) && (word !== 'access.invite' || (access.view.is_class && access.may('present')))));
</script>

<div class={['flex items-center gap-8', { wrapping: !settings.phone, floating: !isInline, 'on-bar': !isInline }]} data-stays>
  {#if hasRoom}
    <Dropdown class="button min-w-0" label="{localize(playing.lesson.parts[playing.part]!.title)}: {t('teach.parts')}" testid="lesson-parts" opens="above-end">
      {#snippet face()}<span class="clip">{settings.upright ? `${playing.part + 1}/${playing.lesson.parts.length}` : localize(playing.lesson.parts[playing.part]!.title)}</span><Icon name="chevron" size={1} />{/snippet}
      {#each playing.lesson.parts as part, number (number)}<button class="list-row" aria-current={number === playing.part} onclick={() => teaching.send('part', { number })}>{number + 1}. {localize(part.title)}</button>{/each}
    </Dropdown>
  {/if}
  {#if hasRoom && detours.length > 0}
    <Dropdown class="button rigid" label={t('teach.detours')} testid="lesson-detours" opens="above-end">
      {#snippet face()}{t('teach.detours')}{/snippet}
      {#each detours as { scene, title }, number (number)}<button class="list-row" onclick={() => teaching.send('detour', { id: scene, number })}>{localize(title)}</button>{/each}
    </Dropdown>
  {/if}
  <Dropdown class="button rigid" label={t('top.menu')} testid="lesson-more" opens="above-end">
    {#snippet face()}<Icon name="menu" />{/snippet}
    {#each others as { keys, word, act } (word)}<button class="list-row between gap-16" onclick={act}>{t(word)}<kbd>{keys[0]!.toUpperCase()}</kbd></button>{/each}
    {#if access.may('server')}<button class="list-row" data-testid="lesson-manual" onclick={() => openPage('lesson')}>{t('top.manual')}</button>{/if}
    <button class="list-row" data-testid="lesson-end" onclick={() => teaching.send('end')}>{t('teach.end')}</button>
  </Dropdown>
  {#if lessonSource.playback && !settings.upright}<Scrubber playback={lessonSource.playback} />{/if}
  <button class="button rigid push-end" aria-label={t('teach.previous')} title={t('teach.previous')} data-testid="scene-previous" onclick={() => move(-1)}><Icon name="back" fill size={1} /></button>
  {#if isAway}<button class="button min-w-0" data-testid="lesson-return" onclick={() => teaching.send('return')}><span class="clip">{t('teach.return')}</span></button>{/if}
  <button class="button primary rigid" data-testid="scene-next" onclick={() => move(1)}>{t('teach.next')}<Icon name="step" fill size={1} /></button>
</div>

<style>
  .floating {
    position: absolute;
    z-index: 20;
    inset: auto var(--space-4) 100% auto;
    padding: var(--space-8);
    border-radius: var(--radius);
    margin-bottom: var(--space-16); /* clear of the label of a fresh cluster */
  }
</style>
