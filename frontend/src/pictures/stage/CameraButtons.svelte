<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { t } from '../../text/index.svelte';
  import { camera } from './camera.svelte';
  import { showAll } from './keys';
</script>

<div class="buttons flex on-bar absolute border rounded" role="group" aria-label={t('stage.camera')} data-still>
  <button class="centered muted" data-testid="zoom-in" aria-label={t('stage.nearer')} title={t('stage.nearer')} onclick={() => camera.nearer(1.5)}><Icon name="plus" size={1.1} /></button>
  <button class="centered muted" data-testid="zoom-out" aria-label={t('stage.farther')} title={t('stage.farther')} disabled={!camera.moved && !route.open} onclick={() => camera.nearer(1 / 1.5)}><Icon name="minus" size={1.1} /></button>
  <button class="centered muted" data-testid="zoom-fit" aria-label={t('stage.fit')} title={t('stage.fit')} disabled={!camera.moved && !route.open} onclick={showAll}><Icon name="fit" size={1.1} /></button>
</div>

<style>
  .buttons {
    z-index: 4;
    right: 0.5rem;
    top: 0.2rem;
  }

  button {
    width: max(2.1rem, 26px);
    height: max(1.7rem, 24px);
  }

  @media (pointer: coarse) {
    button {
      width: 44px;
      height: 44px;
    }

    .buttons {
      top: auto;
      bottom: var(--space-4);
    }
  }

  button:hover:not(:disabled) {
    color: var(--ink);
  }
</style>
