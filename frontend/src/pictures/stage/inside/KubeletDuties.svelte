<!-- What a kubelet does besides running Pods: HTTPS to the API, logs, metrics and devices. -->
<script lang="ts">
  import Facts from '../../../parts/Facts.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import DeviceLine from './DeviceLine.svelte';
  import type { Items, PartOf } from './items';
  import PodLink from './PodLink.svelte';
  import Section from './Section.svelte';

  const LOGS = '/containerLogs/';
  const DAY_NS = 86_400e9;
  const { items }: { items: Items } = $props();
  const certificate = $derived(items.one('client-certificate'));
  const devices = $derived(items.one('devices'));
  const answers = $derived(items.parts('kubelet-answer').sort((a, b) => (a.path < b.path ? -1 : 1)));
  const leftNs = $derived((certificate?.expires_ns ?? 0) - store.second * 1e9);
  const ago = (ns: number) => t('node.ago', { time: secondsText(store.second * 1e9 - ns) });
</script>

{#snippet answered(found: PartOf<'kubelet-answer'>[], none: string)}
  {#each found as answer (answer.path)}
    <p class="grid"><b class="mono break-anywhere">{answer.path.replace(LOGS, '')}</b><span class="muted">{t('inside.answered', { lines: answer.lines, count: answer.count })} · {ago(answer.t_ns)}</span></p>
  {:else}<p class="muted">{none}</p>{/each}
{/snippet}

<div class="duties grid gap-16 full-row">
  <Section title={t('inside.https')} hue="blue" part="https">
    {#if certificate}
      <Facts>
        <dt>{t('inside.server')}</dt><dd class="mono">{certificate.server}</dd>
        <dt>{t('inside.certificate')}</dt><dd class="mono">{[certificate.user, ...certificate.groups].join(', ')}</dd>
        <dt>{t('inside.validFor')}</dt>
        <dd class={{ 'text-red': leftNs <= 0 }}>{leftNs <= 0 ? t('inside.expired') : leftNs > 2 * DAY_NS ? t('inside.days', { count: Math.round(leftNs / DAY_NS) }) : secondsText(leftNs)}</dd>
        {#if certificate.renewed_ns !== null}<dt>{t('inside.renewed')}</dt><dd>{ago(certificate.renewed_ns)}</dd>{/if}
      </Facts>
    {:else}<p class="muted">{t('inside.noCertificate')}</p>{/if}
  </Section>
  <Section title={t('inside.devices')} hue="orange" note={devices?.count ?? ''} part="devices">
    {#each devices?.devices ?? [] as device (`${device.resource} ${device.name}`)}
      <DeviceLine {device}>
        {#if device.uid}<PodLink uid={device.uid} />{:else if device.healthy}<span>{t('inside.free')}</span>{/if}
      </DeviceLine>
    {:else}<p class="muted">{t('inside.noDevices')}</p>{/each}
    {#if devices && devices.count > devices.devices.length}<p class="muted">{t('node.more', { count: devices.count - devices.devices.length })}</p>{/if}
  </Section>
  <Section title={t('inside.logsRead')} hue="blue" part="logs">{@render answered(answers.filter(({ path }) => path.startsWith(LOGS)), t('inside.noLogsRead'))}</Section>
  <Section title={t('inside.metricsRead')} hue="blue" part="metrics">{@render answered(answers.filter(({ path }) => !path.startsWith(LOGS)), t('inside.noMetricsRead'))}</Section>
</div>

<style>
  .duties {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
</style>
