<script lang="ts">
  import type { Band } from '../../model/bands';
  import { placeMarks, shareOf, type Window } from '../../model/timebar';
  import { termInk, termShade } from '../../pictures/stage/strip';
  import { t } from '../../text/index.svelte';
  import type { Mark } from '../../wire';

  interface Props {
    label: string;
    bands: readonly Band[];
    marks: readonly Mark[];
    window: Window;
    forkNs: number | null;
    nowNs: number;
    say: (mark: Mark) => string;
  }
  const { label, bands, marks, window, forkNs, nowNs, say }: Props = $props();
  const placed = $derived(placeMarks(marks, window, 0.22));
  const clamp = (share: number) => Math.min(1, Math.max(0, share));
  const percent = (share: number) => `${(clamp(share) * 100).toFixed(2)}%`;
</script>

<div class="line" role="img" aria-label={label}>
  <div class="track relative rounded on-card">
    {#each bands as band (band.fromNs)}
      {const from = $derived(clamp(shareOf(window, band.fromNs)))}
      {const to = $derived(clamp(shareOf(window, band.toNs)))}
      {#if to > from}
        <span class={['band clip text-center weight-600 absolute rounded-small', { none: band.term === null }]} style:left={percent(from)} style:width={percent(to - from)} style:--shade={termShade(band.term ?? 0)} style:--ink-on={termInk(band.term ?? 0)}>
          {band.term === null ? '' : t('time.term', { term: band.term })}
        </span>
      {/if}
    {/each}
    {#if forkNs !== null}<i class="fork absolute" style:left={percent(shareOf(window, forkNs))}></i>{/if}
    <i class="head absolute" style:left={percent(shareOf(window, nowNs))}></i>
  </div>
  <div class="marks relative muted">
    {#each placed as { mark, share, worded, late } (mark.id)}
      {#if worded}<span class={['clip absolute', { late }]} style:left={percent(share)}>{say(mark)}</span>{/if}
    {/each}
  </div>
</div>

<style>
  .line {
    margin-bottom: var(--space-12);
  }

  .track {
    height: 1.75rem;
  }

  .band {
    inset: 0 auto 0 0;
    padding: var(--space-2) var(--space-6);
    background: var(--shade);
    color: var(--ink-on);
  }

  .none {
    background: var(--red);
  }

  .fork,
  .head {
    top: -0.25rem;
    bottom: -0.25rem;
    width: 0;
    border-left: var(--stroke-strong) solid var(--brass);
  }

  .fork {
    border-left-style: dashed;
  }

  .marks {
    height: 1.6rem;
  }

  .marks span {
    max-width: 10rem;
    translate: -50% 0;
  }

  .marks .late {
    translate: -100% 0;
  }
</style>
