<script lang="ts">
  import { t } from '../text/index.svelte';
  import { presentation } from '../settings/presentation.svelte';
</script>

<svelte:document onfullscreenchange={() => presentation.fullscreenChanged()} onkeydown={() => presentation.refill()} onclick={() => presentation.refill()} />

{#if presentation.blank}
  <button class="black" aria-label={t('key.lift')} data-testid="blank" onclick={(event) => presentation.unblank(event)}></button>
{/if}

<style>
  .black {
    position: fixed;
    z-index: 100;
    inset: 0;
    background: var(--black);
    cursor: none;
  }
</style>
