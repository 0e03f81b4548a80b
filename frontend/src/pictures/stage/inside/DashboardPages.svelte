<!-- The last pages of the dashboard, and how to open it in a browser. -->
<script lang="ts">
  import { shortObject } from '../../../parts/names';
  import { t } from '../../../text/index.svelte';
  import type { PodRecord } from '../../../wire';
  import Finding from './Finding.svelte';
  import type { PartOf } from './items';
  import Section from './Section.svelte';

  const LOCAL_PORT = 9000;
  const { pod, dashboard }: { pod: PodRecord; dashboard: PartOf<'dashboard'> } = $props();
  const command = $derived(`kubectl port-forward -n ${pod.namespace} ${pod.name} ${LOCAL_PORT}:${dashboard.port}`);
  const newestTable = $derived(dashboard.pages.find((page) => page.rows.length > 0));
</script>

<Section title={t('inside.dashboard')} hue="blue" part="dashboard">
  {#each dashboard.pages as page, i (i)}
    <Finding tone={page.code === 200 ? 'ok' : 'red-ink'} title={page.path} note={page.code ? String(page.code) : ''} ns={page.t_ns}>
      <p class="muted">{t(page.user === 'token' ? 'inside.pageByToken' : 'inside.pageByAccount', { client: shortObject(page.client) })}</p>
      <p class={{ 'text-red': page.code !== 200 }}>{page.heading}{#if page.columns.length > 0}{` (${page.count})`}{/if}</p>
      {#if page === newestTable}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="scroll" tabindex="0" role="region" aria-label={page.heading}>
          <table class="table nowrap">
            <thead><tr>{#each page.columns as column, c (c)}<th>{column}</th>{/each}</tr></thead>
            <tbody>{#each page.rows as row, r (r)}<tr>{#each row as cell, c (c)}<td class="mono">{cell}</td>{/each}</tr>{/each}</tbody>
          </table>
        </div>
        {#if page.count > page.rows.length}<p class="muted">{t('node.more', { count: page.count - page.rows.length })}</p>{/if}
      {/if}
    </Finding>
  {:else}<p class="muted">{t('inside.noPages')}</p>{/each}
  <p class="keep-words">{t('inside.openDashboard', { address: `${dashboard.secure ? 'https' : 'http'}://localhost:${LOCAL_PORT}` })}</p>
  <code class="mono break-anywhere rounded on-chip pad-8" data-testid="dashboard-command">{command}</code>
</Section>
