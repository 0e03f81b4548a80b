<!-- What travels over the map. It follows from the instant on the screen, so it can be paused and turned back. -->
<script lang="ts">
  import { PROTOCOLS } from '../../../parts/protocols';
  import { hueOf, type Tone } from '../../../pictures/figure/tones';
  import { player } from '../../../player/player.svelte';
  import { store } from '../../../state/store.svelte';
  import { localize } from '../../../text/index.svelte';
  import { entryWidth } from '../layout/courses';
  import { bottomOf, firstFitting, rightOf } from '../layout/rects';
  import { useMap } from '../map.svelte';
  import { cardWay, pointAlong, wayOf } from './ways';

  const map = useMap();
  const { plan } = $derived(map);
  const { moment } = $derived(store);
  const { card, moments, travelled, isOn, isDeciding } = $derived(map.played);
  const size = $state({ w: 0, h: 0 });
  const hasArrived = $derived(travelled >= 1);
  const movesCard = $derived(!!moment && card?.moved === moment);
  const way = $derived(
    card ? cardWay(card, plan, map.slotOf(card.pod, card.node), { w: size.w / plan.em, h: size.h / plan.em }) : [],
  );
  /** In etcd and on its node, the entry and the Pod's own box stand for it. */
  const isInside = $derived((card?.place === 'etcd' || card?.place === 'node') && (!movesCard || hasArrived));
  const cardAt = $derived(isInside ? undefined : pointAlong(way, movesCard ? travelled : 1));
  const dotWay = $derived(moment?.source && (!movesCard || moment.protocol === 'cri') ? wayOf(moment, plan) : []);
  const dotAt = $derived(hasArrived ? undefined : pointAlong(dotWay, travelled * (moment?.is_lost ? 0.5 : 1)));
  const entry = $derived(moments.findLast((each) => each.kind === 'stored' && (each !== moment || hasArrived)));
  const etcd = $derived(plan.roles.get('etcd')!);
</script>

<div
  class="animation cover no-pointer"
  data-testid="animation"
  data-moment={moment?.kind ?? ''}
  data-at={moment?.from_ns}
  aria-hidden={isOn}
>
  {#if entry && !map.isLeftOut('etcd') && (entry === moment || !map.isAside('etcd'))}
    {const [room, label] = $derived([entryWidth(plan), localize(entry.label)])}
    <div
      class={['entry fig-loose flex middle gap-0-8', { wrapping: plan.isUpright, new: entry === moment }]}
      style:translate="calc({rightOf(etcd)}em - 100%) {bottomOf(etcd) + 0.2}em"
      style:max-width="{room}em"
      title="{entry.subject} {label}"
      data-testid="etcd-entry"
    >
      <b class="clip">
        {firstFitting([plan.isUpright ? entry.subject : `${entry.subject} ${label}`], room - 1)
          ? entry.subject
          : entry.subject.split(' ')[0]}
      </b>
      <span class="clip">{label}</span>
    </div>
  {/if}
  {#if dotAt && moment}
    <i
      class="dot fig-loose circle"
      style:translate="{dotAt.x}em {dotAt.y}em"
      style:--hue={hueOf(moment.tone === 'bad' ? 'bad' : (PROTOCOLS[moment.protocol].colour.slice(2) as Tone))}
      data-testid="message-dot"
    ></i>
  {/if}
  {#if card}
    <div
      class={['followed fig-loose', { unseen: !cardAt }]}
      style:translate={cardAt && `calc(${cardAt.x}em - 50%) calc(${cardAt.y}em - 50%)`}
      bind:offsetWidth={size.w}
      bind:offsetHeight={size.h}
    >
      <div class="object fig-box wait" style:max-width="{Math.max(11.5, plan.waiting.w)}em" data-testid="followed">
        <b class="clip max-w-full">{card.subject}</b>
        {#if card.label}<span class="hue weight-600">{localize(card.label)}</span>{/if}
      </div>
    </div>
  {/if}
  <!-- A lesson's caption stays the same during a decision. -->
  {#if player.on && moment && isDeciding && !moment.source && !plan.isUpright}
    <b
      class="phase fig-loose fig-label"
      style:translate="0.6em {plan.bus.y + 0.1}em"
      style:--label-width="{plan.width - entryWidth(plan) - 2}em"
    >
      {localize(moment.sentence)}
    </b>
  {/if}
</div>

<style>
  .animation {
    z-index: 1;
  }

  .entry {
    padding: 0 0.4em;
    border: max(2px, 0.1em) solid var(--green);
    border-radius: 0.5em;
    background: color-mix(in srgb, var(--green) 10%, var(--card));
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

  .object {
    --hue: var(--amber);
    width: max-content;
    padding: 0.15em 0.5em;
    box-shadow: 0 0 0 0.25em color-mix(in srgb, var(--hue) 30%, transparent);
  }

  .phase {
    --hue: var(--ink);
    position: absolute;
  }
</style>
