<script lang="ts">
  import { faultPeriodsOf } from '../model/faultPeriods';
  import Icon from '../parts/Icon.svelte';
  import { subjectName } from '../parts/names';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { route } from '../state/route.svelte';
  import { hasLanes } from './availability/shown.svelte';
  import { settings } from '../settings/settings.svelte';
  import { store } from '../state/store.svelte';
  import { clockText } from '../text/format';
  import { termInk, termShade } from '../pictures/stage/strip';
  import { holding } from '../actions/holding.svelte';
  import { localize, t } from '../text/index.svelte';
  import type { Mark } from '../wire';
  import { branchName } from '../actions/branches';
  import { markSentence } from '../pictures/narration/sentences';
  import { instantAt, longestFree, placeMarks, shareOf } from '../model/timebar';
  import { timeZoom } from './timezoom.svelte';

  let width = $state(1000);
  let bar = $state<HTMLElement>();
  let dragging = false;
  let resting: ReturnType<typeof setTimeout> | undefined;
  const REST_MS = 60;
  const FORK_REM = 1.4;

  const end = $derived(Math.max(store.endNs, store.ns));
  const span = $derived(timeZoom.window);
  const told = $derived(new Set(store.stories.flatMap(({ flows }) => flows)));
  /** What belongs to a story is marked by its steps. */
  const marks = $derived(placeMarks(store.marks.filter(({ flow }) => !told.has(flow)), span, 0));
  const steps = $derived(
    store.stories
      .flatMap((story) => story.steps.map((step, index) => ({ story, step, index, share: shareOf(span, step.from_ns) })))
      .filter(({ story, index, share }) => share >= 0 && share <= 1 && !(story.id === store.stories.at(-1)?.id && story.id === store.story?.whole.id && store.isBehind && index > store.story.index)),
  );
  const STEP_TONES = { plain: 'plain', wait: 'plain', ok: 'good', bad: 'bad' };
  const hasTerms = $derived(route.view === 'raft');
  const head = $derived(Math.min(1, Math.max(0, shareOf(span, store.ns))));
  /** In whole pixels: what moves by less is not drawn again. */
  const percent = (share: number) => `${((100 * Math.round(Math.min(1, Math.max(0, share)) * width)) / Math.max(1, width)).toFixed(3)}%`;
  const periods = $derived(faultPeriodsOf(store.marks, Infinity));
  const forks = $derived(store.branches.filter((branch) => branch.forked_ns !== null && (branch.parent === currentBranch.id || branch.id === currentBranch.id)));
  const forkShares = $derived(forks.map((fork) => shareOf(span, fork.forked_ns ?? 0)));

  const TONE: Partial<Record<Mark['kind'], string>> = {
    fault: 'bad', 'no-leader': 'bad', 'node-not-ready': 'bad', unschedulable: 'bad', 'component-crash': 'bad', budget: 'bad', eviction: 'bad',
    leader: 'violet', election: 'violet', heal: 'good', 'node-ready': 'good', 'pod-running': 'good',
  };

  function at(event: PointerEvent): number {
    const box = bar!.getBoundingClientRect();
    return instantAt(span, (event.clientX - box.x) / box.width);
  }

  function look(ns: number): void {
    if (ns >= end && !store.live) store.backToLive();
    else if (ns < end) store.scrubTo(ns);
  }

  /** A click may follow where the pointer rests, so that instant is fetched early. */
  function point(event: PointerEvent): void {
    clearTimeout(resting);
    if (dragging) look(at(event));
    else resting = setTimeout(() => store.preload(at(event)), REST_MS);
  }

  function zoom(event: WheelEvent): void {
    event.preventDefault();
    timeZoom.by(Math.sign(event.deltaY));
  }

  function keys(event: KeyboardEvent): void {
    const step = (span.toNs - span.fromNs) / (event.shiftKey ? 20 : 200);
    if (event.key === 'ArrowLeft') look(store.ns - step);
    else if (event.key === 'ArrowRight') look(store.ns + step);
    else if (event.key === 'Home') look(span.fromNs);
    else if (event.key === 'End') store.backToLive();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<div class="timebar min-w-0 relative" bind:clientWidth={width}>
  <div
    class="track touch relative rounded-small on-chip"
    bind:this={bar}
    role="slider"
    tabindex="0"
    aria-label={t('time.bar')}
    aria-busy={store.fetching}
    onwheel={zoom}
    aria-valuemin={span.fromNs / 1e9}
    aria-valuemax={Math.ceil(end / 1e9)}
    aria-valuenow={store.second}
    aria-valuetext={clockText(store.second * 1e9)}
    data-testid="time-bar"
    onkeydown={keys}
    onpointerdown={(event) => {
      dragging = true;
      bar!.setPointerCapture(event.pointerId);
      look(at(event));
    }}
    onpointermove={point}
    onpointerleave={() => clearTimeout(resting)}
    onpointerup={() => (dragging = false)}
  >
    <div class="known absolute" style:width={percent(shareOf(span, end))}></div>
    {#if hasLanes() && !hasTerms}{#await import('./availability/SummaryLane.svelte') then { default: SummaryLane }}<SummaryLane />{/await}{/if}
    {#each hasTerms ? store.bands : [] as band (band.fromNs)}
      {const from = $derived(shareOf(span, band.fromNs))}
      {const to = $derived(shareOf(span, Math.min(end, Math.max(band.toNs, band.fromNs))))}
      {#if to > 0 && from < 1}
        {const [left, right] = $derived(longestFree(Math.max(0, from), to, forkShares, (FORK_REM * settings.rem) / 2 / Math.max(1, width)))}
        <div class={['band centered weight-600 leading-tight overflow-hidden absolute no-pointer rounded', { none: band.term === null }]} style:left={percent(from)} style:width="calc({percent(to - Math.max(0, from))})" style:padding-inline="{percent(left - Math.max(0, from))} {percent(to - right)}" style:--shade={termShade(band.term ?? 0)} style:--ink-on={termInk(band.term ?? 0)} data-testid="band">
          <span class="clip max-w-full">{band.term === null ? t('time.noLeader') : t('time.term', { term: band.term })}</span>
        </div>
      {/if}
    {/each}
    {#each periods as period, i (i)}
      {const from = $derived(shareOf(span, period.fromNs))}
      {const to = $derived(shareOf(span, Math.min(period.toNs, end)))}
      {#if to > 0 && from < 1}
        <div class="period {period.kind} no-phone absolute no-pointer" style:left={percent(from)} style:width="calc({percent(Math.min(1, to) - Math.max(0, from))})" style:--row={period.row} title={subjectName(period.subject)} data-testid="period"></div>
      {/if}
    {/each}
    {#each forks as fork, i (fork.id)}
      {const share = $derived(forkShares[i]!)}
      {#if share >= 0 && share <= 1}
        <div class="fork centered text-brass on-bar absolute no-pointer circle" style:left={percent(share)} style:width="{FORK_REM}rem" title={t('time.fork', { name: branchName(fork) })} data-testid="fork-mark"><Icon name="branch" size={1} /></div>
      {/if}
    {/each}
    <div class={['head absolute no-pointer', { past: !store.live }]} style:left={percent(head)}></div>
  </div>
  {#if timeZoom.long}
    <button class="whole no-phone muted absolute rounded-small" aria-label={t(timeZoom.whole ? 'time.recent' : 'time.all')} title={t(timeZoom.whole ? 'time.recent' : 'time.all')} onclick={() => timeZoom.toggle()} data-testid="time-window">
      <Icon name={timeZoom.whole ? 'eye' : 'fit'} size={1.1} />
    </button>
  {/if}
  <div class="marks no-phone relative overflow-hidden">
    {#each steps as { story, step, index, share } (`${story.id} ${index}`)}
      <button class="mark {STEP_TONES[step.tone]} grid leading-tight absolute justify-center" style:left={percent(share)} title="{clockText(step.time_ns)}  {localize(step.sentence)}" tabindex="-1" data-testid="timeline-step" onclick={() => holding.show(story, index)}>
        <i></i>
        <span class="sr">{localize(step.sentence)}</span>
      </button>
    {/each}
    {#each marks as { mark, share } (mark.id)}
      <button
        class="mark {TONE[mark.kind] ?? 'plain'} grid gap-2 leading-tight absolute justify-center"
        style:left={percent(share)}
        title="{clockText(mark.t_ns)}  {markSentence(mark)}"
        tabindex="-1"
        data-testid="mark-{mark.kind}"
        onclick={() => store.scrubTo(mark.t_ns)}
      >
        <i></i>
        <span class="sr">{markSentence(mark)}</span>
      </button>
    {/each}
  </div>
</div>

<style>
  .timebar {
    padding-top: 0.35rem;
  }

  .track {
    height: max(24px, 1.6rem);
    cursor: ew-resize;
    touch-action: none;
  }

  .known {
    inset: 0 auto 0 0;
    border-radius: inherit;
    background: color-mix(in srgb, var(--line) 45%, transparent);
  }

  /* How long a fault lasted: red lines below the bar; dashed for a node that is not ready. */
  .period {
    z-index: 1;
    top: calc(100% + 0.06rem + var(--row) * 0.19rem);
    height: 0.15rem;
    min-width: 0.2rem;
    border-radius: var(--radius-small);
    background: var(--red);
  }

  .not-ready {
    background: repeating-linear-gradient(90deg, var(--red) 0 0.4rem, var(--amber) 0.4rem 0.7rem);
  }

  .fork {
    z-index: 2;
    top: 50%;
    aspect-ratio: 1;
    translate: -50% -50%;
  }

  .band {
    top: 0;
    bottom: 0;
    container-type: inline-size;
    background: var(--shade);
    color: var(--ink-on);
    min-width: 0.2rem;
  }

  .band span {
    padding: 0 0.35rem;
  }

  @container (max-width: 3.4rem) {
    .band span {
      display: none;
    }
  }

  .none {
    background: var(--red);
    color: var(--on-red);
  }

  .head {
    z-index: 3;
    top: -0.3rem;
    bottom: -0.45rem;
    width: 0.15rem;
    margin-left: -0.075rem;
    background: var(--brass);
  }

  .head::before {
    content: '';
    position: absolute;
    left: 50%;
    top: -0.2rem;
    width: 0.8rem;
    height: 0.8rem;
    border-radius: 50%;
    background: var(--brass);
    translate: -50% 0;
  }

  .head.past::before {
    border-radius: var(--radius-small);
    rotate: 45deg;
  }

  .marks {
    height: 1.25rem;
  }

  .mark {
    z-index: 2;
    top: 0.25rem;
    padding: 0.15rem;
    translate: -50% 0;
  }

  i {
    width: 0.65rem;
    height: 0.65rem;
    background: var(--blue);
    rotate: 45deg;
  }

  .violet i {
    border-radius: 50%;
    background: var(--violet);
  }

  .good i {
    border-radius: 50%;
    background: var(--ok);
  }

  .bad i {
    width: 0;
    height: 0;
    background: none;
    rotate: 0deg;
    border: 0.4rem solid transparent;
    border-top: 0;
    border-bottom: 0.68rem solid var(--red);
  }

  .whole {
    z-index: 4;
    right: 0;
    top: 0.35rem;
    padding: 0.38rem;
  }

  .whole:hover {
    color: var(--ink);
  }

  :global([data-phone]) .timebar {
    padding: 0;
  }

  :global([data-phone]) .head {
    inset-block: 0;
  }
</style>
