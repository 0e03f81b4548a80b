<script lang="ts">
  import { tick } from 'svelte';
  import { fade } from 'svelte/transition';
  import CheckedRules from '../../../parts/CheckedRules.svelte';
  import { glide } from '../../../parts/glide';
  import Icon from '../../../parts/Icon.svelte';
  import type { IconName } from '../../../parts/icons';
  import { shortObject } from '../../../parts/names';
  import { reducedMotion, settings } from '../../../settings/settings.svelte';
  import { route } from '../../../state/route.svelte';
  import { store } from '../../../state/store.svelte';
  import { durationText } from '../../../text/format';
  import { localize, t } from '../../../text/index.svelte';
  import { chooseEvent } from './goto';
  import Handshakes from './Handshakes.svelte';
  import { Items } from './items';
  import { answerRows, cellsOf, columnOf, importantFirst, lanesOf, type Mark, placeOf, shownRequest, stageKey, STAGES } from './pipeline';
  import Section from './Section.svelte';
  import { spotlight } from './spotlight.svelte';

  /** One request is the subject: its reasons get the room of the other lanes, and the whole width. */
  const single = $derived(spotlight.step !== '' || route.choice?.kind === 'event');
  /** Fewer in a low window, so that the reasons below them are visible. */
  const most = $derived(settings.height / settings.rem < 60 ? (spotlight.step ? 1 : 3) : single ? 2 : 5);
  const MOVE_MS = 250;
  const { id }: { id: string } = $props();
  $effect(() => {
    const server = id;
    return () => spotlight.closed(server);
  });
  const record = $derived(store.table('component').get(id));
  const items = $derived(new Items(store.table('interior').values(), id));
  const requests = $derived(items.all('request'));
  const shown = $derived(shownRequest(requests, route.choice?.kind === 'event' ? route.choice.id : spotlight.request, spotlight.step));
  const pointed = $derived(columnOf(spotlight.step));
  const lanes = $derived(lanesOf(requests, shown, most));
  /** The handshake that a request's TLS step has opened; each click makes a new object. */
  let opened = $state.raw<{ event: number } | null>(null);
  /** Unless it is asked for, the results of a person's request, or of a refused one, need the place below the pipeline. */
  const handshakesFirst = $derived(opened !== null || (route.choice?.kind !== 'event' && (pointed ? pointed === 'TLS' : !shown || (shown.part.by_cluster && (shown.part.code ?? 0) < 400))));
  const chosenEvent = $derived(route.choice?.kind === 'event' ? route.choice.id : null);
  $effect(() => {
    void [id, chosenEvent, spotlight.step];
    opened = null;
  });
  let handshake = $state<HTMLElement>();
  async function openHandshake(event: number): Promise<void> {
    opened = { event };
    await tick();
    handshake?.scrollIntoView({ block: 'nearest' });
  }
  const answers = $derived(answerRows(items.one('answers')));
  const counted = $derived(answers.reduce((sum, row) => sum + row.total, 0));
  const kinds = $derived(items.parts('watch-cache').sort((a, b) => b.watching - a.watching || b.objects - a.objects));
  const levels = $derived(
    items
      .parts('priority-level')
      .filter((level) => level.waiting || level.rejected)
      .sort((a, b) => b.waiting - a.waiting || b.rejected - a.rejected)
      .slice(0, 2),
  );
  const cached = $derived(kinds.reduce((sum, kind) => sum + kind.objects, 0));
  const watching = $derived(kinds.reduce((sum, kind) => sum + kind.watching, 0));
  const MARKS: Record<Mark, IconName> = { allow: 'tick', pass: 'tick', changed: 'plus', deny: 'cross', skipped: 'minus', ahead: 'dots', here: 'arc', unfollowed: 'dots' };
  const what = (request: { verb: string; resource: string; namespace: string; name: string }) =>
    shortObject([request.resource, request.name && (request.namespace === 'default' ? request.name : [request.namespace, request.name].filter(Boolean).join('/'))].filter(Boolean).join(' '));
  const left = (place: number) => `${(100 * (place + 0.5)) / (STAGES.length + 1)}%`;
  const users = (names: readonly string[]) => names.map((name) => name.replace(/^system:(node:|serviceaccount:(kube-system:|default:)?|)/, '')).join(', ');
</script>

<div class="stacked">
    <Section title={t('inside.chain')} hue="blue" note={t('inside.chainNote')}>
      {#each levels as { name, seats, limit, waiting, rejected } (name)}
        <p><b class="mono">{name}</b> <span class={{ 'text-red': rejected > 0 }}>{t('inside.level', { seats, limit, waiting, rejected })}</span></p>
      {/each}
      <div class="table" role="table" aria-label={t('inside.chain')}>
        <div class="row gates grid items-center relative muted line-bottom" role="row">
          <span role="columnheader">{t('inside.request')}</span>
          {#each STAGES as stage, column (stage)}
            <span class={['gate grid keep-words text-center text-ink weight-600 gap-4 leading-tight justify-center', { pointed: stage === pointed }]} style:grid-column={column + 2} role="columnheader"><b class="mono disc text-blue" style:--hue="var(--blue)">{column + 1}</b>{t(`inside.stage.${stageKey(stage)}`)}</span>
          {/each}
          <span class="gate grid keep-words text-center muted weight-600 gap-4 leading-tight justify-center" style:grid-column={STAGES.length + 2} role="columnheader">{t('inside.answer')}</span>
        </div>
        {#each lanes as { id: key, part } (key)}
          {const place = $derived(placeOf(part))}
          <div class="row lane grid items-center relative" role="row" animate:glide={{ duration: reducedMotion() ? 0 : MOVE_MS }} in:fade={{ duration: reducedMotion() ? 0 : 120 }}>
            <span role="cell">
              <button class={['request grid w-full rounded pad-4-8', { picked: shown?.id === key }]} onclick={() => chooseEvent(part.event)} title={t('inside.openRequest')}>
                <span class="weight-650 text-blue">{part.verb}</span> <span class="clip">{what(part)}</span>
                <span class="muted clip full-row">{users([part.user])}</span>
              </button>
            </span>
            {#each cellsOf(part) as cell (cell.stage)}
              <span class="cell {cell.mark} centered relative text-ok circle on-card" role="cell" title={localize(cell.reason) || t(`inside.mark.${cell.mark}`)}>
                <Icon name={MARKS[cell.mark]} size={1.15} /><span class="sr">{t(`inside.mark.${cell.mark}`)}</span>
                {#if cell.stage === 'TLS' && part.handshake}<button class="opener absolute circle" aria-label={t('inside.openHandshake')} title={t('inside.openHandshake')} data-testid="lane-handshake" onclick={() => openHandshake(part.handshake)}></button>{/if}
              </span>
            {/each}
            <span class="code centered relative nowrap text-ok leading-tight" role="cell">
              {#if part.code !== null}<b class={['mono', { 'text-red': part.code >= 400 }]}>{part.code}</b>{#if part.ended_ns !== null}<span class="muted">{durationText(part.ended_ns - part.started_ns)}</span>{/if}
              {:else}<span class="muted">{durationText(store.ns - part.started_ns)}</span>{/if}
            </span>
            <span class="track absolute no-pointer" aria-hidden="true"><i class={['token absolute circle', { back: part.code !== null }]} style:left={left(place)}></i></span>
          </div>
        {:else}
          <p class="muted">{t('inside.noRequests')}</p>
        {/each}
      </div>
    </Section>
  {#if handshakesFirst}{#key opened}<div bind:this={handshake}><Handshakes of={id} event={opened?.event ?? shown?.part.handshake} /></div>{/key}{/if}
  <div class={['parts grid items-start gap-16', { single }]}>
    {#if shown}
      <Section title={t('inside.verdicts')} note="{shown.part.verb} {what(shown.part)}">
        <ol>
          {#each importantFirst(shown.part.stages, spotlight.step) as verdict (verdict.stage)}
            <li class={['verdict grid break-anywhere gap-8 pad-4-0', { 'text-red': verdict.verdict === 'deny', pointed: pointed && columnOf(verdict.stage) === pointed }]} data-testid="step-{stageKey(verdict.stage)}">
              <Icon name={MARKS[verdict.verdict]} size={1.1} tone={verdict.verdict === 'deny' ? 'red-ink' : verdict.verdict === 'changed' ? 'amber' : 'ok'} />
              <b><span class="mono muted">{STAGES.indexOf(columnOf(verdict.stage) ?? 'storage') + 1}</span> {t(`inside.stage.${stageKey(verdict.stage)}`)}</b>
              <span>
                {localize(verdict.reason) || t(`inside.mark.${verdict.verdict}`)}
                {#if verdict.stage === 'TLS' && shown.part.handshake}<button class="button small" data-testid="open-handshake" onclick={() => openHandshake(shown.part.handshake)}>{t('inside.openHandshake')}</button>{/if}
              </span>
              {#if verdict.stage === 'authorization' && shown.part.refusal}<div class="rules text-ink" data-testid="checked-rules"><CheckedRules judgement={shown.part.refusal} /></div>{/if}
            </li>
          {/each}
          {#if shown.part.code !== null}
            <li class={['verdict grid break-anywhere gap-8 pad-4-0', { 'text-red': shown.part.code >= 400 }]}>
              <Icon name={shown.part.code < 400 ? 'tick' : 'cross'} size={1.1} tone={shown.part.code < 400 ? 'ok' : 'red-ink'} /><b>{t('inside.answer')}</b>
              <span class="mono">{shown.part.code} {shown.part.reason}</span>
            </li>
            {const level = $derived(shown.part.audit_level)}
            {#if level}
              <li class="verdict grid break-anywhere gap-8 pad-4-0" data-testid="audit-level">
                <Icon name={level === 'None' ? 'minus' : 'tick'} size={1.1} tone={level === 'None' ? 'muted' : 'ok'} /><b>{t('inside.audit')}</b>
                <span>{level === 'None' ? t('inside.notAudited') : t('inside.audited', { level })}</span>
              </li>
            {/if}
          {/if}
        </ol>
      </Section>
    {/if}
    <Section title={t('inside.watchCache')} hue="teal" note={t('inside.watchCacheNote', { objects: cached, watches: watching })}>
      <table class="table kinds break-anywhere">
        <thead><tr><th>{t('inside.kind')}</th><th class="num nowrap text-end">{t('inside.objects')}</th><th>{t('inside.watchedBy')}</th></tr></thead>
        <tbody>
          {#each kinds.filter((kind) => kind.watching > 0) as kind (kind.resource)}
            <tr>
              <td class="mono">{kind.resource}</td>
              <td class="num mono text-end">{kind.objects}</td>
              <td><span style:color="var(--teal)" aria-hidden="true">◆</span> <span class="break-anywhere" title={users(kind.watchers)}>{kind.watching} · {users(kind.watchers)}</span></td>
            </tr>
          {/each}
        </tbody>
      </table>
      <p class="muted flex wrapping gap-0-16">{t('inside.unwatched')} {#each kinds.filter((kind) => kind.watching === 0) as kind (kind.resource)}<span><span class="mono">{kind.resource}</span> {kind.objects}</span>{/each}</p>
    </Section>
    <Section title={t('inside.answers')} hue="blue" note={t('inside.answersNote', { count: record?.requests ?? 0 })}>
      <table class="table">
        <tbody>
          {#each answers as row (row.verb)}
            <tr>
              <td class="mono nowrap">{#each row.verb.split(/(?=collection)/) as word (word)}<div>{word}</div>{/each}</td>
              <td>{#each row.counts as { code, count } (code)}<span class="count mono nowrap gap-6 inline-flex text-{code < 400 ? 'ok' : 'red'}">{code}<b class="text-ink weight-500">× {count}</b></span>{/each}</td>
              <td class="num mono nowrap text-end">{row.total}</td>
            </tr>
          {/each}
          <tr class="muted"><td colspan="2">{t('inside.quiet')}</td><td class="num mono nowrap text-end">{Math.max(0, (record?.requests ?? 0) - counted)}</td></tr>
        </tbody>
      </table>
    </Section>
  </div>
  {#if !handshakesFirst}<Handshakes of={id} event={shown?.part.handshake} />{/if}
</div>

<style>
  .parts {
    grid-template-columns: minmax(0, 1.35fr) minmax(0, 1.15fr) minmax(0, 0.8fr);
  }

  .single {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }

  .single > :global(:first-child:nth-last-child(3)) {
    grid-column: 1 / -1;
  }

  @container inside (max-width: 66rem) {
    .parts {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }

    .parts > :global(:first-child:nth-last-child(3)) {
      grid-column: 1 / -1;
    }
  }

  .row {
    grid-template-columns: minmax(0, 2.6fr) repeat(11, minmax(0, 1fr));
  }

  .gates {
    align-items: end;
    padding-bottom: var(--space-6);
  }

  .gate {
    padding: 0 var(--space-2);
  }

  /* English headings are wider than a column, so every other one is a row higher, and each may be as wide as two. */
  @container inside (max-width: 88rem) {
    .gates > :lang(en) {
      grid-row: 2;
    }

    .gate:lang(en) {
      justify-self: center;
      width: max-content;
      max-width: 190%;
    }

    .gate:lang(en):nth-child(even) {
      grid-row: 1;
    }
  }

  .lane {
    min-height: 3.1rem;
    border-bottom: var(--stroke) solid color-mix(in srgb, var(--line) 55%, transparent);
  }

  .request {
    grid-template-columns: auto minmax(0, 1fr);
    column-gap: var(--space-6);
  }

  .request:hover,
  .picked {
    background: var(--chip);
  }

  .cell {
    z-index: 1;
    justify-self: center;
    width: 2rem;
    height: 2rem;
    transition: color 200ms;
  }

  .opener {
    inset: 0;
    border: var(--stroke) solid var(--line);
  }

  .opener:hover {
    border-color: var(--blue);
  }

  .code {
    z-index: 1;
  }

  .changed {
    color: var(--amber);
  }

  .deny {
    color: var(--on-red);
    background: var(--red);
  }

  .skipped,
  .unfollowed,
  .ahead {
    color: var(--muted);
    opacity: 0.65;
  }

  .here {
    color: var(--blue);
  }

  .track {
    inset: 0 0 0 calc(100% * 2.6 / 13.6);
  }

  .track::before {
    content: '';
    position: absolute;
    inset: 50% 13.64% auto 4.55%;
    border-top: var(--stroke) solid var(--line);
  }

  .token {
    z-index: 2;
    top: 50%;
    width: 2.4rem;
    height: 2.4rem;
    margin: -1.2rem;
    border: var(--stroke-strong) solid var(--blue);
    box-shadow: var(--shadow-halo) color-mix(in srgb, var(--blue) calc(100% * var(--glow)), transparent);
    transition: left 450ms ease-in-out, opacity 600ms;
  }

  .back {
    opacity: 0;
  }

  .verdict {
    grid-template-columns: 1.3rem 9.5rem minmax(0, 1fr);
  }

  .single .verdict:lang(en) {
    grid-template-columns: 1.3rem 12rem minmax(0, 1fr);
  }

  .verdict.pointed {
    border-radius: var(--radius);
    margin-inline: calc(-1 * var(--space-4));
    padding-inline: var(--space-4);
    background: color-mix(in srgb, var(--brass) 16%, transparent);
  }

  .gate.pointed,
  .gate.pointed b {
    color: var(--brass);
    --hue: var(--brass) !important;
  }

  .rules {
    grid-column: 2 / -1;
  }

  .num {
    padding-right: var(--space-12);
  }

  .kinds {
    table-layout: fixed;
  }

  .kinds .num {
    width: 4.6rem;
  }

  .count {
    margin: 0 var(--space-8) var(--space-2) 0;
  }
</style>
