<script lang="ts">
  import { RUNTIMES } from '../../parts/runtimes';
  import Icon from '../../parts/Icon.svelte';
  import { openMenu } from '../../state/menu.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { HostRecord } from '../../wire';
  import { diskProblems } from './diskProblems';
  import { dotPath } from './dots';
  import { justRepaired } from './justRepaired.svelte';
  import type { HostBox } from './layout';
  import { type PodLook, podLook, type Tile } from './pods';
  import { rem } from './units';

  const { box, record, title, tile, hidden }: { box: HostBox; record: HostRecord; title: string; tile: Tile | undefined; hidden: number } = $props();

  const node = $derived(store.table('node').get(`node/${record.name}`));
  const ready = $derived(node?.ready === 'True');
  const bad = $derived(!record.up || (node !== undefined && !ready));
  const disk = $derived(diskProblems(record)[0]);
  const healed = justRepaired(() => bad);
  const chosen = $derived(route.choice?.kind === 'host' && route.choice.id === record.name);
  const word = $derived(!record.up && (!node || ready) ? t('state.down') : !node ? '' : !ready ? t('node.notReady') : node.unschedulable ? t('node.cordoned') : t('node.ready'));
  // A component of the node does not work while the node is still up.
  const problem = $derived.by(() => {
    for (const name of ['kubelet', ...RUNTIMES, 'kube-proxy']) {
      const state = store.table('component').get(`${record.name}/${name}`)?.state;
      if (state && state !== 'running') return state;
    }
    return null;
  });
  const looks = $derived((tile?.dots ?? []).map((dot) => ({ ...dot, look: podLook(dot.pod) })));
  const counts = $derived.by(() => {
    const found = new Map<PodLook, number>();
    for (const { look } of looks) found.set(look, (found.get(look) ?? 0) + 1);
    return [...found].map(([look, count]) => `${t(`pod.${look}`)} ${count}`).join(', ');
  });
  const share = (used: number, all: number) => Math.min(1, used / Math.max(1, all));

  function choose(event: MouseEvent): void {
    const pod = (event.target as Element).closest<SVGElement>('[data-pod]')?.dataset['pod'];
    route.choose(pod ? { kind: 'pod', id: pod } : { kind: 'host', id: record.name });
  }

  function menu(event: MouseEvent): void {
    const pod = (event.target as Element).closest<SVGElement>('[data-pod]')?.dataset['pod'];
    openMenu(event, pod ? { kind: 'pod', id: pod } : { kind: 'host', id: record.name });
  }
</script>

<button
  class={['stage-card tile hoverable', { broken: bad, healed: healed.now, chosen, cordoned: node?.unschedulable }]}
  data-host={record.name}
  data-testid="host-{record.name}"
  data-ready={node?.ready ?? ''}
  data-up={record.up}
  aria-label={t('node.tile', { name: record.name, state: word, pods: node?.pods ?? 0, looks: counts })}
  title="{record.name} · {word}"
  style:transform="translate({rem(box.x)}, {rem(box.y)})"
  style:width={rem(box.w)}
  style:height={rem(box.h)}
  onclick={choose}
  oncontextmenu={menu}
>
  <span class="title aligned between gap-2 leading-wide absolute">
    <span class="name clip weight-650 tight">{title}</span>
    {#if bad}<span class="inline-aligned nowrap text-red weight-600 gap-4"><Icon name="cross" size={1} />{#if box.w >= 190}{word}{/if}</span>
    {:else if problem}<span class="inline-aligned text-{problem === 'hung' ? 'amber' : 'red'}"><Icon name={problem === 'hung' ? 'hang' : 'cross'} size={1} /></span>
    {:else if disk}<span class="inline-aligned text-{disk === 'slow' ? 'amber' : 'red'}"><Icon name="disk" size={1} /></span>
    {:else if record.clock_skew_ns !== 0}<span class="inline-aligned text-amber"><Icon name="clock" size={1} turn={-24} /></span>
    {:else if node?.unschedulable}<span class="inline-aligned nowrap text-amber weight-600 gap-4"><Icon name="minus" size={1} /></span>
    {:else if box.w > 120}<span class="inline-aligned nowrap text-ok weight-600 gap-4"><Icon name="tick" size={1} />{#if box.w >= 160}{word}{/if}</span>{/if}
  </span>
  {#if tile}
    <svg class="cover h-full w-full" viewBox="0 0 {box.w} {box.h}" style:--k={(tile.pitch / 24).toFixed(2)} aria-hidden="true">
      {#each looks as dot (dot.pod.uid)}
        <path
          class="dot {dot.look}"
          data-pod={dot.pod.uid}
          data-testid="pod-{dot.pod.name}"
          data-look={dot.look}
          data-status={dot.pod.status}
          data-node={record.name}
          d={dotPath(dot.look, dot.x - box.x, dot.y - box.y, tile.pitch / 24)}
        />
      {/each}
      {#if node}
        <path class="bar" style:stroke="color-mix(in srgb, var(--line) 70%, transparent)" d="M8 {box.h - 6}H{box.w / 2 - 3}M{box.w / 2 + 3} {box.h - 6}H{box.w - 8}" />
        <path class="bar" style:stroke="var(--blue)" d="M8 {box.h - 6}h{(box.w / 2 - 11) * share(node.cpu_requested_milli, node.cpu_milli)}" />
        <path class="bar" style:stroke="var(--violet)" d="M{box.w / 2 + 3} {box.h - 6}h{(box.w / 2 - 11) * share(node.memory_requested_bytes, node.memory_bytes)}" />
      {/if}
    </svg>
  {/if}
  {#if hidden > 0}<span class="hidden muted absolute leading-tight rounded-small on-card">+{hidden}</span>{/if}
</button>

<style>
  .tile {
    contain: strict;
  }

  .title {
    left: 0.4rem;
    right: 0.3rem;
    top: 0.1rem;
  }

  svg {
    overflow: visible;
  }

  .bar {
    fill: none;
    stroke-width: 4;
  }

  .dot {
    fill: none;
    stroke: var(--amber);
    stroke-width: calc(3px * var(--k));
    animation: enter 300ms ease-out;
  }

  .running,
  .done {
    fill: var(--ok);
    stroke: none;
  }

  .done {
    fill: var(--grey);
  }

  .off,
  .terminating {
    stroke: var(--grey);
  }

  .off {
    stroke-dasharray: calc(4px * var(--k)) calc(3px * var(--k));
  }

  .failed {
    stroke: var(--red);
    stroke-width: calc(4.5px * var(--k));
  }

  .cordoned:not(.broken) {
    border-style: dashed;
    border-color: var(--amber);
  }

  .hidden {
    right: 0.3rem;
    bottom: 0.55rem;
    padding: 0 0.2rem;
    line-height: 1.1;
  }

  @keyframes enter {
    from {
      opacity: 0;
    }
  }
</style>
