<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { memberHost, memberName } from '../../parts/names';
  import { openMenu } from '../../state/menu.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { rem } from '../../pictures/stage/units';
  import { route } from '../../state/route.svelte';
  import { reducedMotion, settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { durationText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { MessageView } from '../../wire';
  import { player } from '../../player/player.svelte';
  import { Flights } from './flights';
  import { leaderOf, type Member, type Point, ringOf, timerLeft } from './raft';
  import TraceArrows from './TraceArrows.svelte';
  import { tracesOf } from './traces';

  /** `large`: for presenting. The messages from `sinceNs` on stay as arrows. */
  const { members, large = false, sinceNs = null }: { members: Member[]; large?: boolean; sinceNs?: number | null } = $props();
  /** How long a vote stays visible. */
  const CAST_NS = 1.5e9;
  const LANE = 11;
  /** The radius of a large disc at most, and that at which its type begins to grow. */
  const [LARGE, GROWS_FROM] = [96, 60];
  let pixels = $state({ w: 900, h: 480 });
  let moving = $state<SVGGElement>();
  const w = $derived((pixels.w / settings.rem) * 16);
  const h = $derived((pixels.h / settings.rem) * 16);
  const ring = $derived(ringOf(members.length, w, h, large ? LARGE : undefined));
  const places = $derived(new Map(members.map((member, i) => [member.component.id, ring.places[i]!])));
  const halo = $derived(ring.radius + 9);
  const around = $derived(2 * Math.PI * halo);
  const pairs = $derived(
    members.flatMap((a, i) => members.slice(i + 1).map((b, j) => ({ a, b, from: ring.places[i]!, to: ring.places[i + 1 + j]! })))
      .filter(({ a, b }) => a.raft.standing !== 'outside' && b.raft.standing !== 'outside'),
  );
  /** The current candidates, each with its term. */
  const standing = $derived(
    new Map(members.flatMap(({ up, raft }) => (up && raft.role !== 'leader' && raft.counting ? [[raft.member, raft.counting.term] as const] : []))),
  );

  const byId = $derived(new Map(members.map((member) => [member.component.id, member])));
  /** A page that has come after the step began has missed its messages. */
  let missed = $state.raw<MessageView[]>([]);
  $effect(() => {
    let isWanted = true;
    missed = [];
    if (sinceNs !== null && store.runId) void untrack(() => store.recording.sentEarlier(sinceNs)).then((found) => isWanted && (missed = found));
    return () => (isWanted = false);
  });
  const traces = $derived.by(() => {
    const { focus } = player;
    if (sinceNs === null || !focus) return [];
    const leader = leaderOf(members);
    return tracesOf([...missed.filter(({ sent_ns }) => sent_ns <= store.ns), ...store.messages.sentBetween(sinceNs - 1, store.ns)], focus.marks, {
      isUp: (id) => byId.get(id)?.up ?? false,
      isCut: (a, b) => byId.has(a) && byId.has(b) && cutOf(byId.get(a)!, byId.get(b)!),
      isSubject: (id) => (leader ? id === leader.component.id : id === members.find(({ raft }) => standing.has(raft.member))?.component.id),
    });
  });
  /** On the frame at which a step waits, the arrows stand for the messages. */
  const still = $derived(large && player.step?.waits === true && !player.step.isChanged);
  const isCutOff = (member: Member) => members.length > 1 && members.every((other) => other === member || cutOf(member, other));

  /** A member's latest vote, or its vote in the current election. */
  function castOf({ raft, up }: Member, ns: number): typeof raft.cast {
    const { cast } = raft;
    return up && cast && (standing.get(cast.candidate) === cast.term || ns - cast.t_ns < CAST_NS) ? cast : null;
  }

  /** From one member to another; each direction has its own line. */
  function path(source: string, target: string): [Point, Point] | null {
    const from = places.get(source);
    const to = places.get(target);
    if (!from || !to) return null;
    const length = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
    const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length];
    const edge = halo + 8;
    return [
      { x: from.x + ux * edge - uy * LANE, y: from.y + uy * edge + ux * LANE },
      { x: to.x - ux * edge - uy * LANE, y: to.y - uy * edge + ux * LANE },
    ];
  }

  onMount(() => {
    const flights = new Flights(store.messages, moving!, {
      path,
      title: (message) => `${message.label}  ${memberHost(message.source)} → ${memberHost(message.target)}`,
      reduced: reducedMotion,
    });
    const stops = [store.onFrame((ns, wallMs) => flights.frame(ns, wallMs)), store.onReset(() => flights.reset())];
    return () => {
      for (const stop of stops) stop();
      flights.reset();
    };
  });

  function cutOf(a: Member, b: Member): boolean {
    const [first, second] = [a.component.host, b.component.host].sort();
    return (store.table('link').get(`link/${first}|${second}`)?.cut ?? 'no') !== 'no';
  }

  function choose(event: MouseEvent): void {
    const message = (event.target as Element).closest<SVGElement>('[data-message]');
    if (message) route.choose({ kind: 'message', id: Number(message.dataset['message']) });
  }
</script>

<div class={['min-w-0 min-h-0 relative', { large }]} bind:clientWidth={pixels.w} bind:clientHeight={pixels.h}>
  <svg class="overlay" viewBox="0 0 {w} {h}" aria-hidden="true">
    {#each pairs as { a, b, from, to } (`${a.raft.id} ${b.raft.id}`)}
      {const cut = $derived(cutOf(a, b))}
      <line class={{ dead: !a.up || !b.up, cut }} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      {#if cut}
        <g class="fault-cross" transform="translate({(from.x + to.x) / 2} {(from.y + to.y) / 2})"><circle r="15" /><path d="M-7 -7L7 7M7 -7L-7 7" /></g>
      {/if}
    {/each}
    {#each members as member, i (member.raft.id)}
      {#if isCutOff(member)}<circle class="border-line" cx={ring.places[i]!.x} cy={ring.places[i]!.y} r={halo + 18} data-testid="cut-off-{member.raft.member}" />{/if}
    {/each}
  </svg>
  <TraceArrows {traces} {path} {w} {h} />
  {#each members as member, i (member.raft.id)}
    {const raft = $derived(member.raft)}
    {const place = $derived(ring.places[i]!)}
    {const timer = $derived(member.up ? store.table('timer').get(`timer/${raft.member}`) : undefined)}
    {const left = $derived(timer ? timerLeft(timer, store.ns) : null)}
    {const cast = $derived(castOf(member, store.ns))}
    {const outside = $derived(raft.standing === 'outside')}
    <svelte:element
      this={presentation.hasControls ? 'button' : 'div'}
      role={presentation.hasControls ? undefined : 'group'}
      class={['member grid text-center leading-tight absolute justify-center circle on-card border hoverable', { winning: member.up && raft.role === 'leader', candidate: member.up && raft.role.endsWith('candidate'), broken: !member.up && !outside, outside, learner: member.up && raft.standing === 'learner', voteless: raft.standing !== 'voter', chosen: route.choice?.kind === 'component' && route.choice.id === member.component.id }]}
      style:font-size={large ? rem(16 * Math.max(1, ring.radius / GROWS_FROM)) : undefined}
      style:left={rem(place.x - ring.radius)}
      style:top={rem(place.y - ring.radius)}
      style:width={rem(2 * ring.radius)}
      style:height={rem(2 * ring.radius)}
      data-testid="raft-{raft.member}"
      data-role={raft.role}
      data-standing={raft.standing}
      data-term={raft.term}
      data-up={member.up}
      aria-haspopup={presentation.hasControls ? 'menu' : undefined}
      onclick={(event: MouseEvent) => openMenu(event, { kind: 'component', id: member.component.id })}
      oncontextmenu={(event: MouseEvent) => openMenu(event, { kind: 'component', id: member.component.id })}
    >
      <span class="sr">{memberName(raft.member)}</span>
      <span class="name weight-650" aria-hidden="true">{memberHost(raft.member)}</span>
      <span class="hue inline-aligned wrapping justify-center nowrap tight weight-650 gap-4">
        {#if !member.up && !outside}{t(member.component.state === 'running' ? 'state.down' : `state.${member.component.state}`)}
        {:else if raft.standing !== 'voter'}{t(`raft.${raft.standing}`)}
        {:else}{#if raft.role === 'leader'}<Icon name="star" size={1} fill />{/if}{raft.role === 'pre-candidate' && (large || ring.radius < 58) ? t('raft.preShort') : t(`raft.${raft.role}`)}{/if}
      </span>
      {#if !member.up && !outside}<span class="hue flex"><Icon name={member.component.state === 'hung' ? 'hang' : 'cross'} size={1.2} /></span>
      {:else if (!large && ring.radius >= 58) || !outside}<span class="muted">{t('raft.term', { term: raft.term })}</span>{/if}
    </svelte:element>
    <svg class="timer absolute no-pointer" style:left={rem(place.x - halo - 6)} style:top={rem(place.y - halo - 6)} style:width={rem(2 * halo + 12)} style:height={rem(2 * halo + 12)} viewBox="{-halo - 6} {-halo - 6} {2 * halo + 12} {2 * halo + 12}" aria-hidden="true">
      {#if left}
        <circle class="track" r={halo} />
        <circle class="left" style:color="var(--{left.share < 0.35 ? 'amber' : 'violet'})" r={halo} transform="rotate(-90)" stroke-dasharray="{around * left.share} {around}" data-testid="timer-{raft.member}" data-share={left.share.toFixed(3)} />
      {/if}
    </svg>
    <p class="below nowrap absolute no-pointer" hidden={large} style:left={rem(place.x)} style:top={rem(place.y + halo + 8)}>
      {#if cast}
        <span class={[`cast inline-aligned weight-650 gap-4 on-ground rounded-small pad-0-8 text-${cast.granted ? 'ok' : 'red'}`, { pre: cast.pre }]} data-testid="cast-{raft.member}"><Icon name={cast.granted ? 'tick' : 'cross'} size={0.9} />{memberHost(cast.candidate)}</span>
      {:else if left && timer?.beat_ns === null}
        <span class="mono weight-600 on-ground rounded-small" style:color="var(--{left.share < 0.35 ? 'amber' : 'violet'})">{durationText(left.ns)}</span>
      {/if}
    </p>
  {/each}
  <!-- svelte-ignore a11y_click_events_have_key_events -->
  <svg class={['flights overlay', { still }]} viewBox="0 0 {w} {h}" role="presentation" onclick={choose} data-testid="raft-flights">
    <g bind:this={moving}></g>
  </svg>
</div>

<style>
  line {
    stroke: color-mix(in srgb, var(--violet) 40%, var(--wire));
    stroke-width: 1.5;
  }

  .dead {
    stroke: var(--line);
    stroke-dasharray: 2 7;
  }

  .cut {
    stroke: var(--red);
    stroke-width: 2;
    stroke-dasharray: 4 8;
  }

  .large .cut {
    stroke-width: 4;
    stroke-dasharray: 8 10;
  }

  .border-line {
    fill: color-mix(in srgb, var(--red) 9%, var(--ground));
    stroke: var(--red);
    stroke-width: 4;
    stroke-dasharray: 14 9;
  }

  .still {
    visibility: hidden;
  }

  .name {
    font-size: 1.25em;
  }

  .outside {
    background: none;
    color: var(--muted);
  }

  .member {
    justify-items: center;
    align-content: center;
    transition: border-color 200ms, background 200ms;
  }

  .winning {
    box-shadow: var(--shadow-halo) color-mix(in srgb, var(--brass) calc(32% * var(--glow)), transparent);
  }

  .large .winning {
    background: color-mix(in srgb, var(--brass) 20%, var(--card));
  }

  .candidate {
    --hue: var(--violet);
    border: var(--stroke-strong) dashed var(--violet);
  }

  /* Members without a vote have a dashed outline. */
  .voteless:not(.broken) {
    border: var(--stroke-strong) dashed var(--line-strong);
  }

  .large .member.learner {
    --hue: var(--teal);
    border-color: var(--teal);
    background: color-mix(in srgb, var(--teal) 22%, var(--card));
  }

  .chosen {
    outline: var(--stroke-strong) solid var(--brass);
    outline-offset: 1.1rem;
  }

  .timer {
    overflow: visible;
    fill: none;
    stroke-width: 6;
  }

  .track {
    stroke: color-mix(in srgb, var(--line) 70%, transparent);
  }

  .left {
    stroke: currentcolor;
  }

  .below {
    translate: -50% 0;
    line-height: 1.4rem;
  }

  .cast {
    border: var(--stroke) solid currentcolor;
  }

  .cast.pre {
    border-style: dashed;
  }

  .flights :global(.flight) {
    color: var(--violet);
    fill: none;
    stroke: currentcolor;
    stroke-width: 2.4;
    stroke-linecap: round;
    stroke-linejoin: round;
    pointer-events: all;
    cursor: pointer;
  }

  .flights :global(.granted) {
    color: var(--ok);
  }

  .flights :global(:is(.refused, .nack)) {
    color: var(--red);
  }

  .flights :global(.paper) {
    fill: var(--card-high);
  }

  .flights :global(.pre .paper) {
    stroke-dasharray: 4 3;
  }

  .flights :global(.box) {
    fill: color-mix(in srgb, var(--violet) 26%, var(--card-high));
  }

  .flights :global(.word) {
    fill: var(--ink);
    stroke: none;
    font: 600 16px var(--mono);
    text-anchor: middle;
  }

  .flights :global(:is(.arrow, .dot)) {
    fill: currentcolor;
    stroke: none;
  }

  .flights :global(.beat) {
    opacity: 0.55;
    pointer-events: none;
  }

  .flights :global(.cross) {
    stroke: var(--red);
    stroke-width: 4;
  }
</style>
