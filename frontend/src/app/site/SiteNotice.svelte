<!-- What a static site is doing until its cluster is live, why it has stopped, and when the browser will not keep the work. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { dialogs } from '../../state/dialogs.svelte';
  import { toasts } from '../../state/toasts.svelte';
  import { currentBranch, PREPARED } from '../../state/currentBranch.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { player } from '../../player/player.svelte';
  import type { SiteLink } from '../../backends/site/link.svelte';
  import { lossOf } from './losses';
  import { downloadText } from './problems';

  /** `starting`: the sentence until the cluster is live and while it `isBusy`, with `children` beside it. `warning`: one for the time after that. */
  const { site, starting, isBusy = false, isAwaited = false, warning = '', children }: { site: SiteLink; starting?: string; isBusy?: boolean; isAwaited?: boolean; warning?: string; children?: Snippet } = $props();
  const CHANGES = ['deploy', 'scale', 'delete', 'fault'];
  const hasChanges = $derived(!player.on && !store.prepared && store.marks.some(({ kind }) => CHANGES.includes(kind)));
  const loss = $derived(lossOf({ isEmbedded: site.isEmbedded, isOfClass: site.isOfClass, isExercise: !!exercise.record, hasChanges }));
  const problem = $derived(warning || (site.unsaved ? t('site.unsaved', { reason: site.unsaved }) : loss && t(`site.loss.${loss}`)));
  /** A note that was closed comes back when an exercise is solved, since there is more to lose then. */
  const occasion = $derived(`${problem} ${exercise.record?.state === 'passed' ? exercise.record.exercise : ''}`);
  const now = $derived(site.state);
  let read = $state.raw<string[]>([]);
  let isHandingIn = $state(false);
  const sceneIsOver = $derived(player.step !== null && player.step.state !== 'playing');
  /** A prepared step needs no cluster, until somebody asks for one. */
  const isNeeded = $derived(currentBranch.id !== PREPARED || (site.isAsked && (isAwaited || !store.prepared)));

  function ending(): string {
    if (now.phase !== 'failed') return t('site.elsewhere');
    if (location.protocol === 'file:') return t('site.fromDisk');
    return now.download ? t('site.notLoaded', { reason: downloadText(now.download) }) : t('site.failed', { reason: now.reason });
  }

  // Requests that fail now have the cause that the notice names.
  $effect(() => {
    if (isNeeded && site.hasEnded && toasts.items.length > 0) toasts.items = [];
  });

  // The slides around an embedded scene get their keys back.
  $effect(() => {
    if (site.isEmbedded && sceneIsOver && document.hasFocus()) parent.focus();
  });
</script>

{#if isNeeded && now.phase === 'waiting'}
  <button class="cover centered" data-testid="site-start" onclick={() => site.start()}><span class="button primary">{t('site.start')}</span></button>
{:else if isNeeded && site.hasEnded}
  <div class="cover ended centered" role="alert" data-testid="site-ended">
    <p class="note grid gap-12 pad-8-16 break-anywhere">
      <span>{ending()}</span>
      <button class="button primary" onclick={() => location.reload()}>{t(now.phase === 'failed' ? 'site.again' : 'site.here')}</button>
    </p>
  </div>
{:else if isNeeded && (now.phase !== 'live' || isBusy || site.isBlocked || site.missing)}
  <p class={['note low aligned gap-12 pad-6-16', { wrapping: children, high: isAwaited }]} role="status" data-testid="site-loading">
    {#if site.missing}<span class="break-anywhere" data-testid="site-missing">{t('site.missing', { reason: downloadText(site.missing) })}</span>
    {:else if site.isBlocked}<span>{t('site.blocked')}</span>
    {:else}<span>{starting ?? t(now.phase === 'restoring' ? 'site.restoring' : 'site.starting')} {site.showsOpening && !route.isExercises ? t('site.opening') : ''}</span>{/if}
    <progress value={'share' in now ? now.share : undefined} aria-hidden="true"></progress>
    {@render children?.()}
  </p>
{:else if isNeeded && problem && !read.includes(occasion)}
  <p class="note low high aligned wrapping gap-4-8 pad-6-16" role="alert" data-testid="site-unsaved">
    <span class="sentence">{problem}</span>
    {#if !warning && !store.inExam}<button class="button small rigid primary" data-testid="site-save" onclick={() => (exercise.record ? (isHandingIn = true) : (dialogs.share = true))}>{t('site.save')}</button>{/if}
    <button class="button small rigid" data-testid="site-note-close" onclick={() => (read = [...read, occasion])}>{t('toast.close')}</button>
  </p>
{/if}
{#if isHandingIn}{#await import('../../views/exercises/CurrentHandIn.svelte') then { default: CurrentHandIn }}<CurrentHandIn bind:open={isHandingIn} />{/await}{/if}

<style>
  .cover {
    position: fixed;
    inset: 0;
    z-index: 90;
  }

  .ended {
    background: color-mix(in srgb, var(--card) 75%, transparent);
  }

  .note {
    width: max-content;
    max-width: min(44rem, 92vw);
    border: var(--stroke) solid var(--brass);
    border-radius: var(--radius-card);
    background: var(--card-high);
    box-shadow: var(--shadow);
    font-weight: 600;
  }

  .low {
    position: fixed;
    z-index: 90;
    left: 50%;
    bottom: 7.5rem;
    translate: -50% 0;
  }

  /* It must not cover a caption, or the keys of a terminal. */
  .high {
    top: 0.4rem;
    bottom: auto;
  }

  .sentence {
    flex: 1 1 20rem;
  }

  progress {
    flex: none;
    width: 5rem;
    accent-color: var(--brass);
  }
</style>
