<!-- For a figure that scrolls: what begins to fail comes into view, and there is a button for each edge that hides something. Phones show no scroll bars. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';

  /** `isOnEdges`: the buttons lie on the figure's edges. Those for a finger would cover too much there. */
  const { room, isOnEdges }: { room: HTMLElement | undefined; isOnEdges: boolean } = $props();
  /** A figure changes its size in many ways, and tells of none. */
  const LOOKS_EVERY_MS = 400;
  /** Pixels that hold only the figure's margin. */
  const MARGIN = 12;
  /** Many Pods share one box, as chips. */
  const FAILING = '.fig-box.bad:not(.removed), .fig-box:has(.fig-chip[data-tone=bad]:not(.fig-struck))';
  const EDGES = [
    {
      name: 'down',
      x: 0,
      y: 1,
      turn: 0,
      hidden: (figure: Element) => figure.scrollHeight - figure.clientHeight - figure.scrollTop,
    },
    { name: 'left', x: -1, y: 0, turn: 90, hidden: (figure: Element) => figure.scrollLeft },
    { name: 'up', x: 0, y: -1, turn: 180, hidden: (figure: Element) => figure.scrollTop },
    {
      name: 'right',
      x: 1,
      y: 0,
      turn: 270,
      hidden: (figure: Element) => figure.scrollWidth - figure.clientWidth - figure.scrollLeft,
    },
  ] as const;
  let open = $state.raw<(typeof EDGES)[number][]>([]);
  const scrolling = () => room?.querySelector('.figure.scroll');
  let failing: (string | undefined)[] = [];

  function look(): void {
    const figure = scrolling();
    const boxes = [...(figure?.querySelectorAll<HTMLElement>(FAILING) ?? [])];
    boxes
      .findLast((box) => !failing.includes(box.dataset['thing']))
      ?.scrollIntoView({ block: 'center', inline: 'nearest' });
    failing = boxes.map((box) => box.dataset['thing']);
    open = EDGES.filter((edge) => figure && edge.hidden(figure) > MARGIN);
  }

  function go({ x, y }: { x: number; y: number }): void {
    const figure = scrolling();
    figure?.scrollBy({ left: x * figure.clientWidth * 0.8, top: y * figure.clientHeight * 0.8 });
    look();
  }

  $effect(() => {
    const timer = setInterval(look, LOOKS_EVERY_MS);
    return () => clearInterval(timer);
  });
</script>

{#each open as edge (edge.name)}
  <button
    class={['button primary', { 'on-edge': isOnEdges }]}
    style:--x={edge.x}
    style:--y={edge.y}
    aria-label={t('workspace.beyond')}
    title={t('workspace.beyond')}
    data-testid="picture-{edge.name}"
    onmousedown={(event) => event.preventDefault()}
    onclick={() => go(edge)}
  >
    <Icon name="chevron" turn={edge.turn} />
  </button>
{/each}

<style>
  button {
    padding: 0 var(--space-8);
  }

  .on-edge {
    position: absolute;
    top: calc(50% + var(--y) * 50%);
    left: calc(50% + var(--x) * 50%);
    z-index: 2;
    min-width: 1.5rem;
    min-height: 1.5rem;
    padding: 0;
    translate: calc(-50% - var(--x) * 50%) calc(-50% - var(--y) * 50%);
  }
</style>
