<script lang="ts">
  import { hostUp } from '../../parts/names';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import type { Cut, Partition } from './cuts';
  import type { StageLayout } from './layout';
  import type { Router } from './routes';
  import { fadeRepaired } from './repairTransition';
  import { type Wire, wiresOf } from './wires';

  const { layout, router, cuts, partitions }: { layout: StageLayout; router: Router; cuts: readonly Cut[]; partitions: readonly Partition[] } = $props();
  const wires = $derived(wiresOf(layout, router));
  const dead = (id: string) => {
    if (!id) return false;
    const component = store.table('component').get(id);
    return component !== undefined && (component.state !== 'running' || !hostUp(component.host));
  };
  const balancer = $derived(layout.hosts.find((host) => host.look === 'load-balancer')?.name);
  /** Everything that connects to the trunk goes through the load balancer. */
  const entry = $derived([...layout.components.values()].find((box) => box.host === balancer)?.id ?? '');
  /** The link between the hosts at a wire's ends; what goes to the trunk goes to the load balancer. */
  function linkOf(wire: Wire): string | undefined {
    const a = layout.components.get(wire.from)?.host;
    const b = wire.to ? layout.components.get(wire.to)?.host : balancer;
    // Tiles share gutters, so a line there is not a single link.
    return a && b && a !== b && !layout.components.get(wire.from)?.inTile ? `link/${[a, b].sort().join('|')}` : undefined;
  }

  function choose(event: MouseEvent): void {
    const link = (event.target as Element).closest<SVGElement>('[data-link]')?.dataset['link'];
    if (link) route.choose({ kind: 'link', id: link });
  }
</script>

{#if layout.trunk}
  <rect class="trunk" x={layout.trunk.x1} y={layout.trunk.y - 6} width={layout.trunk.x2 - layout.trunk.x1} height="12" rx="6" />
  <line class={['wire core', { dead: dead(entry) }]} x1={layout.trunk.x1} x2={layout.trunk.x2 - 6} y1={layout.trunk.y} y2={layout.trunk.y} />
{/if}
{#each wires as wire (wire.id)}
  <path class={['wire', wire.kind, { dead: dead(wire.from) || dead(wire.to || entry) }]} d={wire.route.d} />
{/each}
<!-- Keyboard users reach a link from the inspector of its hosts. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<g onclick={choose}>
  {#each wires as wire (wire.id)}
    {const link = $derived(linkOf(wire))}
    {#if link}<path class="hit" data-link={link} d={wire.route.d} />{/if}
  {/each}
  {#each partitions as partition (partition.id)}
    <g class="partition" data-testid="partition-{partition.id}" out:fadeRepaired>
      <path class="side" d={partition.boxes.length === 1 && partition.line.endsWith('Z') ? partition.line : partition.boxes.map(({ x, y, w, h }) => `M${x} ${y}h${w}v${h}h${-w}Z`).join('')} />
      <path class="border-line" d={partition.line} />
      {#if partition.line}<g class="fault-cross" transform="translate({partition.middle.x} {partition.middle.y})"><circle r="13" /><path d="M-7 -7L7 7M7 -7L-7 7" /></g>{/if}
    </g>
  {/each}
  {#each cuts as cut (cut.id)}
    <g data-link={cut.id} data-testid="cut-{cut.id}" data-cut={cut.cut} out:fadeRepaired>
      <path class={['cut', { slow: !cut.cut }]} d={cut.route.d} />
    </g>
  {/each}
</g>

<style>
  path,
  line {
    fill: none;
    stroke-width: calc(2px * var(--thin, 1));
  }

  .trunk {
    fill: var(--trunk);
  }

  .wire {
    stroke: color-mix(in srgb, var(--blue) 45%, var(--wire));
    transition: stroke 300ms;
  }

  .core {
    stroke: var(--blue);
    opacity: 0.55;
  }

  .etcd {
    stroke: color-mix(in srgb, var(--green) 45%, var(--wire));
  }

  .raft {
    stroke: color-mix(in srgb, var(--violet) 60%, var(--wire));
  }

  .cri {
    stroke: color-mix(in srgb, var(--orange) 45%, var(--wire));
  }

  .image {
    stroke: color-mix(in srgb, var(--orange) 26%, var(--wire));
    opacity: 0.55;
  }

  .dead {
    stroke: color-mix(in srgb, var(--red) 60%, var(--ground));
    stroke-dasharray: 3 7;
  }

  .cut,
  .hit {
    stroke: transparent;
    pointer-events: stroke;
    cursor: pointer;
  }

  .hit {
    stroke-width: 13;
  }

  .cut {
    stroke: var(--fault, var(--red));
    stroke-width: calc(2.5px * var(--thin, 1));
    stroke-dasharray: 7 7;
  }

  .cut.slow {
    stroke: var(--fault, var(--amber));
    stroke-dasharray: 2 6;
  }

  .side {
    fill: color-mix(in srgb, var(--fault, var(--red)) 7%, transparent);
  }

  .border-line {
    stroke: var(--fault, var(--red));
    stroke-width: calc(4px * var(--thin, 1));
    stroke-dasharray: 14 9;
  }
</style>
