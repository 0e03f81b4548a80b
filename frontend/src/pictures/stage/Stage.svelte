<script lang="ts">
  import { untrack } from 'svelte';
  import { openMenu } from '../../state/menu.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { isResting } from '../../state/frames';
  import { route } from '../../state/route.svelte';
  import { reducedMotion, settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { Attention } from './attention.svelte';
  import { Animator, type MessageObserver } from './messages/animator';
  import { Painter } from './messages/painter';
  import { cutShare, cutsOf, partitionsOf } from './cuts';
  import { labelObstacles } from './labelObstacles';
  import { camera } from './camera.svelte';
  import CameraButtons from './CameraButtons.svelte';
  import Component from './Component.svelte';
  import Crumbs from './Crumbs.svelte';
  import { DeepZoom } from './deepzoom';
  import FoldedComponent from './FoldedComponent.svelte';
  import HostCard from './HostCard.svelte';
  import { titlerOf } from '../../parts/workerTitles';
  import HostTile from './HostTile.svelte';
  import Legend from './Legend.svelte';
  import { type Box, fitStage, type HostBox, MOST_NAMED, UPRIGHT_WIDTH } from './layout';
  import { nameOf } from './naming';
  import { cardOf, open, type Opened } from './opened.svelte';
  import OpenedFrame from './OpenedFrame.svelte';
  import Pod from './Pod.svelte';
  import { hasWorkloadPods, mostPodsOn, placePods } from './pods';
  import { Router } from './routes';
  import Outages from './Outages.svelte';
  import { TrafficRoutes } from './traffic';
  import { rem } from './units';
  import type { MessageView } from '../../wire';
  import CutMarks from './CutMarks.svelte';
  import Wires from './Wires.svelte';
  import WorkerPages from './WorkerPages.svelte';

  const CALM_MS = 700;
  let canvas = $state<HTMLCanvasElement>();
  let shadows = $state<HTMLElement>();

  const hosts = $derived(store.table('host'));
  const components = $derived(store.table('component'));
  const room = $derived.by(() => {
    const w = (camera.pixels.w / settings.rem) * 16;
    const wide = Math.max(w, UPRIGHT_WIDTH);
    return { w: wide, h: (camera.pixels.h / Math.max(1, camera.pixels.w)) * wide };
  });
  const attention = new Attention();
  // The layout depends on which parts exist, not on their state: a change of state moves nothing.
  const shape = $derived(
    [...hosts.values()].map((host) => `${host.name} ${host.role} ${host.order}`).join() + [...components.keys()].join(),
  );
  let page = $state(0);
  const controls = $derived(new Set([...hosts.values()].filter(({ role }) => role === 'control-plane').map(({ name }) => name)));
  const workloadPods = $derived(hasWorkloadPods(controls, store.table('pod').values()));
  const workerNames = $derived(new Set([...hosts.values()].filter(({ role }) => role === 'worker').map(({ name }) => name)));
  const mostPods = $derived(Math.min(MOST_NAMED, mostPodsOn(workerNames, store.table('pod').values())));
  const layoutAt = (depth: 'near' | 'far') => {
    void shape;
    const asked = { ...room, workloadPods, mostPods, subject: attention.subject };
    const turned = page;
    return untrack(() => fitStage([...hosts.values()], [...components.values()], asked, depth, turned));
  };
  const far = $derived(layoutAt('far'));
  // A worker's size on the screen decides how it is drawn. The thresholds differ a little, to avoid flicker.
  let near = $state(false);
  $effect.pre(() => {
    const { nearScale } = far;
    near = camera.scale >= nearScale * (untrack(() => near) ? 1 : 1.04);
  });
  const layout = $derived(near && far.nearScale > 1 ? layoutAt('near') : far);
  // Shows the page that contains the selection.
  $effect(() => {
    const { host } = attention;
    untrack(() => {
      if (!layout.pager || !layout.hosts.find((box) => box.name === host)?.away) return;
      const workers = [...hosts.values()].filter(({ role }) => role === 'worker').sort((a, b) => a.order - b.order);
      page = Math.floor(workers.findIndex(({ name }) => name === host) / layout.pager.per);
    });
  });
  const router = $derived(new Router(layout));
  const pods = $derived(placePods(layout, [...store.table('pod').values()]));
  const ways = $derived(new TrafficRoutes(layout, pods, router));
  // When zoomed in, most of many workers are off the screen and are not drawn.
  const sight = $derived.by(() => {
    if (!near || far.nearScale <= 1) return '';
    const from = camera.at(-150, -150);
    const to = camera.at(camera.pixels.w + 150, camera.pixels.h + 150);
    return layout.hosts.filter((box) => box.x < to.x && box.x + box.w > from.x && box.y < to.y && box.y + box.h > from.y).map((box) => box.name).join();
  });
  const seen = $derived(sight ? new Set(sight.split(',')) : null);
  const sees = (box: HostBox) => !box.away && (seen === null || box.look !== 'worker' || seen.has(box.name));
  const boxes = $derived([...layout.components.values()].filter((box) => !box.inTile && (seen === null || box.k === 1 || seen.has(box.host))));
  const chips = $derived(seen ? pods.places.filter((place) => place.pod.node === null || seen.has(place.pod.node)) : pods.places);
  /** The letters of a name on a tile. A card has more if they fit beside its state. */
  const [TILE_LETTERS, STATE_WIDTH, LETTER_WIDTH] = [12, 135, 10.5];
  const titleOf = $derived(titlerOf([...hosts.values()].filter(({ role }) => role === 'worker')));
  const lookOf = $derived(new Map(layout.hosts.map((host) => [host.name, host.look])));
  // Lines get thicker more slowly than cards get larger.
  const thin = $derived((1 / Math.max(1, camera.scale) ** 0.8).toFixed(2));
  // Members that were added but run nowhere yet have no host.
  const unstarted = $derived(store.table('quorum').get('quorum')?.unstarted ?? []);
  const waiting = $derived(pods.hidden.get('') ?? 0);
  const bare = (look: string) => look === 'client' || look === 'load-balancer' || look === 'outside';

  const boxOf = ({ kind, id }: Opened): Box | null => {
    if (kind === 'component') return layout.components.get(id) ?? null;
    if (kind === 'host') return layout.hosts.find((host) => host.name === id) ?? null;
    const place = pods.places.find((item) => item.pod.uid === id);
    if (place) return place;
    const node = store.table('pod').get(`pod/${id}`)?.node;
    const dot = node ? pods.tiles.get(node)?.dots.find((item) => item.pod.uid === id) : undefined;
    return dot ? { x: dot.x - 8, y: dot.y - 8, w: 16, h: 16 } : null;
  };

  $effect.pre(() => {
    camera.world = { w: layout.width, h: layout.height };
  });
  const deep = new DeepZoom(boxOf, () => layout, () => pods.places);
  $effect(() => deep.follow());

  const partitions = $derived(partitionsOf(store.table('link').values(), layout));
  const cuts = $derived(cutsOf(store.table('link').values(), layout, router, partitions));
  const covered = $derived(labelObstacles(layout, pods.places));
  const servers = $derived([...layout.components.values()].filter((box) => box.name === 'kube-apiserver' && !box.inTile));
  const hostOf = (component: string) => layout.components.get(component)?.host ?? component;
  let pointing = $state(false);
  // Elements that exist at the start appear without an animation.
  let calm = $state(true);
  // Depends on whether there are hosts, not on the hosts, which change all the time.
  const there = $derived(hosts.size > 0);
  $effect(() => {
    if (!there) return;
    const timer = setTimeout(() => (calm = false), CALM_MS);
    return () => clearTimeout(timer);
  });
  let animator = $state.raw<Animator>();

  $effect(() => {
    if (!canvas || !shadows) return;
    const made = new Animator(store.messages, new Painter(canvas), shadows, {
      route: (source, target) => untrack(() => ways.route(source, target)),
      box: (component) => untrack(() => ways.box(component)),
      cutAt: (source, target, route) => untrack(() => cutShare(cuts, partitions, hostOf(source), hostOf(target), route)),
      covered: () => untrack(() => [...covered.map((box) => camera.onStage(box)), ...covering()]),
      words: () => untrack(() => covered),
      full: () => untrack(() => servers),
      lost: (reason) => t('inspect.dropped', { reason: localize(reason) }),
      reduced: reducedMotion,
      resting: isResting,
      observer: (window as { orreryObserver?: MessageObserver }).orreryObserver,
    });
    animator = made;
    const stopFrames = store.onFrame((ns, wallMs) => made.frame(ns, wallMs));
    const stopResets = store.onReset(() => made.reset());
    return () => {
      stopFrames();
      stopResets();
      made.reset();
    };
  });

  $effect(() => {
    void router;
    animator?.reroute();
  });
  $effect(() => {
    void [settings.theme, settings.rem];
    animator?.restyle();
  });
  $effect(() => {
    animator?.look({ unit: camera.unit, x: camera.x, y: camera.y, stage: camera.pixels, px: settings.rem / 16 });
  });
  $effect(() => {
    const { choice } = route;
    animator?.setFocus(choice?.kind === 'flow' ? choice.id : store.pace.focus);
    animator?.setChosen(choice?.kind === 'message' ? choice.id : null);
  });

  /** Elements above the stage. */
  function covering(): Box[] {
    if (!canvas) return [];
    const origin = canvas.parentElement!.getBoundingClientRect();
    return [...canvas.parentElement!.querySelectorAll('[data-still]')].map((part) => {
      const { x, y, width: w, height: h } = part.getBoundingClientRect();
      return { x: x - origin.x, y: y - origin.y, w, h };
    });
  }

  function messagesAt(event: MouseEvent): MessageView[] {
    if (!canvas || !animator || route.open || (event.target as Element).closest('[data-still]')) return [];
    const origin = canvas.parentElement!.getBoundingClientRect();
    return animator.at(event.clientX - origin.x, event.clientY - origin.y);
  }

  function enter(event: MouseEvent): void {
    if ((event.target as Element).closest('[data-still]') || messagesAt(event).length > 0) return;
    const card = cardOf(event.target);
    if (card) open(card);
    else camera.nearer(1.8);
  }

  function menu(event: MouseEvent): void {
    const [first] = messagesAt(event);
    if (first) openMenu(event, { kind: 'message', id: first.id });
  }

  /** Messages lie above the cards, so they are clicked first. */
  function choose(event: MouseEvent): void {
    const [first, ...others] = messagesAt(event);
    if (!first) return;
    event.stopPropagation();
    event.preventDefault();
    route.choose(others.length > 0 ? { kind: 'burst', id: [first, ...others].map(({ id }) => id).join('+') } : { kind: 'message', id: first.id });
  }

  function point(event: PointerEvent): void {
    const over = event.pointerType === 'mouse' && messagesAt(event).length > 0;
    if (over !== pointing) pointing = over;
  }
</script>

<!-- Keyboard users open a card with Enter. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions, a11y_click_events_have_key_events -->
<section
  class={['stage h-full relative overflow-hidden', { pointing }]}
  aria-label={t('view.stage')}
  data-testid="stage"
  bind:clientWidth={camera.pixels.w}
  bind:clientHeight={camera.pixels.h}
  ondblclick={enter}
  onclickcapture={choose}
  oncontextmenucapture={menu}
  onpointermove={point}
  {@attach camera.attach}
>
  {#if hosts.size > 0}
    <div
      class={['world absolute', { behind: route.open, calm }]}
      style:width={rem(layout.width)}
      style:height={rem(layout.height)}
      style:transform="translate({camera.x}px, {camera.y}px) scale({camera.scale})"
    >
      {#if layout.legend && !presentation.on}<Legend box={layout.legend} />{/if}
      {#each layout.captions as caption (caption.key)}
        <h2 class="caption muted weight-600 text-18 absolute" style:left={rem(caption.x)} style:top={rem(caption.y)}>{t(`caption.${caption.key}`)}</h2>
      {/each}
      {#if unstarted.length > 0}
        {const beside = $derived(layout.captions.find(({ key }) => key === 'etcd' || key === 'controlPlane'))}
        {#if beside}<p class="unstarted nowrap muted absolute rounded pad-0-8" style:left={rem(beside.x + 140)} style:top={rem(beside.y - 4)} data-testid="unstarted">{t('stage.unstarted', { members: unstarted.join(', ') })}</p>{/if}
      {/if}
      {#each layout.hosts as box (box.name)}
        {const record = $derived(hosts.get(`host/${box.name}`))}
        {#if record && box.look === 'tile' && !box.away}
          <HostTile {box} {record} title={titleOf(box.name, TILE_LETTERS)} tile={pods.tiles.get(box.name)} hidden={pods.hidden.get(box.name) ?? 0} />
        {:else if record && !bare(box.look) && sees(box)}
          <HostCard {box} {record} title={titleOf(box.name, Math.max(TILE_LETTERS, (box.w / box.k - STATE_WIDTH) / LETTER_WIDTH))} hidden={pods.hidden.get(box.name) ?? 0} />
        {/if}
      {/each}
      <svg class="wires cover h-full w-full no-pointer" style:--thin={thin} viewBox="0 0 {layout.width} {layout.height}" aria-hidden="true">
        <Wires {layout} {router} {cuts} {partitions} />
      </svg>
      {#each boxes as box (box.id)}
        {const record = $derived(components.get(box.id))}
        {#if record && box.folded}<FoldedComponent {box} {record} />
        {:else if record}<Component {box} {record} look={lookOf.get(box.host) ?? 'outside'} />{/if}
      {/each}
      {#each chips as place (place.pod.uid)}
        <Pod {place} leaves={chips.length < 120} />
      {/each}
      <svg class="wires cover h-full w-full no-pointer" style:--thin={thin} viewBox="0 0 {layout.width} {layout.height}" aria-hidden="true"><CutMarks {cuts} /></svg>
      {#if layout.pager}<WorkerPages pager={layout.pager} turn={(to) => (page = to)} />{/if}
      {#if waiting > 0 && layout.trays.length > 0}
        {const tray = $derived(layout.trays.at(-1)!)}
        <p class="more nowrap text-end text-amber weight-650 on-ground absolute rounded" style:left={rem(tray.x + tray.w - 110)} style:top={rem(tray.y - 8)}>{t('node.more', { count: waiting })}</p>
      {/if}
    </div>
    <!-- Moving messages. Keyboard users find them in the inspector's list of the flow. -->
    <canvas class={['absolute no-pointer', { behind: route.open }]} bind:this={canvas} width="0" height="0" aria-hidden="true"></canvas>
    <div hidden data-testid="messages" bind:this={shadows}></div>
  {:else}
    <p class="empty muted">{t('app.loading')}</p>
  {/if}
  {#if hosts.size > 0}
    {#if route.open}<OpenedFrame what={route.open} name={nameOf(route.open)} {boxOf} />{/if}
    <Crumbs />
    {#if !route.open}<Outages />{/if}
    {#if presentation.hasControls}<CameraButtons />{/if}
  {/if}
</section>

<style>
  .stage {
    touch-action: none;
    background: radial-gradient(120% 90% at 50% 40%, color-mix(in srgb, var(--card) 42%, var(--ground)), var(--ground) 70%);
  }

  .world {
    transform-origin: 0 0;
  }

  .calm :global(*) {
    animation: none !important;
    transition: none !important;
  }

  .behind {
    opacity: 0.4;
  }

  /* Around an opened card only the outlines of its neighbours remain: their words would be huge and cropped. */
  .world.behind > :global(:is(:not(.stage-card, svg))),
  .world.behind :global(:is(.stage-card > *, text)) {
    opacity: 0;
  }

  svg {
    overflow: visible;
  }

  canvas {
    contain: strict;
    transform-origin: 0 0;
  }

  .pointing,
  .pointing :global(button) {
    cursor: pointer;
  }

  .unstarted {
    border: var(--stroke) dashed var(--grey);
  }

  .more {
    width: 6.9rem;
  }
</style>
