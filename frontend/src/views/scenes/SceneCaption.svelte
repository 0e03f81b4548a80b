<script lang="ts">
  /** The strip below the picture: a scene's caption, its progress and its buttons. */
  import { access } from '../../access/access.svelte';
  import { Loader } from '../../inspector/loader.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { presentation } from '../../shell/presentation.svelte';
  import { readingMs } from '../../shell/reading';
  import { api } from '../../state/api';
  import { saved } from '../../state/server';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { SceneRecord, SceneView } from '../../wire';
  import { sceneAfter } from './chapters';
  import { play } from './playing';
  import { presenter } from './presenter.svelte';
  import { showSteps } from './steps.svelte';

  const { scene }: { scene: SceneRecord } = $props();
  /** How long the caption stays after a successful scene, in addition to the time needed to read it. */
  const STAYS_MS = 12000;
  const playing = $derived(scene.state === 'playing');
  const text = $derived(scene.say ? localize(scene.say) : '');
  const number = $derived(Math.min(scene.steps, scene.step + 1));
  const progress = $derived(t(presenter.replay && !saved ? 'scene.recorded' : `scene.${scene.state}`, { step: number, steps: scene.steps }));
  const next = $derived(presenter.replay || saved ? 'scene.next' : !store.live ? 'scene.return' : scene.waits || store.pace.paused ? 'scene.continue' : 'scene.hurry');
  const needToStep = saved ? undefined : 'act';

  showSteps(() => scene);
  $effect(() => {
    if (scene.state !== 'done' || scene.presented || presenter.home) return;
    const timer = setTimeout(() => presenter.close(), STAYS_MS + readingMs(text));
    return () => clearTimeout(timer);
  });
  const scenes = new Loader<SceneView[]>();
  $effect(() => void (playing || scenes.ask('scenes', api.scenes)));
  const following = $derived(sceneAfter(scenes.value ?? [], scene.scene));
  const playFollowing = () => following && play(following.id, localize(following.title), scene.presented);
  $effect(() => {
    presenter.afterEnd = scene.presented && scene.state === 'done' && access.actsHere && (following || !scenes.value) ? playFollowing : null;
    return () => (presenter.afterEnd = null);
  });
  const again = () => play(scene.scene, localize(scene.title), scene.presented);
</script>

<section class="relative flex items-center on-bar {scene.state}" class:presenting={presentation.on} data-testid="scene" data-state={scene.state} data-waits={scene.waits} data-step={scene.step} data-steps={scene.steps} aria-label={t('scene.caption')}>
  <div class="words grow min-w-0">
    {#if !presentation.on}<b class="text-brass">{localize(scene.title)}{#if presenter.home}{' · '}{t('scenes.own')}{/if}</b>{/if}
    {#if scene.state === 'failed'}<p class="text-red weight-600 text-20" role="alert" data-testid="scene-reason">{scene.reason ? localize(scene.reason) : t('scene.noReason')}</p>
    {:else if scene.interrupted && scene.waits && access.actsHere}<p class="say text-amber weight-600" role="status" data-testid="scene-interrupted">{t('scene.interrupted')}</p>
    {:else if text}<p class="say weight-650" data-testid="scene-say" aria-live="polite">{text}</p>
    {:else if playing}<p class="say muted">{t('scene.starting')}</p>{/if}
  </div>
  <p class="aligned gap-6 muted nowrap" title={progress}>
    {#if presenter.replay && !saved}<Icon name="rewind" size={1} />{:else if playing && !scene.waits}<Icon name="play" fill size={1} />{/if}
    <span aria-hidden="true">{playing ? `${number}/${scene.steps}` : progress}</span><span class="sr">{progress}</span>
  </p>
  {#if presentation.hasControls || !playing}
    <div class="tools flex wrapping gap-8 on-bar" class:floating={presentation.on && playing} data-stays data-keeps-following>
      <button class="button" data-need={needToStep} disabled={!presenter.hasPrevious} aria-label={t('scene.previous')} title={t('scene.key.previous')} data-testid="scene-previous" onclick={() => presenter.previous()}><Icon name="back" fill size={1} /></button>
      {#if playing || presenter.replay || !store.live}
        <button class="button" data-need={needToStep} class:primary={next !== 'scene.hurry'} title={t('scene.key.next')} data-testid={next === 'scene.hurry' ? 'scene-hurry' : 'scene-next'} onclick={() => presenter.next()}>{t(next)}<Icon name="step" fill size={1} /></button>
      {:else}
        <button class="button" data-need="act" class:primary={scene.state === 'failed'} data-testid="scene-again" onclick={again}><Icon name="restart" fill size={1} />{t('scenes.again')}</button>
        {#if following}<button class="button" data-need="act" class:primary={scene.state === 'done'} title={localize(following.title)} data-testid="scene-following" onclick={playFollowing}>{t('scene.following')}<Icon name="step" fill size={1} /></button>{/if}
        {#if presenter.home}<button class="button" data-testid="scene-home" onclick={() => presenter.goHome()}>{t('scene.home')}</button>{/if}
      {/if}
      <button class="button" data-need={playing ? 'act' : undefined} aria-label={t(playing ? 'scene.stop' : 'toast.close')} title={t(playing ? 'scene.stop' : 'toast.close')} data-testid={playing ? 'scene-stop' : 'scene-close'} onclick={() => (playing ? presenter.stop() : presenter.close())}><Icon name="cross" size={1} /></button>
    </div>
  {/if}
  <div class="steps absolute flex gap-4" aria-hidden="true">{#each { length: scene.steps }, index (index)}<i class="grow" class:on-brass={index <= scene.step}></i>{/each}</div>
</section>

<style>
  section {
    gap: var(--space-16);
    min-height: 6.2rem;
    padding: var(--space-6) var(--space-32) var(--space-12);
  }

  .say {
    font-size: var(--text-24);
    line-height: 1.25;
  }

  .presenting .say {
    font-size: var(--text-28);
  }

  .tools .button {
    min-width: 2.75rem;
    min-height: 2.75rem;
  }

  .floating {
    position: absolute;
    right: var(--space-4);
    bottom: 100%;
    padding: var(--space-8);
    border-radius: var(--radius);
  }

  .steps {
    inset: auto 0 0;
    height: 0.4rem;
  }

  i:not(.on-brass) {
    background: var(--line);
  }

  :global([data-phone]) section {
    gap: var(--space-4) var(--space-8);
    min-height: 0;
    padding-inline: var(--space-12);
  }

  :global([data-phone]) section .say {
    font-size: var(--text-18);
  }

  :global([data-upright]) section {
    flex-wrap: wrap;
    justify-content: space-between;
  }

  :global([data-upright]) .words {
    flex-basis: 100%;
  }

  :global([data-upright]) section .say {
    font-size: var(--text-20);
  }
</style>
