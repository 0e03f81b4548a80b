<!-- What a saved file does not have. -->
<script lang="ts">
  import { clockText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { Detail, Omissions } from './contents';

  const { omissions }: { omissions: Omissions } = $props();
  const cut = $derived(Object.entries(omissions.details).flatMap(([detail, count]) => (count.missing ? [{ detail: detail as Detail, ...count }] : [])));
</script>

{#if omissions.beforeNs || cut.length > 0}
  <div class="grid gap-4" data-testid="left-out">
    <p>{t('saved.leftOut', { size: omissions.limitBytes / 1e6 })}</p>
    <ul class="grid gap-4 muted">
      {#if omissions.beforeNs}<li>{t('saved.before', { time: clockText(omissions.beforeNs).slice(0, 8) })}</li>{/if}
      {#each cut as { detail, missing, wanted } (detail)}<li>{t(`saved.detail.${detail}`, { percent: Math.ceil((100 * missing) / wanted) })}</li>{/each}
    </ul>
  </div>
{/if}
