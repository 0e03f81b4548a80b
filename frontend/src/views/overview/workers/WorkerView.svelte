<!-- A worker. Its notes have lines of their own, which a scheduling decision and a starting Pod use too. -->
<script lang="ts">
  import Countdown from '../../../parts/Countdown.svelte';
  import type { Rect } from '../../../pictures/figure/geometry';
  import Opener from '../../../pictures/figure/Opener.svelte';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { hueOf } from '../../../pictures/figure/tones';
  import { shownWait } from '../../../player/shownWait';
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { traceOf } from '../animation/drawn';
  import Starting from '../animation/Starting.svelte';
  import VerdictView from '../animation/VerdictView.svelte';
  import { SCHEDULER } from '../layout/plane';
  import { firstFitting, scaled, styleOf, textWidth } from '../layout/rects';
  import { steady, useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import type { Machine } from '../troubles';
  import { joined, onLines, statesOf, taintsOf } from './notes';
  import Parts from './Parts.svelte';
  import Pods from './Pods.svelte';
  import PowerButton from './PowerButton.svelte';
  import Requests from './Requests.svelte';

  const { machine, rect }: { machine: Machine; rect: Rect } = $props();
  const [BUTTON, SIGN, COUNTDOWN] = [2.1, 1.3, 10];
  const map = useMap();
  const { played } = map;
  const { inside } = $derived(map.plan);
  const { name } = $derived(machine.host);
  const room = $derived(inside.notes.w - 0.4);
  const isTile = $derived(inside.level === 'tile');
  const node = $derived(store.table('node').get(`node/${name}`));
  const states = steady(() => statesOf(machine, node, !!map.task));
  const isLost = $derived(!machine.host.up || machine.wire === 'bad' || (!!node && node.ready !== 'True'));
  const tone = $derived(isLost ? 'bad' : states().length > 0 ? 'wait' : 'plain');
  const isFaint = $derived(
    tone === 'plain' &&
      !played.isUndecided &&
      !played.isDeciding &&
      !map.subjects.hasRole(`${name}/kubelet`) &&
      !machine.components.some(({ id }) => map.subjects.hasRole(id)) &&
      !map.seatsOf(name).pods.some(({ uid }) => map.subjects.has(`pod:${uid}`)),
  );
  /** The next of its timers: NotReady, then the eviction of its Pods. */
  const wait = $derived(
    [`host:${name}`, ...map.seatsOf(name).pods.map(({ uid }) => `pod:${uid}`)]
      .flatMap((address) => shownWait(address) ?? [])
      .filter(({ kind }) => kind !== 'restart')
      .sort((a, b) => a.due_ns - b.due_ns)[0],
  );
  /** In a lesson, equal scores explain nothing once the lot is drawn. */
  const keepsScores = $derived(
    !map.isLesson || (map.subjects.hasRole(SCHEDULER) && !played.decision.some(({ kind }) => kind === 'lot')),
  );
  /** Each Pod of a DaemonSet is refused by all nodes but its own. Beside its siblings, that would read as a failure. */
  const isDaemon = $derived(store.table('pod').get(`pod/${played.decision[0]?.pod}`)?.owner?.startsWith('DaemonSet/'));
  const verdict = $derived(played.isDeciding || (keepsScores && !isDaemon) ? played.verdicts.get(name) : undefined);
  const trace = $derived(verdict && traceOf(verdict));
  const ring = $derived(!played.isDeciding ? undefined : played.drawn === name ? 'ok' : trace?.tone);

  const hasButton = $derived(!map.isLesson && inside.title.w >= 7.6 && !isTile);
  const titleRoom = $derived(inside.title.w - (hasButton ? BUTTON : 0) - (isTile ? 0 : 0.3));
  /** Beside a state, a bare number would read as a count. */
  const shortName = $derived(map.titleOf(name, titleRoom / 0.6).replace(/^\d+$/, isTile ? '$&' : '…-$&'));
  const title = $derived((map.task && firstFitting([`${t('apps.node')} ${name}`], titleRoom)) || shortName);
  /** As many states as fit stand beside the name. */
  const beside = $derived.by(() => {
    const room = titleRoom - textWidth(title) - SIGN - 0.5;
    return states().filter((_, at) => textWidth(joined(states().slice(0, at + 1))!.text) <= room);
  });
  /** A beginner sees only the taints that people have set. */
  const taints = $derived(
    taintsOf(node).filter(({ whole }) => !map.isLesson || (map.task && !whole?.includes('.kubernetes.io/'))),
  );
  const lines = steady(() => {
    const isUnexplained = wait?.address === `host:${name}` && states().length === 0 && inside.lines > 1;
    const left = isUnexplained
      ? [{ text: t('overview.silent'), tone: 'wait' as const }]
      : states().slice(beside.length);
    const own = map.parts?.workerNotes(name, map.focus, store) ?? [];
    const counts = !!wait && inside.lines > Math.min(1, left.length);
    const first = onLines([...left, ...own], inside.lines - Number(counts));
    let free = inside.lines - first.length - Number(counts);
    const take = (isWanted: boolean) => isWanted && (free -= 1) >= 0;
    const [hasTrace, hasSetting] = [
      take(!!trace && (map.isLesson || !node?.unschedulable) && (inside.lines > 2 || !played.card)),
      take(counts && !map.isLesson && textWidth(localize(wait!.setting)) * 0.9 < inside.notes.w),
    ];
    return { first, counts, hasTrace, hasSetting, taints: onLines(taints, free) };
  });
  const said = $derived([name, ...[...states(), ...taintsOf(node)].map(({ text, whole }) => whole ?? text)].join(', '));
</script>

<div
  class={['worker absolute', tone, { tile: isTile, faint: isFaint, ringed: ring && ring !== 'plain' }]}
  style={styleOf(scaled(rect, 1 / inside.scale))}
  style:font-size="{inside.scale}em"
  style:--hue={hueOf(ring && ring !== 'plain' ? ring : tone)}
  title={said}
  data-thing="host:{name}"
  data-host={name}
  data-tone={tone}
>
  <i class="edge cover no-pointer"></i>
  <Opener address="host:{name}" name={said} />
  <Parts {machine} />
  <Pods worker={name} area={inside.pods} />
  {#if map.task && map.seatsOf(name).pods.length === 0}<span
      class="absolute centered muted no-pointer"
      style={styleOf(inside.pods)}
    >
      {t('overview.noPods')}
    </span>{/if}
  {#if inside.lines > 0}
    <div class="notes absolute column no-pointer" style={styleOf(inside.notes)} data-testid="notes-{name}">
      {#if played.isDeciding && verdict}<VerdictView {verdict} worker={name} />
      {:else if played.card?.node === name && played.card.place === 'node' && !played.travelling}{#if trace && inside.lines > 2}<NoteView
            note={trace}
            {room}
          />{/if}<Starting card={played.card} />
      {:else}
        {#if lines().hasTrace && trace}<NoteView note={trace} {room} />{/if}
        {#each [...lines().first, ...lines().taints] as note, at (at)}<NoteView {note} {room} />{/each}
        {#if lines().counts && wait}
          <div class="column" data-testid="worker-wait">
            <Countdown address={wait.address} brief={inside.notes.w < COUNTDOWN} />
            {#if lines().hasSetting}<NoteView note={{ text: localize(wait.setting), tone: 'plain' }} />{/if}
          </div>
        {/if}
      {/if}
    </div>
  {/if}
  {#if node && inside.bars.h > 0}
    <div class="absolute column" style={styleOf(inside.bars)}>
      {#each map.details().bars as resource (resource)}<Requests {node} {resource} />{/each}
    </div>
  {/if}
  <div class="name absolute aligned no-pointer" style={styleOf(inside.title)}>
    {#if !isTile}
      <b class="clip">{title}</b>
      {#if beside.length > 0}<NoteView note={joined(beside)!} />
      {:else if !isLost && node && (!map.isLesson || map.task) && textWidth(`${title}  Ready`) < titleRoom}<span
          class="minor muted"
        >
          {t('mark.node-ready')}
        </span>{/if}
      {#if hasButton}<PowerButton host={machine.host} />{/if}
    {:else if played.isDeciding && trace}
      {#if verdict?.refusal}<Sign name={trace.icon} />{:else}<b class="minor hue">
          {firstFitting([trace.brief ?? ''], titleRoom)}
        </b>{/if}
    {:else}
      {const words = $derived(firstFitting([title, map.titleOf(name, 0)], titleRoom * 1.05) ?? '')}
      <span class={['flex', { above: textWidth(words) + 0.9 >= titleRoom }]}>
        <Sign name={states()[0]?.icon} />
      </span><span class="minor nowrap tight">
        {words}
      </span>
    {/if}
  </div>
</div>

<style>
  .worker {
    border-radius: 0.7em;
    background: var(--card);
  }

  .tile {
    border-radius: 0.3em;
  }

  .edge {
    border: max(1px, 0.08em) solid var(--line);
    border-radius: inherit;
  }

  .faint {
    background: none;
    color: var(--muted);
  }

  .bad {
    background: color-mix(in srgb, var(--red) 7%, var(--card));
  }

  :is(.bad, .wait) > .edge {
    border: 0.15em dashed var(--hue);
  }

  .ringed > .edge {
    border: 0.18em solid var(--hue);
  }

  .worker:has(> :global([aria-current])) {
    outline: 0.16em solid var(--ink);
  }

  .notes {
    padding-inline: 0.2em;
  }

  .name {
    gap: 0.4em;
    padding-left: 0.2em;
  }

  .above {
    position: absolute;
    inset: auto 0 100% auto;
  }

  .tile .name {
    justify-content: center;
    gap: 0;
    padding: 0;
  }
</style>
