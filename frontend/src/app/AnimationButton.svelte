<!-- While an animation keeps the screen behind the run, it catches up. Afterwards it plays the animation again. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
</script>

{#if store.isBehind}
  <button class="button small rigid on-brass" title={t('animation.behindHint')} data-testid="catch-up" onclick={() => store.backToLive()}><Icon name="skip" fill size={1} /><span>{t('animation.catchUp')}</span></button>
{:else if store.replayable !== null}
  <button class="button small rigid" title={t('animation.again')} data-testid="show-again" onclick={() => store.showAgain()}><Icon name="again" size={1} /><span>{t('animation.again')}</span></button>
{/if}
