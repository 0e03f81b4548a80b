<script lang="ts">
  import { untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import { fullName, shortHost } from '../../parts/names';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import type { DecisionRecord } from '../../wire';
  import CycleRail from '../../parts/decision/CycleRail.svelte';
  import DecisionMatrix from '../../parts/decision/DecisionMatrix.svelte';
  import LegacyDialog from './LegacyDialog.svelte';
  import Outcome from './Outcome.svelte';
  import { playerKeys } from '../../parts/decision/keys';
  import { Player } from '../../parts/decision/player.svelte';
  import CurrentPod from './CurrentPod.svelte';
  import QueueStacks from './QueueStacks.svelte';
  import type { StepName } from '../../parts/decision/replay';
  import { stepText } from '../../parts/decision/stepText';
  import { queuesAtWork, listedPod } from '../../parts/decision/why';

  const decisions = $derived([...store.table('decision').values()].sort((a, b) => b.time_ns - a.time_ns || b.event - a.event));
  const queues = $derived(queuesAtWork());
  let wanted = $state('');
  const queue = $derived(queues.find((each) => each.component === wanted) ?? queues[0]);
  const chosen = $derived.by<DecisionRecord | undefined>(() => {
    const { choice } = route;
    if (choice?.kind === 'decision') return store.table('decision').get(choice.id);
    const ofPod = choice?.kind === 'pod' ? store.table('pod').get(`pod/${choice.id}`)?.decision : null;
    return ofPod ? store.table('decision').get(ofPod) : undefined;
  });

  let legacy = $state(false);
  const player = new Player();
  $effect(() => player.start());

  // Without a selection the view follows the newest decision, but finishes playing the current one first.
  let held = $state('');
  const latest = $derived(decisions[0]);
  $effect(() => {
    if (latest && latest.id !== held && !(player.playing && store.live && store.table('decision').has(untrack(() => held)))) held = latest.id;
  });
  const shown = $derived(chosen ?? store.table('decision').get(held) ?? latest);
  const shownId = $derived(shown?.id);
  /** The step up to which a decision is played, by the last part of the view's URL. */
  const UNTIL: Record<string, StepName> = { filter: 'Filter', score: 'Sum', select: 'Select' };
  let opened = '';
  $effect(() => {
    if (!shownId) return;
    const until = UNTIL[route.part];
    untrack(() => {
      // Opened and live decisions are played; while scrubbing, only their results are shown.
      if (opened !== shownId) player.open(shown!, store.live || chosen !== undefined);
      opened = shownId;
      if (until) player.playTo(until);
    });
  });
  const binding = $derived(shown ? store.table('binding').get(shown.id.replace('decision/', 'binding/')) : undefined);
  const placement = $derived(shown ? store.table('placement').get(shown.id.replace('decision/', 'placement/')) : undefined);
  const room = $derived(shown ? store.table('preemption').get(shown.id.replace('decision/', 'preemption/')) : undefined);
  const profile = $derived.by(() => {
    const record = shown && store.table('scheduler').get(`scheduler/${shown.scheduler}`);
    return record?.profiles.find((each) => each.name === shown?.profile) ?? record;
  });
  const ended = $derived(player.steps.findIndex((step) => ['Select', 'PostFilter', 'Refused', 'Failed'].includes(step.name)));
  const decided = $derived(player.seen !== null && player.index >= ended);

  /** The plugins that run at a step; null if the step is not an extension point. */
  function pluginsAt(step: string): string[] | null {
    const point = step === 'Normalize' ? 'NormalizeScore' : step;
    return profile?.points.find((each) => each.point === point)?.plugins ?? null;
  }
</script>

{#snippet outcome(decision: DecisionRecord, step: string)}
  <Outcome {decision} {binding} {placement} {room} bound={['Reserve', 'Permit', 'PreBind', 'Bind'].includes(step)} />
{/snippet}

<svelte:window onkeydowncapture={(event) => shown && playerKeys(player, event)} />

<section class="view h-full" aria-label={t('sched.title')} data-testid="scheduling-view">
  <div class="parts grid h-full keep-words phone-stack">
    <div class="side scroll column gap-12 line-right pad-16">
      {#if queues.length > 1}
        <select class="button" aria-label={t('sched.scheduler')} value={queue?.component} onchange={(event) => (wanted = event.currentTarget.value)} data-testid="which-scheduler">
          {#each queues as each (each.component)}<option value={each.component}>{fullName(each.component)}</option>{/each}
        </select>
      {/if}
      {#if queue}<QueueStacks {queue} />{/if}
      <h3>{t('sched.decisions')}</h3>
      <ol class="grid gap-2">
        {#each decisions.slice(0, 60) as decision (decision.id)}
          <li>
            <button
              class="list-row decision grid items-center gap-0-8"
              aria-current={decision.id === shown?.id}
              data-testid="decision"
              onclick={() => (decision.id === chosen?.id ? player.replay() : route.set({ view: 'scheduling', choice: { kind: 'decision', id: decision.id } }))}
            >
              <Icon name={decision.selected ? 'tick' : decision.preemption ? 'hang' : 'cross'} size={1} tone={decision.selected ? 'ok' : 'red-ink'} />
              <span class="mono clip" title={decision.pod}><Name text={listedPod(decision.pod)} /></span>
              <span class="muted clip">{decision.selected ? shortHost(decision.selected) : (decision.preemption ? t('explain.nominated', { node: decision.preemption.node }) : t(decision.failed ? 'sched.broken' : 'mark.unschedulable'))}</span>
              <span class="mono muted time">{clockText(decision.time_ns).slice(3)}</span>
            </button>
          </li>
        {:else}
          <li class="muted">{t('sched.none')}</li>
        {/each}
      </ol>
      <button class="button old rigid" onclick={() => (legacy = true)} data-testid="legacy-open"><Icon name="clock" size={1} />{t('legacy.open')}</button>
    </div>
    <div class="main scroll column min-w-0 min-h-0 gap-12">
      {#if shown && player.seen}
        <CurrentPod decision={shown} outcome={decided} />
        <CycleRail {player} {pluginsAt} />
        <!-- First why the Pod waits and what would help, then the reasons for each node. -->
        {#if decided && !shown.selected}{@render outcome(shown, player.seen.step)}
        {:else}<p class={['notice brass', { red: player.seen.step === 'PostFilter' }]} aria-live="polite">{stepText(shown, player.seen.step, pluginsAt(player.seen.step))}</p>{/if}
        {#if shown.nodes.length > 0}<DecisionMatrix decision={shown} seen={player.seen} />{/if}
        {#if shown.all_nodes > shown.nodes.length && shown.nodes.length > 0}<p class="muted">{t('sched.listed', { all: shown.all_nodes, listed: shown.nodes.length })}</p>{/if}
        {#if decided && shown.selected}{@render outcome(shown, player.seen.step)}{/if}
      {:else}<p class="muted empty">{t('sched.none')}</p>{/if}
    </div>
  </div>
</section>
<LegacyDialog bind:open={legacy} />

<style>
  .view {
    container-type: inline-size;
  }

  .parts {
    grid-template-columns: minmax(15rem, 20rem) minmax(0, 1fr);
  }

  @container (max-width: 52rem) {
    .parts {
      grid-template: minmax(0, auto) minmax(0, 1fr) / minmax(0, 1fr);
    }

    .side {
      max-height: 14rem;
      border-right: 0;
      border-bottom: var(--stroke) solid var(--line);
    }
  }

  .main {
    padding: var(--space-16) var(--space-24);
  }

  /* The table keeps its height and all rows; the parts below it are reached by scrolling. */
  .main > :global(.wrap) {
    flex: none;
  }

  .old {
    min-height: 2.25rem;
    margin-top: auto;
    padding-block: var(--space-4);
    white-space: normal;
  }

  .decision {
    grid-template-columns: auto minmax(45%, 1fr) auto;
  }

  .time {
    grid-column: 2 / 4;
  }

  :global([data-phone]) .main {
    padding-inline: var(--space-12);
  }

  :global([data-phone]) .side {
    max-height: 22rem;
  }
</style>
