<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import { Items } from './items';
  import KubeletDuties from './KubeletDuties.svelte';
  import LeaseDial from './LeaseDial.svelte';
  import PodLink from './PodLink.svelte';
  import Section from './Section.svelte';
  import { withoutWorker } from './workers';

  const READY = 'Ready';
  const LIFE = ['SyncPod', 'TerminatingPod', 'TerminatedPod', 'Finished'] as const;
  const { id }: { id: string } = $props();
  const record = $derived(store.table('component').get(id));
  const node = $derived(store.table('node').get(`node/${record?.host}`));
  const items = $derived(new Items(store.table('interior').values(), id));
  const workers = $derived(items.parts('pod-worker').sort((a, b) => (a.pod < b.pod ? -1 : 1)));
  const { mirrors, waiting } = $derived(withoutWorker([...store.table('pod').values()].filter((pod) => pod.node === record?.host), workers));
  const ago = (ns: number) => t('node.ago', { time: secondsText(store.second * 1e9 - ns) });
</script>

<div class="parts grid items-start gap-16">
  <Section title={t('inside.podWorkers')} hue="orange" note={workers.length || ''}>
    <ul>
      {#each workers as worker (worker.uid)}
        {const at = $derived(LIFE.indexOf(worker.state as 'SyncPod'))}
        <li class="life grid items-center">
          <PodLink uid={worker.uid} pod={worker.pod} />
          <span class="grid gap-4">
            <span class="dots grid relative" aria-hidden="true">{#each LIFE as state, i (state)}<i class={['relative circle on-card', { past: i < at, here: i === at }]} title={state}></i>{/each}</span>
            <span class="said leading-tight"><b class="mono">{worker.state}</b> <span class="muted">{ago(worker.since_ns)}</span></span>
          </span>
          <span class="probes flex wrapping gap-4-8">
            {#each worker.probes as probe (`${probe.container} ${probe.probe}`)}
              <span class={['probe inline-aligned text-ok weight-600 gap-4', { bad: !probe.success }]} title={probe.output}><Icon name={probe.success ? 'tick' : 'cross'} size={0.95} />{t(`inside.probe.${probe.probe as 'liveness'}`)}</span>
            {/each}
          </span>
        </li>
      {:else}
        {#if mirrors.length === 0}<li class="muted">{t('inside.noWorkers')}</li>{/if}
      {/each}
    </ul>
    {#if mirrors.length > 0}
      <p class="muted">{t('inside.staticPods')}</p>
      <p class="toolbar">{#each mirrors as pod (pod.uid)}<PodLink uid={pod.uid} />{/each}</p>
    {/if}
    {#if waiting.length > 0}
      <p class="muted">{t(record?.state === 'running' ? 'inside.notTaken' : 'inside.withoutIt')}</p>
      <p class="toolbar">{#each waiting as pod (pod.uid)}<PodLink uid={pod.uid} />{/each}</p>
    {/if}
  </Section>
  <div class="stacked">
    <Section title={t('inside.lease')} hue="blue">
      {#if node}<LeaseDial renewedNs={node.lease_renewed_ns} />{/if}
    </Section>
    <Section title={t('inside.reports')}>
      {#if node}
        <ul class="conditions">
          <li class={['aligned wrapping gap-8 pad-4-0', { bad: node.ready !== 'True' }]}><Icon name={node.ready === 'True' ? 'tick' : node.ready === 'False' ? 'cross' : 'question'} size={1.1} /><b class="mono">{READY}</b> <span class="mono">{node.ready}</span> <span class="muted">{ago(node.ready_since_ns)}</span></li>
          {#each node.taints as taint (taint)}<li class="bad mono aligned wrapping gap-8 pad-4-0">{taint}</li>{/each}
        </ul>
      {/if}
    </Section>
  </div>
  <KubeletDuties {items} />
</div>

<style>
  .parts {
    grid-template-columns: minmax(0, 2.6fr) minmax(17rem, 1fr);
  }

  @container inside (max-width: 60rem) {
    .parts {
      grid-template-columns: minmax(0, 1fr);
    }
  }

  .life {
    grid-template-columns: minmax(0, 1.2fr) minmax(14rem, 1.6fr) minmax(0, 1fr);
    gap: var(--space-8) var(--space-24);
  }

  li.life {
    padding: var(--space-8) 0;
    border-top: var(--stroke) solid color-mix(in srgb, var(--line) 55%, transparent);
  }

  .dots {
    grid-template-columns: 1fr 1fr 1fr 1rem;
  }

  .dots i {
    width: 1rem;
    height: 1rem;
    border: var(--stroke-strong) solid var(--line-strong);
  }

  .dots::before {
    content: '';
    position: absolute;
    inset: calc(50% - var(--stroke) / 2) 0 auto;
    height: var(--stroke);
    background: var(--line-strong);
  }

  .dots .past {
    border-color: var(--muted);
    background: var(--muted);
  }

  .dots .here {
    border-color: var(--orange);
    background: var(--orange);
  }

  .bad,
  .probe.bad {
    color: var(--red-ink);
  }

  .conditions li {
    color: var(--ok);
  }

  .conditions li.bad {
    color: var(--red-ink);
  }
</style>
