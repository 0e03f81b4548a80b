<!-- What a static site is doing until its cluster is live, and why it has stopped. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '../text/index.svelte';
  import { presenter } from '../views/scenes/presenter.svelte';
  import type { SiteLink } from './link.svelte';

  /** `starting`: the sentence until the cluster is live and while it `isBusy`, with `children` beside it. `warning`: one for the time after that. */
  const { site, starting, isBusy = false, warning = '', children }: { site: SiteLink; starting?: string; isBusy?: boolean; warning?: string; children?: Snippet } = $props();
  const problem = $derived(warning || (site.unsaved && t('site.unsaved', { reason: site.unsaved })));
  const now = $derived(site.state);
  let read = $state('');
  const sceneIsOver = $derived(!presenter.starting && presenter.record !== undefined && presenter.record.state !== 'playing');

  // The slides around an embedded scene get their keys back.
  $effect(() => {
    if (site.isEmbedded && sceneIsOver && document.hasFocus()) parent.focus();
  });
</script>

{#if now.phase === 'waiting'}
  <button class="cover centered" data-testid="site-start" onclick={() => site.start()}><span class="button primary">{t('site.start')}</span></button>
{:else if site.missing && !site.hasEnded}
  <p class="note low pad-6-16 break-anywhere" role="alert" data-testid="site-missing">{t('site.missing', { reason: site.missing })}</p>
{:else if site.hasEnded}
  <div class="cover ended centered" role="alert" data-testid="site-ended">
    <p class="note grid gap-12 pad-8-16 break-anywhere">
      <span>{now.phase === 'failed' ? t(location.protocol === 'file:' ? 'site.fromDisk' : 'site.failed', { reason: now.reason }) : t('site.elsewhere')}</span>
      <button class="button primary" onclick={() => location.reload()}>{t(now.phase === 'failed' ? 'site.again' : 'site.here')}</button>
    </p>
  </div>
{:else if now.phase !== 'live' || isBusy}
  <p class="note low aligned gap-12 pad-6-16" class:wrapping={children} role="status" data-testid="site-loading">
    <span>{starting ?? t(now.phase === 'restoring' ? 'site.restoring' : 'site.starting')} {site.showsOpening ? t('site.opening') : ''}</span>
    <progress value={'share' in now ? now.share : undefined} aria-hidden="true"></progress>
    {@render children?.()}
  </p>
{:else if problem && problem !== read}
  <p class="note low high aligned gap-12 pad-6-16" role="alert" data-testid="site-unsaved">
    <span>{problem}</span>
    <button class="button small rigid" onclick={() => (read = problem)}>{t('toast.close')}</button>
  </p>
{/if}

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

  /* It stays, so it must not cover the keys of a terminal. */
  .high {
    top: 0.4rem;
    bottom: auto;
  }

  progress {
    flex: none;
    width: 5rem;
    accent-color: var(--brass);
  }
</style>
