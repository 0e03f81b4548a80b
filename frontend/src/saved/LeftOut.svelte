<!-- What a saved file does not have. -->
<script lang="ts">
  import { clockText } from '../text/format';
  import { t } from '../text/index.svelte';
  import { DETAILS, type Omissions } from './contents';

  const { omissions }: { omissions: Omissions } = $props();
  const cut = $derived(DETAILS.flatMap((detail) => (omissions.details[detail]?.missing ? [{ detail, ...omissions.details[detail] }] : [])));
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
