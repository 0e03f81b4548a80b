<script lang="ts">
  import { download } from '../../actions/download';
  import Icon from '../../parts/Icon.svelte';
  import { access } from '../../state/access.svelte';
  import { localize, t } from '../../text/index.svelte';
  import '../../text/later';
  import { checking } from './checking.svelte';
  import CoverageNotes from './CoverageNotes.svelte';
  import DropZone from './DropZone.svelte';
  import FailureGrid from './FailureGrid.svelte';
  import FilePickers from './FilePickers.svelte';
  import { droppedIn } from './files';
  import FindingList from './FindingList.svelte';
  import FindingPanel from './FindingPanel.svelte';
  import { nameAmong, shownIn } from './report';

  const { input, report, progress, applied } = $derived(checking);
  const refusal = $derived(access.may('present') ? localize(access.view.check_refusal) : t('check.onlyPresenter'));
  const shown = $derived(report && shownIn(report, checking.chosen));
  const name = $derived(input?.is_example ? t('check.shop') : (input?.name ?? ''));
  const isWhole = $derived(report !== null && report.is_final && !checking.isOutdated);
  const headline = $derived.by(() => {
    if (!report || checking.isOutdated) return name;
    const count = report.findings.filter(({ accepted }) => !accepted).length;
    if (count === 0 && !report.is_final) return name;
    if (report.workloads === 0) return t(count > 0 ? 'check.foundOnly' : 'check.nothing', { name, count });
    const key = count === 0 ? 'check.foundNone' : count === 1 ? 'check.foundOne' : 'check.found';
    return t(key, { name, count, failures: report.failures });
  });
  const patches = $derived(
    applied
      .map(({ fix }) => fix.text)
      .filter(Boolean)
      .join('---\n'),
  );

  let view = $state<HTMLElement>();

  // The notice about an applied fix is at the top, which on a phone is far from the button.
  $effect(() => {
    if (applied.length > 0) view?.scrollTo({ top: 0 });
  });

  function drop(event: DragEvent): void {
    if (!event.dataTransfer?.files.length || refusal) return;
    event.preventDefault();
    void checking.take(droppedIn(event.dataTransfer));
  }
</script>

<svelte:window ondropcapture={drop} />

<section
  bind:this={view}
  class="view h-full scroll page keep-words"
  aria-label={t('view.check')}
  data-testid="check-view"
>
  {#if refusal}
    <p class="empty muted pad-16" data-testid="check-refusal">{refusal}</p>
  {:else if !input}
    <DropZone />
  {:else}
    <div class="column gap-12">
      <header class="aligned wrapping between gap-4-16">
        <div class="min-w-0">
          <h2 class="text-24 break-anywhere" data-testid="check-headline">{headline}</h2>
          {#if report && isWhole}
            <p class={{ 'text-amber': !report.has_passed }} data-testid="check-verdict" data-passed={report.has_passed}>
              <b>{localize(report.verdict)}</b>
            </p>
          {/if}
          {#if report && !checking.isOutdated}
            <p
              class="coverage break-anywhere {report.unchecked.length > 0 ? 'text-amber' : 'muted'}"
              data-testid="check-coverage"
            >
              {report.coverage.map((each) => localize(each)).join(' · ')}
            </p>
            {#if report.workloads > 0}
              <p class="muted">
                {t('check.scope', { workloads: report.workloads, nodes: report.nodes, placements: report.placements })}
              </p>
            {/if}
          {/if}
        </div>
        <div class="toolbar">
          {#if progress !== null}
            <span class="muted" data-testid="check-progress">{localize(progress) || t('check.starting')}</span><progress
              aria-label={t('view.check')}
            ></progress>
            <button class="button" onclick={() => checking.stop()} data-testid="check-stop">{t('check.stop')}</button>
          {:else if !isWhole && !checking.lacksFiles}
            <span class="text-amber" role="status">{t('check.unfinished')}</span>
            <button class="button" onclick={() => checking.check(applied)} data-testid="check-again">
              <Icon name="again" size={1} />{t('check.again')}
            </button>
          {/if}
          <button class="button" onclick={() => checking.begin(null)} data-testid="check-other">
            <Icon name="file" size={1} />{t('check.other')}
          </button>
        </div>
      </header>
      {#if checking.error}<p class="notice red" role="alert" data-testid="check-error">
          {localize(checking.error)}
        </p>{/if}
      {#if checking.lacksFiles}
        <div class="notice brass aligned wrapping gap-4-8" data-testid="check-lacks-files">
          <span class="grow said">{t('check.lacksFiles', { name })}</span>
          <FilePickers />
        </div>
      {:else if checking.loss !== 'nothing'}
        <p class="notice brass" role="status" data-testid="check-loss">{t(`check.loses.${checking.loss}`)}</p>
      {/if}
      {#if applied.length > 0}
        <div class="notice brass aligned wrapping gap-4-8" data-testid="check-applied">
          <span class="grow said">
            {t('check.applied', {
              fixes: applied.map(({ subject, fix }) => `${nameAmong(subject, [])}: ${localize(fix.title)}`).join(' · '),
            })}
          </span>
          {#if patches}<button
              class="button small"
              onclick={() => download('fixes.yaml', 'application/yaml', patches)}
              data-testid="check-save"
            >
              <Icon name="save" size={1} />{t('check.save')}
            </button>{/if}
          <button
            class="button small"
            onclick={() => checking.check(applied.slice(0, -1))}
            disabled={checking.lacksFiles}
            data-testid="check-undo"
          >
            <Icon name="undo" size={1} />{t('check.undo')}
          </button>
        </div>
      {/if}
      {#if report && shown}
        <div
          class={['parts grid items-start gap-16', { outdated: checking.isOutdated }]}
          inert={checking.isOutdated}
          data-testid="check-report"
          data-final={isWhole}
        >
          {#if report.workloads > 0 || report.findings.length > 0}
            <div class="column min-w-0 gap-16">
              <FailureGrid {report} {shown} />
              <FindingList {report} {shown} />
            </div>
            <FindingPanel {report} {shown} />
          {/if}
          <CoverageNotes {report} />
        </div>
      {/if}
    </div>
  {/if}
</section>

<style>
  .view {
    container-type: size;
  }

  .parts {
    grid-template: auto 1fr / minmax(0, 3fr) minmax(0, 2fr);
  }

  .said {
    min-width: min(16rem, 100%);
  }

  .outdated {
    opacity: 0.4;
  }

  .coverage::first-letter {
    text-transform: uppercase;
  }

  @container (max-width: 56rem) {
    .parts {
      grid-template: none / minmax(0, 1fr);
    }
  }

  :global([data-phone]) .view {
    padding: var(--space-8);
  }
</style>
