<!-- Plays moments over the Overview. All that it draws follows from the instant on the screen, so it can be paused and turned back. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { useFit } from '../../../pictures/figure/fit.svelte';
  import { type Rect, rectIn } from '../../../pictures/figure/geometry';
  import { hueOf, type Tone } from '../../../pictures/figure/tones';
  import { PROTOCOLS } from '../../../parts/protocols';
  import { player } from '../../../player/player.svelte';
  import { reducedMotion } from '../../../settings/settings.svelte';
  import { store } from '../../../state/store.svelte';
  import { localize } from '../../../text/index.svelte';
  import type { MomentRecord } from '../../../wire';
  import Decision from './Decision.svelte';
  import { cardOf, decisionOf } from './drawn';
  import ObjectCard from './ObjectCard.svelte';
  import { cardWay, type Layout, pointAlong, type Title, wayOf } from './ways';

  /** `root`: has the boxes. `moments`: those that have begun, `coming`: the others of this instant. `isOn`: it has not ended. */
  const {
    root,
    moments,
    coming,
    isOn,
    isFlat,
  }: {
    root: HTMLElement;
    moments: readonly MomentRecord[];
    coming: readonly MomentRecord[];
    isOn: boolean;
    isFlat: boolean;
  } = $props();
  /** The share of a moment in which things travel. Then they change. */
  const TRAVELS = 0.75;
  const fit = useFit();
  let rects = $state.raw(new Map<string, Rect>());
  let titles = $state.raw(new Map<string, Title>());
  let room = $state.raw({ w: 0, h: 0 });
  const size = $state({ w: 0, h: 0 });
  const { moment } = $derived(store);
  const progress = $derived(
    !moment || reducedMotion() ? 1 : (store.ns - moment.from_ns) / (moment.to_ns - moment.from_ns),
  );
  const travelled = $derived((1 - Math.cos(Math.PI * Math.min(1, progress / TRAVELS))) / 2);
  const hasArrived = $derived(travelled >= 1);
  const layout = $derived<Layout>({
    rectOf: (id) => rects.get(id),
    em: fit.em,
    upright: fit.upright,
    isFlat,
    size,
    room,
  });
  const ofPod = $derived(moments.findLast(({ pod, subject, kind }) => pod || (subject && kind === 'message')));
  const card = $derived(isOn && (!ofPod?.is_last || ofPod === moment) ? cardOf(moments) : null);
  const movesCard = $derived(!!moment && card?.moved === moment);
  const way = $derived(card ? cardWay(card, layout) : []);
  const cardAt = $derived(
    card?.place === 'etcd' && (!movesCard || hasArrived) ? undefined : pointAlong(way, movesCard ? travelled : 1),
  );
  const dotWay = $derived(moment?.source && (!movesCard || moment.protocol === 'cri') ? wayOf(moment, layout) : []);
  const dotAt = $derived(hasArrived ? undefined : pointAlong(dotWay, travelled * (moment?.is_lost ? 0.5 : 1)));
  const entry = $derived(moments.findLast((each) => each.kind === 'stored' && (each !== moment || hasArrived)));
  const etcd = $derived(rects.get('etcd'));
  const decision = $derived(decisionOf(moments));
  const isDeciding = $derived(
    isOn &&
      !decision.some(({ kind }) => kind === 'bound') &&
      (decision.some(({ kind }) => kind === 'choice') || decision[0]?.time_ns === moment?.time_ns),
  );

  function titleOf(frame: HTMLElement): Title {
    const head = frame.querySelector<HTMLElement>('.top .head')!;
    const [name, state] = head.querySelectorAll<HTMLElement>(':scope > :not(button)');
    const { y, h } = rectIn(head, root);
    return {
      y: y - rectIn(frame, root).y,
      h,
      spareEm: state ? 0 : (frame.offsetWidth - name!.offsetWidth) / fit.em - 2,
    };
  }

  function measure(): void {
    const things = [...root.querySelectorAll<HTMLElement>('[data-thing]')].filter((thing) => !thing.closest('.unseen'));
    rects = new Map(things.map((thing) => [thing.dataset['thing']!, rectIn(thing, root)]));
    titles = new Map(
      things.filter((thing) => thing.dataset['host']).map((frame) => [frame.dataset['host']!, titleOf(frame)]),
    );
    room = { w: root.offsetWidth, h: root.offsetHeight };
  }

  /** The card stands for the Pod's own box. */
  $effect(() => {
    void rects;
    const boxes = card?.pod ? [...root.querySelectorAll(`[data-pod='${card.pod}']`)] : [];
    for (const box of boxes) box.setAttribute('data-followed', '');
    return () => boxes.forEach((box) => box.removeAttribute('data-followed'));
  });
  $effect(() => {
    void [fit.layouts, moment];
    untrack(measure);
  });
</script>

<div
  class="animation cover no-pointer"
  data-testid="animation"
  data-moment={moment?.kind ?? ''}
  data-at={moment?.from_ns}
  aria-hidden={isOn}
>
  {#if decision.length > 0}<Decision {decision} {coming} {rects} {titles} {progress} isOpen={isDeciding} />{/if}
  {#if entry && etcd && (isOn || !isFlat)}
    <div
      class="entry fig-loose column items-center nowrap"
      class:new={entry === moment}
      style:translate="calc({Math.min(etcd.x + etcd.w, room.w)}px - 100%) {etcd.y +
        etcd.h +
        (isFlat ? 0 : fit.em * 0.4)}px"
      style:min-width="{etcd.w}px"
      data-testid="etcd-entry"
    >
      <b>{entry.subject}</b>{localize(entry.label)}
    </div>
  {/if}
  {#if dotAt && moment}
    <i
      class="dot fig-loose circle"
      style:translate="{dotAt.x}px {dotAt.y}px"
      style:--hue={hueOf(moment.tone === 'bad' ? 'bad' : (PROTOCOLS[moment.protocol].colour.slice(2) as Tone))}
      data-testid="message-dot"
    ></i>
  {/if}
  {#if card}
    <div
      class="followed fig-loose"
      class:unseen={!cardAt}
      data-waits={card.place === 'waiting' || (movesCard && !hasArrived && card.last === 'waiting') || undefined}
      style:translate={cardAt && `calc(${cardAt.x}px - 50%) calc(${cardAt.y}px - 50%)`}
      bind:offsetWidth={size.w}
      bind:offsetHeight={size.h}
    >
      <ObjectCard
        {card}
        roomEm={(rects.get('slot')?.w ?? (rects.get(`host:${card.node}`)?.w ?? room.w) - fit.em) / fit.em}
        filled={travelled}
        isOnNode={card.place === 'node' && (!movesCard || hasArrived)}
      />
    </div>
  {/if}
  {#if player.on && moment && isDeciding && !moment.source && !fit.upright}
    {@const workers = [...rects].find(([id]) => id.startsWith('host:'))?.[1]}
    <b
      class="phase fig-loose fig-label"
      style:translate="calc({room.w / 2}px - 50%) calc({workers?.y ?? 0}px - 100% - 0.3em)"
    >
      {localize(moment.sentence)}
    </b>
  {/if}
</div>

<style>
  .animation {
    z-index: 1;
  }

  :global([data-followed]) {
    opacity: 0;
  }

  .entry {
    padding: 0.05em 0.5em;
    border: max(2px, 0.1em) solid var(--green);
    border-radius: 0.5em;
    background: color-mix(in srgb, var(--green) 10%, var(--card));
    line-height: 1.1;
  }

  .new {
    outline: 0.25em solid color-mix(in srgb, var(--green) 45%, transparent);
  }

  .dot {
    width: 1.2em;
    height: 1.2em;
    margin: -0.6em;
    outline: 0.3em solid color-mix(in srgb, var(--hue) 35%, transparent);
    background: var(--hue);
  }

  .followed,
  .dot {
    will-change: translate;
  }

  .phase {
    --hue: var(--ink);
    --label-width: 46em;
  }
</style>
