<script lang="ts">
  import { store } from '../state/store.svelte';
  import { secondsText } from '../text/format';
  import { t } from '../text/index.svelte';

  const { ns }: { ns: number } = $props();
</script>

<span class="muted nowrap">{t('node.ago', { time: secondsText(store.second * 1e9 - ns) })}</span>
