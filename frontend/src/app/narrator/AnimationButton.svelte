<!-- While an animation keeps the screen behind the run, it catches up. Afterwards it plays the animation again, or brings its arrows back. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { traces } from '../../state/traces.svelte';
  import { t } from '../../text/index.svelte';

  /** The start of the demo shop is not in focus, so there is nothing to show again until something else is. */
  let hasHadFocus = $state(false);
  $effect(() => void (hasHadFocus ||= store.isBehind || store.pace.focus !== null));
  const words = $derived(t(store.isBehind ? 'animation.catchUp' : 'animation.again'));

  function showAgain(): void {
    traces.areFaded = false;
    store.showAgain();
  }
</script>

{#if store.isBehind || (store.replayable !== null && hasHadFocus) || traces.areFaded}
  <button
    class="button rigid"
    class:primary={store.isBehind}
    aria-label={words}
    title={store.isBehind ? t('animation.behindHint') : words}
    data-testid={store.isBehind ? 'catch-up' : 'show-again'}
    onclick={() => (store.isBehind ? store.backToLive() : showAgain())}
  >
    <Icon name={store.isBehind ? 'skip' : 'again'} fill={store.isBehind} size={1} />{#if !settings.phone}{words}{/if}
  </button>
{/if}
