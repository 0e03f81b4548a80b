<script lang="ts">
  import { RUNTIMES } from '../../../parts/runtimes';
  import Meter from '../../../parts/Meter.svelte';
  import { store } from '../../../state/store.svelte';
  import { bytesText, cpuText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import ComponentCard from './ComponentCard.svelte';
  import HostMismatch from './HostMismatch.svelte';
  import PodCard from './PodCard.svelte';
  import Section from './Section.svelte';

  const { id }: { id: string } = $props();
  const ORDER = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kubelet', ...RUNTIMES, 'kube-proxy'];
  const place = (name: string) => (ORDER.indexOf(name) + ORDER.length + 1) % (ORDER.length + 1);
  const components = $derived([...store.table('component').values()].filter((record) => record.host === id).sort((a, b) => place(a.name) - place(b.name)));
  const node = $derived(store.table('node').get(`node/${id}`));
  const host = $derived(store.table('host').get(`host/${id}`));
  const pods = $derived([...store.table('pod').values()].filter((pod) => pod.node === id).sort((a, b) => a.created_ns - b.created_ns || (a.uid < b.uid ? -1 : 1)));
  const sandboxes = $derived(
    new Map([...store.table('interior').values()].flatMap((record) => (RUNTIMES.some((name) => record.of === `${id}/${name}`) && record.part.kind === 'sandbox' ? [[record.part.uid, record.part] as const] : []))),
  );
</script>

<div class="stacked">
  {#if host && node}<HostMismatch {host} {node} />{/if}
  {#if node}
    <dl class="load grid gap-24">
      <div class="grid items-center gap-12"><dt class="muted">{t('node.cpu')}</dt><dd class="grid items-center gap-12"><Meter share={node.cpu_requested_milli / node.cpu_milli} /><span class="mono">{cpuText(node.cpu_requested_milli)} / {cpuText(node.cpu_milli)}</span></dd></div>
      <div class="grid items-center gap-12"><dt class="muted">{t('node.memory')}</dt><dd class="grid items-center gap-12"><Meter share={node.memory_requested_bytes / node.memory_bytes} hue="violet" /><span class="mono">{bytesText(node.memory_requested_bytes)} / {bytesText(node.memory_bytes)}</span></dd></div>
      <div class="grid items-center gap-12"><dt class="muted">{t('node.pods')}</dt><dd class="grid items-center gap-12"><Meter share={node.pods / node.pods_max} hue="ok" /><span class="mono">{node.pods} / {node.pods_max}</span></dd></div>
    </dl>
    {#if node.taints.length > 0 || node.unschedulable}
      <p class="taints flex wrapping text-red gap-4-16"><b>{t('node.taints')}</b>{#each node.taints as taint (taint)}<span class="mono">{taint}</span>{/each}{#if node.unschedulable}<span>{t('node.cordoned')}</span>{/if}</p>
    {/if}
  {/if}
  <div class="components grid gap-16" style:--columns={components.length % 2 === 0 ? 2 : 3}>{#each components as record (record.id)}<ComponentCard {record} />{/each}</div>
  {#if node}
    <Section title={t('node.pods')} note={pods.length}>
      <div class="pods grid gap-12 tiles">{#each pods as pod (pod.uid)}<PodCard {pod} sandbox={sandboxes.get(pod.uid)} />{:else}<p class="muted">{t('inside.noPods')}</p>{/each}</div>
    </Section>
  {/if}
</div>

<style>
  .load {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }

  .load div {
    grid-template-columns: auto minmax(0, 1fr);
  }

  dd {
    grid-template-columns: minmax(2rem, 1fr) auto;
  }

  .components {
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  }
</style>
