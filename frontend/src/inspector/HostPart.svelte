<script lang="ts">
  import { componentName } from '../parts/names';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { bytesText, cpuText, durationText, secondsText } from '../text/format';
  import { t } from '../text/index.svelte';
  import { shortPodName } from '../pictures/stage/pods';
  import HostMismatch from '../pictures/stage/inside/HostMismatch.svelte';
  import FaultSliders from './faults/FaultSliders.svelte';
  import Actions from './Actions.svelte';
  import Facts from '../parts/Facts.svelte';
  import ObjectText from './ObjectText.svelte';
  import Related from './Related.svelte';

  const { name }: { name: string } = $props();
  const host = $derived(store.table('host').get(`host/${name}`));
  const node = $derived(store.table('node').get(`node/${name}`));
  const components = $derived([...store.table('component').values()].filter((component) => component.host === name));
  const pods = $derived([...store.table('pod').values()].filter((pod) => pod.node === name));
  const links = $derived([...store.table('link').values()].filter((link) => (link.a === name || link.b === name) && (link.cut !== 'no' || link.slow_ns > 0 || link.drop > 0)));
  const ago = (ns: number) => t('node.ago', { time: secondsText(store.second * 1e9 - ns) });
</script>

{#if host}
  <section>
    <h3 data-testid="inspector-title">{host.name}</h3>
    <p class="mono muted">{host.ip}</p>
  </section>
  <Actions choice={{ kind: 'host', id: name }} why={{ address: `host:${name}`, state: [host.up, node?.ready, node?.taints] }} />
  {#if node}<HostMismatch {host} {node} />{/if}
  {#if !host.deleted}<section><FaultSliders host={name} /></section>{/if}
  <Facts>
    <dt>{t('inspect.state')}</dt>
    <dd class={{ 'text-red': !host.up }} data-testid="inspector-state">{t(host.up ? 'state.up' : host.deleted ? 'state.deleted' : 'state.down')}</dd>
    {#if node}
      <dt>{t('inspect.node')}</dt>
      <dd class={{ 'text-red': node.ready !== 'True' }}>{node.ready === 'True' ? t('node.ready') : t('node.notReady')} <span class="muted">{ago(node.ready_since_ns)}</span></dd>
      {#if node.lease_renewed_ns !== null}<dt>{t('node.lease')}</dt><dd>{ago(node.lease_renewed_ns)}</dd>{/if}
      {#if node.zone}<dt>{t('node.zone')}</dt><dd class="mono" data-testid="inspector-zone">{node.zone}</dd>{/if}
      <dt>{t('node.cpu')}</dt>
      <dd class="mono">{cpuText(node.cpu_requested_milli)} / {cpuText(node.cpu_milli)}</dd>
      <dt>{t('node.memory')}</dt>
      <dd class="mono">{bytesText(node.memory_requested_bytes)} / {bytesText(node.memory_bytes)}</dd>
      <dt>{t('node.pods')}</dt>
      <dd class="mono">{node.pods} / {node.pods_max}</dd>
      {#if node.taints.length > 0}<dt>{t('node.taints')}</dt><dd class="mono">{#each node.taints as taint (taint)}<div>{taint}</div>{/each}</dd>{/if}
      {#if node.images.length > 0}<dt>{t('node.images')}</dt><dd class="mono">{#each node.images as image (image)}<div title={image}>{image.replace(/@sha256:([0-9a-f]{8})[0-9a-f]*/, '@$1…')}</div>{/each}</dd>{/if}
    {/if}
    {#if host.clock_skew_ns !== 0}<dt>{t('inspect.skew')}</dt><dd>{durationText(Math.abs(host.clock_skew_ns))}</dd>{/if}
  </Facts>
  <section>
    <h4>{t('inspect.components')}</h4>
    <ul class="list grid gap-4">
      {#each components as component (component.id)}
        <li class="flex between gap-16">
          <button class="link" onclick={() => route.choose({ kind: 'component', id: component.id })}>{componentName(component)}</button>
          <span class={['muted', { 'text-red': component.state !== 'running' }]}>{t(`state.${component.state}`)}</span>
        </li>
      {/each}
    </ul>
  </section>
  {#if pods.length > 0}
    <section>
      <h4>{t('inspect.pods')}</h4>
      <ul class="list grid gap-4">
        {#each pods as pod (pod.uid)}
          {const short = $derived(shortPodName(pod))}
          <li class="flex between gap-16">
            <button class="link mono" onclick={() => route.choose({ kind: 'pod', id: pod.uid })}>{short.app}{short.suffix ? `-${short.suffix}` : ''}</button>
            <span class="muted">{pod.status}</span>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
  {#if links.length > 0}
    <section>
      <h4>{t('inspect.links')}</h4>
      <ul class="list grid gap-4">
        {#each links as link (link.id)}
          <li class="flex between gap-16"><button class="link mono" onclick={() => route.choose({ kind: 'link', id: link.id })}>{link.a} – {link.b}</button><span class="text-red">{t(link.cut === 'no' ? 'link.whole' : 'link.cut')}</span></li>
        {/each}
      </ul>
    </section>
  {/if}
  {#if node}<Related resource="nodes" namespace="" name={node.name} /><ObjectText resource="nodes" namespace="" name={node.name} />{/if}
{:else}
  <h3 class="mono">{name}</h3>
  <p class="muted">{t('inspect.gone')}</p>
{/if}
