<script lang="ts">
  import type { HostRecord } from '../../wire';
  import Countdown from '../../parts/Countdown.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Meter from '../../parts/Meter.svelte';
  import { openMenu } from '../../state/menu.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { bytesText, cpuText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import HostProblems from './HostProblems.svelte';
  import { hostMismatch } from './nodeState';
  import { justRepaired } from './justRepaired.svelte';
  import { rem } from './units';
  import type { HostBox } from './layout';
  import { hasRoomForLoad } from './workers';

  const { box, record, title, hidden = 0 }: { box: HostBox; record: HostRecord; title: string; hidden?: number } = $props();

  const worker = $derived(box.look.startsWith('worker'));
  const node = $derived(worker ? store.table('node').get(`node/${record.name}`) : undefined);
  const showsLoad = $derived(box.look === 'worker' && hasRoomForLoad(box));
  const ready = $derived(node?.ready === 'True');
  const unready = $derived(worker ? node !== undefined && !ready : false);
  const chosen = $derived(route.choice?.kind === 'host' && route.choice.id === record.name);
  const word = $derived.by(() => {
    // On a slim control-plane card the kubelet takes this place and shows the state.
    if (!record.up && !unready) return box.slim && (box.w < 150 || store.table('component').has(`${record.name}/kubelet`)) ? '' : t('state.down');
    if (!node) return '';
    if (ready) return node.unschedulable ? t('node.cordoned') : t('node.ready');
    return t('node.notReady');
  });
  const healed = justRepaired(() => !record.up || unready);
  const mismatch = $derived(worker ? hostMismatch(record, node) : '');
  const place = $derived(box.look === 'worker' && !node ? t('node.none') : [node?.os === 'windows' ? 'Windows' : '', node?.zone ?? ''].filter(Boolean).join(' · '));
</script>

<div
  class={['stage-card rounded-card', box.look, { broken: !record.up || unready, chosen, healed: healed.now }]}
  data-host={record.name}
  data-testid="host-{record.name}"
  data-ready={node?.ready ?? ''}
  data-up={record.up}
  style:transform="translate({rem(box.x)}, {rem(box.y)}){box.k === 1 ? '' : ` scale(${box.k})`}"
  style:width={rem(box.w / box.k)}
  style:height={rem(box.h / box.k)}
>
  <button
    class="title aligned between w-full gap-4"
    onclick={() => route.choose({ kind: 'host', id: record.name })}
    oncontextmenu={(event) => openMenu(event, { kind: 'host', id: record.name })}
  >
    <span class={['name clip weight-650 text-18', { rigid: !worker }]} title={record.name}>{title}</span>
    {#if word}
      <span class="inline-aligned nowrap weight-650 gap-4 text-{unready || !record.up ? 'red' : node?.unschedulable ? 'amber' : 'ok'}" data-testid="host-state-{record.name}">
        <Icon name={unready || !record.up ? 'cross' : node?.unschedulable ? 'hang' : 'tick'} size={0.95} />{word}
      </span>
    {:else if !box.slim}
      <span class="mono nowrap muted">{record.ip}</span>
    {/if}
  </button>
  {#if mismatch && showsLoad}
    <p class="load clip text-red weight-600 absolute" title={mismatch} data-testid="silent-{record.name}">{mismatch}</p>
  {:else if node && showsLoad}
    <div class="load bars grid items-center muted gap-8 absolute" title="{t('node.requested')}: {cpuText(node.cpu_requested_milli)} / {cpuText(node.cpu_milli)} · {bytesText(node.memory_requested_bytes)} / {bytesText(node.memory_bytes)}">
      <span>{t('node.cpu')}</span>
      <Meter share={node.cpu_requested_milli / Math.max(1, node.cpu_milli)} />
      <span>{t('node.memory')}</span>
      <Meter share={node.memory_requested_bytes / Math.max(1, node.memory_bytes)} hue="violet" />
    </div>
  {/if}
  <Countdown address="host:{record.name}" onEdge />
  <HostProblems host={record} />
  {#if hidden > 0}<span class="hidden muted absolute on-card">{t('node.more', { count: hidden })}</span>
  {:else if place}<span class="place clip muted absolute on-card rounded-card" title={place} data-testid="place-{record.name}">{place}</span>{/if}
</div>

<style>
  .title {
    height: 2.5rem;
    padding: 0 0.9rem;
  }

  .title:hover .name {
    text-decoration: underline;
    text-underline-offset: 0.2em;
    text-decoration-color: var(--line-strong);
  }

  .load {
    top: 6.3rem;
    left: 0.85rem;
    right: 0.85rem;
  }

  .bars {
    grid-template-columns: auto 1fr auto 1fr;
  }

  .broken .bars {
    opacity: 0.35;
  }

  /* On the lower edge, so that it takes no room from the Pods. The host's problems need the same edge and come first. */
  .place {
    right: 0.75rem;
    bottom: -0.7rem;
    max-width: calc(100% - 1.5rem);
    padding: 0 0.45rem;
    border: var(--stroke) solid var(--line);
    line-height: 1.2rem;
  }

  :global(.ails) ~ .place {
    display: none;
  }

  .hidden {
    right: 0.9rem;
    bottom: 0.2rem;
    padding: 0 0.3rem;
  }
</style>
