<!-- The rules that RBAC checked for a request, and for a refused one what would allow it. -->
<script lang="ts">
  import { t } from '../text/index.svelte';
  import '../text/later';
  import type { Judgement } from '../wire';

  const { judgement }: { judgement: Judgement } = $props();
</script>

{#if !judgement.allowed}
  <p>{t('rights.checked', { count: judgement.checked.length })}</p>
  {#if judgement.roles.length > 0}<p>{t('rights.roles')} <span class="mono">{judgement.roles.join(', ')}</span></p>{/if}
  <p>{t('rights.smallest')} <span class="mono break-anywhere">{judgement.rule}</span></p>
{/if}
{#if judgement.checked.length > 1}
  <details>
    <summary>{t('rights.rules', { count: judgement.checked.length })}</summary>
    <ol>{#each judgement.checked as check, i (i)}<li class={{ 'text-ok': check.allows }}><span class="mono break-anywhere">{check.rule}</span> <span class="muted">{check.source}</span></li>{/each}</ol>
  </details>
{/if}
