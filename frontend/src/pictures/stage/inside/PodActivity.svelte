<!-- What a Pod does: the work of an add-on, and what NetworkPolicies decided. Shown in its card and in the side panel. -->
<script lang="ts">
  import '../../../text/later';
  import Ago from '../../../parts/Ago.svelte';
  import LongName from '../../../parts/LongName.svelte';
  import { programOf, shortObject } from '../../../parts/names';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import type { PodRecord } from '../../../wire';
  import DashboardPages from './DashboardPages.svelte';
  import Finding from './Finding.svelte';
  import { Items, processesOf } from './items';
  import PolicyDecisions from './PolicyDecisions.svelte';
  import Section from './Section.svelte';

  const { pod }: { pod: PodRecord } = $props();
  const runs = (program: string) => pod.containers.some(({ image }) => programOf(image) === program);
  const items = $derived(new Items(store.table('interior').values(), pod.id, ...processesOf(pod)));
  const decisions = $derived(items.one('policy-decisions')?.decisions ?? []);
  const names = $derived(items.one('names')?.names ?? []);
  const isNameServer = $derived(names.length > 0 || runs('coredns'));
  const dashboard = $derived(items.one('dashboard'));
  const alerts = $derived(items.one('alerts'));
  const jobs = $derived(items.one('targets')?.jobs ?? []);
  const notifications = $derived(items.one('notifications')?.notifications ?? []);
  const total = (key: 'up' | 'count') => jobs.reduce((sum, job) => sum + job[key], 0);
</script>

{#snippet more(all: number, shown: number)}{#if all > shown}<p class="muted">{t('node.more', { count: all - shown })}</p>{/if}{/snippet}

{#if decisions.length > 0}<PolicyDecisions {decisions} />{/if}
{#if isNameServer}
  <Section title={t('inside.names')} hue="pink" part="names">
    <div class="findings grid gap-8">
      {#each names as asked (`${asked.client} ${asked.name} ${asked.types}`)}
        <Finding tone={asked.code !== 'NOERROR' ? 'red-ink' : asked.count > 0 ? 'ok' : 'amber'} title={asked.name} note={asked.records.join(', ') || (asked.code === 'NOERROR' ? t('inside.noRecords') : asked.code)}>
          {@render more(asked.count, asked.records.length)}
          <p class="muted">{t('inside.askedBy', { client: shortObject(asked.client), types: asked.types.join('+') })} · <Ago ns={asked.t_ns} /></p>
        </Finding>
      {:else}<p class="muted keep-words">{t('inside.noNames')}</p>{/each}
    </div>
  </Section>
{/if}
{#if dashboard}<DashboardPages {pod} {dashboard} />{/if}
{#if alerts}
  <Section title={t('inside.alerts')} note={t('inside.alertRules', { count: alerts.rules })} hue="red" part="alerts">
    {#each alerts.alerts as alert, i (i)}
      <Finding tone={alert.state === 'firing' ? 'red-ink' : 'amber'} title={alert.name} note={alert.state}>{alert.summary}</Finding>
    {:else}<p class="muted">{t('inside.noAlerts')}</p>{/each}
    {@render more(alerts.count, alerts.alerts.length)}
  </Section>
  <Section title={t('inside.targets')} note={t('inside.targetsUp', { up: total('up'), count: total('count') })} hue="blue" part="targets">
    <div class="findings grid gap-8">
      {#each jobs as job (job.job)}
        <Finding tone={job.up === job.count ? 'ok' : 'red-ink'} title={job.job} note={t('inside.targetsUp', { up: job.up, count: job.count })}>
          {#each Object.entries(job.errors) as [instance, error] (instance)}<p><span class="mono">{instance}</span> <span class="muted"><LongName text={error} /></span></p>{/each}
          {@render more(job.count - job.up, Object.keys(job.errors).length)}
        </Finding>
      {/each}
    </div>
  </Section>
{/if}
{#if notifications.length > 0 || runs('alertmanager')}
  <Section title={t('inside.notifications')} hue="red" part="notifications">
    {#each notifications as sent, i (i)}
      <Finding tone={sent.status === 'firing' ? 'red-ink' : 'ok'} title="{sent.names.join(', ')} → {sent.receiver}" note={sent.status} ns={sent.t_ns}>{sent.summary}</Finding>
    {:else}<p class="muted">{t('inside.noNotifications')}</p>{/each}
  </Section>
{/if}

<style>
  .findings {
    grid-template-columns: repeat(auto-fit, minmax(min(30rem, 100%), 1fr));
  }
</style>
