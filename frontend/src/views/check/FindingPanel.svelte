<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { CheckReportView } from '../../wire';
  import { checking } from './checking.svelte';
  import { findingHue, hueOf, nameAmong, rowName, type Shown } from './report';
  import TriedFix from './TriedFix.svelte';

  const LOSSES = 2; // the first columns
  const { report, shown }: { report: CheckReportView; shown: Shown } = $props();
  const { finding, place } = $derived(shown);
  const watch = $derived(place ? place.cell.watch : finding?.watch);
  const isTold = $derived(!place || localize(watch?.title ?? '') === localize(finding?.watch?.title ?? ''));
  let panel = $state<HTMLElement>();

  const withoutFinding = $derived.by(() => {
    if (!place && !report.is_final) return 'check.unfinished';
    if (!place) return report.unchecked.length > 0 ? 'check.clearInPart' : 'check.allClear';
    const { state } = place.cell.effect;
    if (state === 'ok' || state === 'not-tried' || state === 'stand-in' || state === 'unknown')
      return `check.cell.${state}` as const;
    return state === 'partly' && place.column < LOSSES ? 'check.cell.unavoidable' : 'check.cell.other';
  });
  const minutes = (ns: number) => `${Math.floor(ns / 60e9)}:${String(Math.floor(ns / 1e9) % 60).padStart(2, '0')}`;

  $effect(() => {
    if (checking.chosen && panel && getComputedStyle(panel).position !== 'sticky')
      panel.scrollIntoView({ block: 'start' });
  });
</script>

<aside class="card column gap-12" bind:this={panel} aria-label={t('check.details')} data-testid="check-panel">
  {#key `${finding?.cause} ${finding?.subject} ${finding?.aspect} ${place?.service}`}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <div class="column gap-12 min-h-0 scroll break-anywhere" tabindex="0">
      {#if place}
        <p>
          <b>{rowName(place.service, [])}</b> · {localize(place.cell.watch?.title ?? report.kinds[place.column]!)} ·
          <b class="hue" style:--hue={hueOf(place.cell.effect)}>
            {localize(place.cell.effect.label)}
            {localize(place.cell.effect.length)}
          </b>
        </p>
      {/if}
      {#if finding}
        {#if !isTold}<p class="muted">{t('check.atItsWorst')}</p>{/if}
        <div>
          <h3 class="text-20">{nameAmong(finding.subject, [])}: {localize(finding.title)}</h3>
          <p>
            <b class="hue" style:--hue={findingHue(finding)}>
              {t(`check.${finding.accepted ? 'accepted' : finding.severity}`)}
            </b> <span class="mono muted">{finding.place}</span>
          </p>
        </div>
        <p>{localize(finding.sentence)}</p>
        {#if finding.accepted}<p class="notice">{finding.accepted}</p>
        {:else if finding.fix}<TriedFix fix={finding.fix} />
        {:else if finding.no_fix}<p class="notice">{localize(finding.no_fix)}</p>
        {:else if checking.progress !== null}<p class="muted">{t('check.fixLater')}</p>{/if}
        {#if finding.story.length > 0 && finding.watch && isTold}
          <h4>{t('check.story', { failure: localize(finding.watch.title) })}</h4>
          <dl class="grid gap-4-8">
            {#each finding.story as { at_ns, text }, at (at)}<dt class="mono muted text-end nowrap">
                {at_ns === null ? '…' : minutes(at_ns)}
              </dt>
              <dd>{localize(text)}</dd>{/each}
          </dl>
        {/if}
      {:else}
        <p>{t(withoutFinding)}</p>
      {/if}
    </div>
  {/key}
  {#if watch || finding?.fix}
    <div class="toolbar rigid on-card">
      {#if watch}<button
          class="button grow"
          disabled={checking.isOpening || checking.lacksFiles}
          onclick={() => checking.watch(watch)}
          data-testid="check-watch"
        >
          <Icon name="play" size={0.9} fill />{t(checking.isOpening ? 'check.opening' : 'check.watch')}
        </button>{/if}
      {#if finding?.fix}
        {const fixable = $derived({ ...finding, fix: finding.fix })}
        <button
          class="button primary grow"
          disabled={checking.isOpening || checking.lacksFiles}
          onclick={() => checking.check([...checking.applied, fixable])}
          data-testid="check-apply"
        >
          {t('check.apply')}
        </button>
      {/if}
    </div>
  {/if}
</aside>

<style>
  dl {
    grid-template-columns: auto minmax(0, 1fr);
  }

  .toolbar {
    position: sticky;
    bottom: calc(-1 * var(--space-8));
    padding-block: var(--space-4);
  }

  @container (min-width: 56.01rem) {
    aside {
      position: sticky;
      top: 0;
      grid-area: 1 / 2 / 3;
      max-height: calc(100cqh - 4.5rem);
    }
  }
</style>
