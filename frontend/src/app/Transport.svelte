<script lang="ts">
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { type Step, stepBack } from './past';
  import { goOn, isHeld, playOrPause, skip } from './transport';

  /** `brief`: only play and pause. */
  const { brief = false }: { brief?: boolean } = $props();
  const STEPS: Step[] = ['message', 'event', 'milestone'];
  let step = $state<Step>('message');
  const isPaused = $derived(isHeld());
  /** A step forward from the present moves the server's clock. */
  const need = $derived(store.live ? 'act' : undefined);

  function choose(kind: Step): void {
    step = kind;
    goOn(kind);
  }
</script>

<div class="transport flex gap-4">
  {#if !brief}
    <button class="button" data-testid="step-back" aria-label={t(`transport.back.${step}`)} title={t(`transport.back.${step}`)} onclick={() => stepBack(step)}>
      <Icon name="back" fill size={1.2} />
    </button>
  {/if}
  <button class="button primary" data-testid="play-pause" data-paused={store.pace.paused} aria-label={t(isPaused ? 'transport.play' : 'transport.pause')} title={t(isPaused ? 'transport.play' : 'transport.pause')} onclick={playOrPause}>
    <Icon name={isPaused ? 'play' : 'pause'} fill size={1.35} />
  </button>
  {#if !brief}
    <button class="button" data-testid="step" data-need={need} aria-label={t(`transport.step.${step}`)} title={t(`transport.step.${step}`)} onclick={() => goOn(step)}>
      <Icon name="step" fill size={1.2} />
    </button>
    <Dropdown class="button" label={t('transport.more')} testid="step-menu" opens="above-start">
      {#snippet face()}<Icon name="ellipsis" size={1.2} />{/snippet}
      {#each STEPS as kind (kind)}
        <button class="list-row" aria-pressed={step === kind} data-need={need} data-testid="step-{kind}" onclick={() => choose(kind)}><Icon name="step" fill size={1} />{t(`transport.step.${kind}`)}</button>
      {/each}
      <button class="list-row" data-need={need} data-testid="skip" onclick={skip}><Icon name="skip" fill size={1} />{t('transport.skip')}</button>
      <button class="list-row" data-testid="previous-milestone" onclick={() => stepBack('milestone')}><Icon name="rewind" fill size={1} />{t('transport.back.milestone')}</button>
      <button class="list-row" data-testid="play-backward" aria-pressed={store.direction === -1} onclick={() => (store.direction === -1 ? store.stopPlayback() : store.playPast(-1))}>
        <Icon name="backward" fill size={1} />{t('transport.backward')}
      </button>
    </Dropdown>
  {/if}
</div>

<style>
  .transport > :global(.button) {
    min-width: 2.5rem;
    height: 2.5rem;
    padding: 0;
  }
</style>
