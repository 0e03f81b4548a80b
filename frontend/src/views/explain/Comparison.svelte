<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { wordsOf } from '../../parts/decision/matrix';
  import { shortPod } from '../../parts/decision/why';
  import { t, tryText } from '../../text/index.svelte';
  import { differs, movedPods, pairsOf, type Pair, type Side } from './compare';
  import { explaining } from './explaining.svelte';

  const COLOURS = ['blue', 'teal', 'violet', 'orange', 'pink', 'green', 'amber', 'grey'];
  const SHOWN = 40;
  let whole = $state(false);
  let alone = $state(false);
  const pairs = $derived(pairsOf(explaining.was, explaining.answer));
  const different = $derived(pairs.filter(differs));
  const listed = $derived(alone ? different : pairs);
  const rows = $derived(whole ? listed : listed.slice(0, SHOWN));
  const largest = $derived(Math.max(1, ...pairs.flatMap((pair) => [pair.before?.total ?? 0, pair.now?.total ?? 0])));
  const moved = $derived(movedPods(explaining.before?.reply.decisions ?? [], explaining.answers));
  const before = $derived(new Map(explaining.weightsBefore));
  const plugins = $derived(explaining.weights.filter(([plugin]) => pairs.some((pair) => [pair.before, pair.now].some((side) => side?.parts.some((part) => part.plugin === plugin && part.weighted > 0)))));
  const colour = (plugin: string) => `var(--${COLOURS[plugins.findIndex(([name]) => name === plugin) % COLOURS.length] ?? 'grey'})`;
  const nameOf = (plugin: string) => tryText(`sched.plugin.${plugin}`, wordsOf(plugin));
  const where = (node: string | null | undefined) => (node === undefined ? t('explain.absent') : (node ?? t('sched.nowhere')));

  /** Why the total has changed: "images +400". */
  function reasons(pair: Pair): string {
    const then = new Map((pair.before?.parts ?? []).map((part) => [part.plugin, part.weighted]));
    const all = [...new Set([...then.keys(), ...(pair.now?.parts ?? []).map((part) => part.plugin)])];
    return all
      .map((plugin) => ({ plugin, by: (pair.now?.parts.find((part) => part.plugin === plugin)?.weighted ?? 0) - (then.get(plugin) ?? 0) }))
      .filter((one) => one.by !== 0)
      .map((one) => `${nameOf(one.plugin)} ${signed(one.by)}`)
      .join(', ');
  }

  const place = (plugin: string) => plugins.findIndex(([name]) => name === plugin);
  const inOrder = (side: Side) => [...side.parts].sort((a, b) => place(a.plugin) - place(b.plugin));
  const signed = (value: number) => (value > 0 ? `+${value}` : String(value).replace('-', '−'));
</script>

{#snippet half(side: Side | null, changed: boolean)}
  <td class={['half text-start', { wins: side?.wins, refused: side?.refusedBy, changed }]}>
    {#if !side}<span class="muted">{t('explain.absent')}</span>
    {:else if side.refusedBy}
      <span class="inline-aligned text-red weight-600 gap-4"><Icon name="cross" size={1} />{nameOf(side.refusedBy)}</span> <span class="muted">{side.reasons.join('; ')}</span>
    {:else if side.total === null}
      {#if side.wins}<span class={['sum inline-aligned gap-4 text-18', { 'text-brass': side.wins }]}><Icon name="star" size={0.95} fill />{t('explain.wins')}</span>{:else}<span class="inline-aligned text-ok weight-600 gap-4"><Icon name="tick" size={1} />{t('sched.passed')}</span>{/if}
    {:else}
      <span class={['sum inline-aligned gap-4 text-18', { 'text-brass': side.wins }]}>{#if side.wins}<Icon name="star" size={0.95} fill /><span class="sr">{t('explain.wins')}</span>{/if}<b class="weight-650">{side.total}</b></span>
      <span class="bar overflow-hidden inline-flex rounded-small" style:width="{(72 * side.total) / largest}%" aria-hidden="true">
        {#each inOrder(side) as part (part.plugin)}{#if part.weighted > 0}<i style:flex-grow={part.weighted} style:background={colour(part.plugin)} title="{nameOf(part.plugin)} {part.weighted}"></i>{/if}{/each}
      </span>
    {/if}
  </td>
{/snippet}

<div class="column grow min-h-0 gap-8" data-testid="explain-sides">
  <div class="toolbar">
    <p class="weight-600" role="status" data-testid="explain-differs">
      {#if !explaining.changed}{t('explain.same.texts')}
      {:else if different.length === 0}{t('explain.same')}
      {:else}{t('explain.differs', { count: different.length, all: pairs.length })}{/if}
      {#if (explaining.answer?.all_nodes ?? 0) > pairs.length}<span class="muted">{t('sched.listed', { all: explaining.answer?.all_nodes ?? 0, listed: pairs.length })}</span>{/if}
    </p>
    <span class="spacer"></span>
    {#if different.length > 0}<label class="check"><input type="checkbox" bind:checked={alone} />{t('explain.onlyDifferent')}</label>{/if}
    <button class="button small" disabled={!explaining.changed} onclick={() => explaining.back()} data-testid="explain-back"><Icon name="restart" size={0.9} />{t('explain.back')}</button>
    <button class="button small" disabled={!explaining.changed} onclick={() => explaining.keep()} data-testid="explain-keep"><Icon name="save" size={0.9} />{t('explain.keep')}</button>
  </div>
  {#if moved.length > 0}
    <p class="toolbar" data-testid="explain-moves"><b class="weight-650">{t('explain.moves')}</b>{#each moved.slice(0, 12) as one (one.pod)}<button class={['tag move', { on: one.pod === explaining.answer?.pod }]} disabled={one.now === undefined} onclick={() => (explaining.pod = one.pod)}><span class="mono">{shortPod(one.pod)}</span> {where(one.before)} <span aria-hidden="true">→</span> <b class="weight-650">{where(one.now)}</b></button>{/each}{#if moved.length > 12}<span class="muted">{t('sched.more', { count: moved.length - 12 })}</span>{/if}</p>
  {/if}
  {#if plugins.length > 0}
    <ul class="toolbar legend" aria-label={t('explain.legend')}>
      {#each plugins as [plugin, weight] (plugin)}
        <li class={['tag', { changed: before.has(plugin) && before.get(plugin) !== weight }]}><i style:background={colour(plugin)} aria-hidden="true"></i>{nameOf(plugin)} <span class="mono">{before.has(plugin) && before.get(plugin) !== weight ? t('explain.weight.change', { before: before.get(plugin) ?? 0, now: weight }) : t('sched.weight', { weight })}</span></li>
      {/each}
    </ul>
  {/if}
  <!-- Scrollable, so it must be focusable. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="wrap scroll shrink" role="region" tabindex="0" aria-label={t('explain.compare')}>
    <table class="row-table">
      <thead>
        <tr><th scope="col" class="node text-start">{t('sched.node')}</th><th class="text-start" scope="col">{t('explain.before')}</th><th class="text-start" scope="col">{t('explain.now')}</th><th scope="col" class="delta text-start">{t('explain.difference')}</th></tr>
      </thead>
      <tbody>
        {#each rows as pair (pair.node)}
          <tr class={{ differs: differs(pair) }} data-testid="pair-{pair.node}" data-differs={differs(pair)}>
            <th class="text-start break-anywhere" scope="row">{pair.node}</th>
            {@render half(pair.before, false)}
            {@render half(pair.now, differs(pair))}
            <td class="delta text-start">
              {#if pair.winner}<span class="mark inline-aligned text-brass weight-600 gap-4"><Icon name="star" size={0.95} fill />{t(pair.now?.wins ? 'explain.winsNow' : 'explain.winsNoMore')}</span>{/if}
              {#if pair.verdict}<span class="mark inline-aligned text-brass weight-600 gap-4">{t(pair.now && !pair.now.refusedBy ? 'explain.letsIn' : 'explain.refusesNow')}</span>{/if}
              {#if pair.total && pair.before?.total != null && pair.now?.total != null}<b class="weight-650">{signed(pair.now.total - pair.before.total)}</b> <span class="muted">{reasons(pair)}</span>{/if}
              {#if !differs(pair)}<span class="muted">=</span>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if listed.length > SHOWN}<p><button class="button small" aria-pressed={whole} onclick={() => (whole = !whole)}>{whole ? t('sched.rows.first', { shown: SHOWN }) : t('sched.rows.all', { all: listed.length })}</button></p>{/if}
</div>

<style>
  .move,
  .legend .changed {
    border-color: var(--brass);
  }

  .on {
    border-width: var(--stroke-strong);
  }

  .legend i {
    width: 0.8rem;
    height: 0.8rem;
    border-radius: var(--radius-small);
  }

  .wrap {
    min-height: 8rem;
  }

  table {
    min-width: 46rem;
  }

  tbody > tr > * {
    height: 2.9rem;
    vertical-align: middle;
  }

  .node {
    width: 10rem;
  }

  th.delta {
    width: 24%;
  }

  .differs {
    --edge: var(--brass);
  }

  td.changed {
    background: color-mix(in srgb, var(--brass) 9%, var(--card-high));
  }

  .sum {
    justify-content: flex-end;
    width: 24%;
    min-width: 3.4rem;
    padding-right: var(--space-8);
  }

  .bar {
    height: 0.9rem;
    vertical-align: middle;
    transition: width 300ms;
  }

  .bar i + i {
    border-left: 1px solid var(--card);
  }

  .mark {
    margin-right: var(--space-8);
  }
</style>
