<!-- Says that the machine is slower than the chosen speed. -->
<script lang="ts">
  import { rateText } from '../text/format';
  import { t } from '../text/index.svelte';

  const { rate }: { rate: number } = $props();
</script>

<span class="clip text-amber weight-600" title={t('clock.overloadedHint')} data-testid="overloaded">
  {t('clock.overloaded', { rate: rateText(rate) })}
</span>
