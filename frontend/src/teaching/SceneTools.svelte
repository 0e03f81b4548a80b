<!-- The buttons of a scene, prepared or live. -->
<script lang="ts">
  import { access } from '../state/access.svelte';
  import { Loader } from '../inspector/loader.svelte';
  import Icon from '../parts/Icon.svelte';
  import { player, type Step } from '../player/player.svelte';
  import { runCaptions } from '../player/runCaptions.svelte';
  import { attempt } from '../actions/actions';
  import { presentation } from '../settings/presentation.svelte';
  import { settings } from '../settings/settings.svelte';
  import { readingMs } from '../model/reading';
  import { api } from '../state/api';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import { sceneAfter } from './scenes/chapters';
  import { playLive, playScene } from './scenes/playing';
  import type { SceneView } from '../wire';
  import { lessonSource } from './lessonSource.svelte';
  import Scrubber from './Scrubber.svelte';
  import { teaching } from '../actions/teaching.svelte';

  const { step }: { step: Step } = $props();
  /** How long the caption stays after a successful live scene, in addition to the time needed to read it. */
  const STAYS_MS = 12000;
  const isLive = $derived(player.source === runCaptions);
  const playing = $derived(step.state === 'playing');
  const need = $derived(isLive && access.may('server') ? 'act' : undefined);
  const next = $derived(
    runCaptions.pinned || (isLive && !need)
      ? 'scene.next'
      : !store.live && isLive
        ? 'scene.return'
        : step.waits || (isLive && store.pace.paused)
          ? 'scene.continue'
          : 'scene.hurry',
  );
  const scenes = new Loader<SceneView[]>();
  const following = $derived(sceneAfter(scenes.value ?? [], step.scene));
  const start = (id: string) => (isLive ? playLive(id, '') : playScene(id, '', !teaching.playsOn));

  async function close(): Promise<void> {
    await attempt(Promise.resolve(player.source?.close()));
    presentation.set(false);
    if (route.view === 'pictures') route.go(route.cluster);
  }

  $effect(() => void (access.may('server') && scenes.ask('scenes', api.scenes)));
  $effect(() => {
    if (!isLive || step.state !== 'done' || presentation.on || runCaptions.home) return;
    const timer = setTimeout(close, STAYS_MS + readingMs(localize(step.say ?? '')));
    return () => clearTimeout(timer);
  });
  $effect(() => {
    player.afterEnd =
      step.state === 'done' ? (presentation.on && following && !isLive ? () => start(following.id) : close) : null;
    return () => (player.afterEnd = null);
  });
</script>

{#if presentation.hasControls || settings.phone || !playing}
  <div class={['tools flex wrapping items-center gap-8 on-bar', { floating: presentation.on && playing }]} data-stays>
    {#if playing && !isLive && lessonSource.playback && presentation.hasControls}<div class="scrubber">
        <Scrubber playback={lessonSource.playback} />
      </div>{/if}
    <button
      class="button"
      data-need={need}
      disabled={step.number === 0}
      aria-label={t('scene.previous')}
      title={t('scene.key.previous')}
      data-testid="scene-previous"
      onclick={() => attempt(player.move(-1))}
    >
      <Icon name="back" fill size={1} />
    </button>
    {#if playing || (isLive && !store.live)}
      <button
        class={['button', { primary: next !== 'scene.hurry' }]}
        data-need={need}
        title={t('scene.key.next')}
        data-testid={next === 'scene.hurry' ? 'scene-hurry' : 'scene-next'}
        onclick={() => attempt(player.move(1))}
      >
        {t(next)}<Icon name="step" fill size={1} />
      </button>
    {:else if access.may('server')}
      <button
        class={['button', { primary: step.state === 'failed' }]}
        data-need={need}
        data-testid="scene-again"
        onclick={() => start(step.scene)}
      >
        <Icon name="restart" fill size={1} />{t('scenes.again')}
      </button>
      {#if following}<button
          class={['button', { primary: step.state === 'done' }]}
          data-need={need}
          title={localize(following.title)}
          data-testid="scene-following"
          onclick={() => start(following.id)}
        >
          {t('scene.following')}<Icon name="step" fill size={1} />
        </button>{/if}
      {#if isLive && runCaptions.home}<button
          class="button"
          data-testid="scene-home"
          onclick={() => runCaptions.goHome()}
        >
          {t('scene.home')}
        </button>{/if}
    {/if}
    <button
      class="button"
      data-need={playing && isLive ? 'act' : undefined}
      aria-label={t(playing ? 'scene.stop' : 'toast.close')}
      title={t(playing ? 'scene.stop' : 'toast.close')}
      data-testid={playing ? 'scene-stop' : 'scene-close'}
      onclick={close}
    >
      <Icon name="cross" size={1} />
    </button>
  </div>
{/if}

<style>
  .button {
    min-width: 2.75rem;
    min-height: 2.75rem;
  }

  .scrubber {
    display: contents;
  }

  /* The buttons keep their places when the scrubber comes and goes. */
  :global([data-upright]) .tools {
    flex: 1;
    justify-content: end;
  }

  :global([data-upright]) .scrubber {
    display: flex;
    justify-content: end;
    gap: inherit;
    width: 100%;
  }

  .floating:not(:global([data-phone]) *) {
    position: absolute;
    right: var(--space-4);
    bottom: 100%;
    padding: var(--space-8);
    border-radius: var(--radius);
  }
</style>
