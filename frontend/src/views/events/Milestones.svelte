<script lang="ts">
  import { flowTitle } from '../../parts/flows';
  import Icon from '../../parts/Icon.svelte';
  import { markSentence } from '../../pictures/narration/sentences';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { t } from '../../text/index.svelte';

  const MOST = 250;
  const flows = $derived([...store.table('flow').values()].sort((a, b) => b.flow - a.flow).slice(0, MOST));
  const happened = $derived(store.marks.filter((mark) => mark.t_ns <= store.ns).length);
  const marks = $derived(store.marks.slice(0, happened).reverse().slice(0, MOST));
  const BAD = ['fault', 'no-leader', 'node-not-ready', 'unschedulable', 'component-crash', 'eviction', 'alert', 'budget'];
</script>

<section class="view grid h-full two-columns phone-stack" data-testid="milestones">
  <div class="half scroll min-w-0 pad-16">
    <h2 class="below-8">{t('events.marks')}</h2>
    <ol>
      {#each marks as mark (mark.id)}
        <li>
          <button class="list-row grid" title={t('events.at')} onclick={() => store.scrubTo(mark.t_ns)}>
            <span class="mono muted">{clockText(mark.t_ns)}</span>
            <span class={{ 'text-red': BAD.includes(mark.kind), strong: mark.prominent }}>{markSentence(mark)}</span>
          </button>
        </li>
      {:else}<li class="muted">{t('events.none')}</li>{/each}
    </ol>
  </div>
  <div class="half scroll min-w-0 pad-16">
    <h2 class="below-8">{t('events.flows')}</h2>
    <ol>
      {#each flows as flow (flow.id)}
        <li>
          <button class="list-row flow grid" aria-current={route.choice?.kind === 'flow' && route.choice.id === flow.flow} data-testid="flow-row" onclick={() => route.choose({ kind: 'flow', id: flow.flow })}>
            <span class="mono muted">{clockText(flow.started_ns)}</span>
            <span class="clip strong">{flowTitle(flow)}</span>
            <span class="kind {flow.kind} text-blue">{t(`events.flow.${flow.kind}`)}</span>
            <span class="muted">
              {t('inspect.messages', { count: flow.steps })}{#if flow.in_flight > 0}<span class="under text-amber inline-aligned gap-4"><Icon name="arc" size={0.9} />{t('events.inFlight', { count: flow.in_flight })}</span>{/if}
            </span>
          </button>
        </li>
      {:else}<li class="muted">{t('events.none')}</li>{/each}
    </ol>
  </div>
</section>

<style>
  .half + .half {
    border-left: var(--stroke) solid var(--line);
  }

  .list-row {
    grid-template-columns: 8rem minmax(0, 1fr);
    gap: var(--space-4) var(--space-12);
  }

  .flow {
    grid-template-columns: 8rem minmax(0, 1fr) auto;
  }

  .flow > :last-child {
    grid-column: 2;
  }

  .strong {
    font-weight: 600;
  }

  .kind.fault,
  .kind.eviction {
    color: var(--red-ink);
  }

  .kind.election {
    color: var(--violet);
  }

  .under {
    margin-left: var(--space-12);
  }

  :global([data-upright]) .flow {
    grid-template-columns: 8rem minmax(0, 1fr);
  }
</style>
