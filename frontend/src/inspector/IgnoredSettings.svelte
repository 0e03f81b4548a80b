<!-- The settings of a program whose effect is not simulated. Recordings of earlier releases have no `names`. -->
<script lang="ts">
  import { t } from '../text/index.svelte';

  const { name, names = [] }: { name: string; names?: readonly string[] } = $props();
</script>

{#if names.length > 0}
  <p class="notice keep-words" data-testid="ignored-settings">
    <b class="mono">{name}</b>: {t('inspect.ignored')} <span class="mono">{names.join(', ')}</span>
  </p>
{/if}

<style>
  span {
    overflow-wrap: anywhere;
  }
</style>
