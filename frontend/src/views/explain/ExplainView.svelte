<script lang="ts">
  import Tabs from '../../parts/Tabs.svelte';
  import { onMount, untrack } from 'svelte';
  import CycleRail from '../../parts/decision/CycleRail.svelte';
  import DecisionMatrix from '../../parts/decision/DecisionMatrix.svelte';
  import Evictions from '../../parts/decision/Evictions.svelte';
  import { playerKeys } from '../../parts/decision/keys';
  import { Player } from '../../parts/decision/player.svelte';
  import { stepText } from '../../parts/decision/stepText';
  import { shortPod } from '../../parts/decision/why';
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import { differs, pairsOf } from './compare';
  import InputPanel from './InputPanel.svelte';
  import { explaining } from './explaining.svelte';
  import PodQueue from './PodQueue.svelte';
  import Comparison from './Comparison.svelte';
  import TimeBars from './TimeBars.svelte';
  import DecisionResult from './DecisionResult.svelte';

  const TABS = ['play', 'compare', 'time'] as const;
  const PAUSE_MS = 900;
  let tab = $state<(typeof TABS)[number]>('play');
  let showsInput = $state(true);
  let texts = $state<InputPanel>();
  let onward = $state(false);

  onMount(() => explaining.start());
  const player = new Player();
  $effect(() => player.start());

  const answer = $derived(explaining.answer);
  const decided = $derived(answer && { ...answer, asked: true });
  // `all_nodes` is 0 for a Pod that is kept out of the queue, so the largest value is the number of nodes.
  const nodes = $derived(Math.max(0, ...explaining.answers.map((one) => one.all_nodes)));
  $effect(() => {
    const shown = decided;
    // A new answer is played from the start; in a comparison its result is shown at once.
    if (shown) untrack(() => player.open(shown, tab === 'play'));
  });
  $effect(() => {
    if (explaining.begun > 0) tab = 'play';
  });
  const changed = $derived(explaining.changed);
  $effect(() => {
    if (changed) tab = 'compare';
  });
  const ended = $derived(player.steps.findIndex((step) => ['Select', 'PostFilter', 'Refused', 'Failed', 'Gated'].includes(step.name)));
  const over = $derived(player.seen !== null && player.index >= ended);
  const count = $derived(changed ? pairsOf(explaining.was, answer).filter(differs).length : 0);

  // Plays the whole queue, one Pod after the other.
  const done = $derived(player.seen?.over ?? false);
  $effect(() => {
    if (!onward || !done || player.playing) return;
    const next = explaining.answers[explaining.answers.findIndex((one) => one.pod === answer?.pod) + 1];
    const timer = setTimeout(() => {
      if (next) explaining.pod = next.pod;
      else onward = false;
    }, PAUSE_MS);
    return () => clearTimeout(timer);
  });

  function playAll(): void {
    if (onward) {
      onward = false;
      return;
    }
    tab = 'play';
    onward = true;
    const first = explaining.answers[0];
    if (first && first.pod !== answer?.pod) explaining.pod = first.pod;
    else player.replay();
  }

  function choosePod(pod: string): void {
    onward = false;
    if (pod === answer?.pod) player.replay();
    else explaining.pod = pod;
  }

  const pluginsAt = (step: string): string[] | null =>
    step === 'Filter' ? (decided?.filters.map((one) => one.plugin) ?? []) : step === 'Score' ? (decided?.scorers.map((one) => one.plugin) ?? []) : null;
</script>

<svelte:window onkeydowncapture={(event) => decided && tab === 'play' && playerKeys(player, event)} />

<section class="view h-full keep-words" aria-label={t('explain.title')} data-testid="explain-view">
  <div class={['parts grid h-full', { wide: !showsInput }]}>
    {#if showsInput}<InputPanel bind:this={texts} />{/if}
    <div class="main column min-w-0 min-h-0 gap-8 pad-8-16">
      <div class="toolbar">
        <button class="button" aria-pressed={!showsInput} aria-label={t('explain.wide')} title={t('explain.wide')} onclick={() => (showsInput = !showsInput)}><Icon name="panel" size={1.1} /></button>
        <Tabs label={t('explain.title')} tabs={TABS} selected={tab} nameOf={(each) => t(`explain.part.${each}`)} onselect={(each) => (tab = each)} testid="explain-part" controls="explain-part">
          {#snippet more(each)}{#if each === 'compare' && count > 0}<span class="tag brass">{t('explain.count', { count })}</span>{/if}{/snippet}
        </Tabs>
        <span class="busy muted grow text-end" role="status" title={explaining.end && t('explain.end', { end: explaining.end })}>{explaining.busy ? t('explain.busy') : explaining.answers.length > 0 ? t('explain.counts', { pods: explaining.answers.length, nodes }) : ''}</span>
        {#if explaining.answers.length > 1}<button class="button" aria-pressed={onward} onclick={playAll} data-testid="explain-all"><Icon name={onward ? 'pause' : 'play'} size={0.9} fill />{t('explain.playAll')}</button>{/if}
      </div>
      {#if explaining.answers.length > 0}<PodQueue shown={answer?.pod ?? ''} decided={tab !== 'play' || over} onchoose={choosePod} />{/if}
      <div class="part column grow min-h-0 gap-8" id="explain-part" role="tabpanel" aria-labelledby="explain-part-{tab}" data-busy={explaining.busy}>
        {#if !answer || !decided}
          <div class="empty muted"><p>{t(explaining.now ? 'explain.nothing' : explaining.problems.length > 0 ? 'explain.broken' : 'explain.empty')}</p></div>
        {:else if tab === 'compare'}<Comparison />
        {:else if tab === 'time'}<TimeBars {answer} />
        {:else if player.seen}
          <h2 class="aligned wrapping text-20 leading-tight gap-4-8"><span class="mono">{shortPod(answer.pod)}</span>{#if over}<span class="arrow muted" aria-hidden="true">→</span>{#if answer.selected}<span class="winner inline-aligned text-brass gap-6"><Icon name="star" size={1.1} fill />{answer.selected}</span>{:else if answer.preemption}<span class="waits inline-aligned text-brass gap-6"><Icon name="hang" size={1.1} />{t('explain.nominated', { node: answer.preemption.node })}</span>{:else}<span class="lost inline-aligned text-red gap-6"><Icon name="cross" size={1.1} />{t('sched.nowhere')}</span>{/if}{/if}
            {#if answer.priority}<span class="tag">{t('sched.priority', { value: answer.priority })}</span>{/if}
            {#each answer.requests as { resource, amount } (resource)}<span class="tag"><span class="muted">{resource}</span> <span class="mono">{amount}</span></span>{/each}
            {#each answer.constraints as { field, text }, i (i)}<span class="tag wish gap-6 inline-flex"><span class="muted">{t(`sched.${field}`)}</span> <span class="mono clip" title={text}>{text}</span></span>{/each}
            {#each answer.gates as gate (gate)}<span class="tag gate gap-6 inline-flex"><span class="muted">{t('explain.gate')}</span> <span class="mono">{gate}</span></span>{/each}
          </h2>
          <CycleRail {player} {pluginsAt} />
          {#if over}<DecisionResult {answer} />
          {:else}<p class={['notice brass', { red: player.seen.step === 'PostFilter' }]} aria-live="polite">{stepText(decided, player.seen.step, pluginsAt(player.seen.step))}</p>{/if}
          {#if decided.nodes.length > 0}<DecisionMatrix decision={decided} seen={player.seen} onnode={(name) => texts?.show({ kind: 'Node', namespace: '', name: `${name}${explaining.end}` })} />{/if}
          {#if answer.all_nodes > decided.nodes.length && decided.nodes.length > 0}<p class="muted">{t('sched.listed', { all: answer.all_nodes, listed: decided.nodes.length })}</p>{/if}
          {#if over && decided.preemption}<Evictions room={decided.preemption} />{/if}
        {/if}
      </div>
    </div>
  </div>
</section>

<style>
  .view {
    container-type: inline-size;
  }

  .parts {
    grid-template-columns: minmax(22rem, 31%) minmax(0, 1fr);
  }

  .wide {
    grid-template-columns: minmax(0, 1fr);
  }

  @container (max-width: 60rem) {
    .parts {
      grid-template: minmax(14rem, 38%) minmax(0, 1fr) / minmax(0, 1fr);
    }

    .wide {
      grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    }
  }

  .main {
    container-type: inline-size;
  }

  .toolbar .button {
    min-height: 2.1rem;
    padding-inline: var(--space-8);
  }

  .part {
    margin-inline: -0.3rem;
    padding-inline: var(--space-4);
    overflow: hidden auto;
    scrollbar-width: thin;
    scrollbar-color: var(--line-strong) transparent;
  }

  /* The table keeps its height; the parts below it are reached by scrolling. */
  .part > :global(.wrap) {
    flex: none;
    max-height: max(24rem, 56%);
  }

  .waits {
    color: var(--violet);
  }

  .wish,
  .gate {
    max-width: 24rem;
    border-color: color-mix(in srgb, var(--violet) 60%, var(--line));
  }

  .gate {
    border-color: var(--amber);
  }

  :global([data-phone]) .parts {
    grid-template: 28rem auto / minmax(0, 1fr);
    overflow-y: auto;
  }

  :global([data-phone]) .wide {
    grid-template-rows: auto;
  }

  :global([data-phone]) .main {
    min-height: 36rem;
  }
</style>
