<script lang="ts">
  import Meter from '../parts/Meter.svelte';
  import Icon from '../parts/Icon.svelte';
  import { route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
  import type { DecisionRecord } from '../wire';
  import { grouped, ordered, rowsOf } from '../parts/decision/matrix';
  import { remedyText, wayInText } from '../parts/decision/why';

  const { record, pending = false }: { record: DecisionRecord; pending?: boolean } = $props();
  const MANY = 3;
  const all = $derived(rowsOf(record));
  const rows = $derived(ordered(all.length > MANY ? grouped(all, record.selected) : all, 'sum', record.selected));
  const best = $derived(Math.max(1, ...all.map((row) => row.total ?? 0)));
</script>

<section class="keep-words" data-testid="decision-summary">
  {#if !pending}<h4>{t('inspect.decision')}</h4>{/if}
  {#if pending && record.way_in}<p class="notice brass below-8" data-testid="pod-way-in">{wayInText(record.way_in)}</p>{/if}
  <ul class="grid gap-4 below-8">
    {#each rows as row (row.nodes[0])}
      {const name = $derived(row.nodes.length > 1 ? t('sched.many', { first: row.nodes[0]!, count: row.nodes.length - 1 }) : row.nodes[0]!)}
      <li class={['grid items-center boxed gap-0-8 pad-6-8', { winner: row.nodes.includes(record.selected ?? ''), refused: row.refusal !== null }]}>
        <Icon name={row.refusal ? 'cross' : 'tick'} size={1} tone={row.refusal ? 'red-ink' : 'ok'} />
        <b class="break-anywhere weight-650" title={row.nodes.join(', ')}>{name}</b>
        <span class="total weight-650">{row.total ?? ''}</span>
        {#if row.refusal}
          <span class="more text-red break-anywhere">{row.refusal.reasons.join('; ') || row.refusal.plugin}</span>
          {#if row.remedies.length > 0}<span class="more would break-anywhere weight-600">{remedyText(row.remedies)}</span>{/if}
        {:else if row.total !== null}<span class="more break-anywhere"><Meter share={row.total / best} hue={row.nodes.includes(record.selected ?? '') ? 'brass' : 'blue'} /></span>{/if}
      </li>
    {/each}
  </ul>
  {#if rows.length === 0}<p class="muted">{record.message}</p>{/if}
  <button class="link" data-testid="open-decision" onclick={() => route.set({ view: 'scheduling', choice: { kind: 'decision', id: record.id } })}>{t('inspect.openDecision')}</button>
</section>

<style>
  .notice {
    font-weight: 600;
  }

  li {
    grid-template-columns: auto minmax(0, 1fr) auto;
  }

  .refused b {
    color: var(--muted);
    text-decoration: line-through;
    text-decoration-color: var(--red);
  }

  .more {
    grid-column: 2 / 4;
  }

  .winner {
    border-color: var(--brass);
    background: var(--card-high);
  }

  .winner b,
  .winner .total {
    color: var(--brass);
  }
</style>
