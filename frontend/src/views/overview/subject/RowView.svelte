<!-- One line of a workload's card. -->
<script lang="ts">
  import { podTitle } from '../../../pictures/figure/make';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { t } from '../../../text/index.svelte';
  import { firstFitting, fitted, textWidth } from '../layout/rects';
  import NoteView from '../NoteView.svelte';
  import { amountOf } from './amounts';
  import type { Focus } from './focus';
  import Gauge from './Gauge.svelte';
  import { attachmentNote, evictionNote, pendingNote, readyText } from './notes';
  import { isWell, type Row } from './rows';
  import Squares from './Squares.svelte';

  /** `room`: its width in em. */
  const { row, gauge, room }: { row: Row; gauge: Focus['gauge']; room: number } = $props();
  const [LONGEST_NAME, KILLED, FEWEST_SQUARES] = [7, 'OOMKilled', 5];
  const metricOf = (name: string) => (name === 'cpu' ? 'CPU' : fitted(name, LONGEST_NAME));
</script>

<div class="words row" data-testid="subject-{row.kind}">
  {#if row.kind === 'set'}
    {const age = $derived(row.age ? t(`subject.${row.age}Set`) : row.set.kind)}
    {const name = $derived(row.set.kind === 'ReplicaSet' ? `${age} ${firstFitting([row.version], 3.7) ?? ''}` : 'Pods')}
    {const [ready, wanted] = $derived([row.pods.filter(isWell).length, row.set.desired ?? 0])}
    {const width = $derived(row.age ? 7.6 + Math.min(3.7, textWidth(row.longest)) : textWidth(name))}
    {const count = $derived(
      readyText(ready, wanted, row.pods.filter((pod) => pod.ready).length, room - width - FEWEST_SQUARES),
    )}
    <span class="rigid" style:min-width="{width}em">{name}</span>
    <Squares
      pods={row.pods}
      {wanted}
      room={room - width - Math.max(7.6, textWidth(count) + 1)}
      isOld={row.age === 'old'}
    />
    <b class="push-end weight-600">{count}</b>
  {:else if row.kind === 'pending'}<NoteView note={pendingNote(row.pod)} {room} />
  {:else if row.kind === 'target'}
    {const { metric, value, target } = $derived(row.autoscaler)}
    {const reading = $derived(t('subject.target', { metric: metricOf(metric), value: value || '?', target }))}
    <span class="clip">
      {firstFitting([t('subject.autoscaler.saw')], room - textWidth(reading) - 0.4) ?? t('subject.autoscaler')}
    </span>
    <b class="push-end weight-600">{reading}</b>
  {:else if row.kind === 'range'}
    {const { least, most } = $derived(row.autoscaler)}
    {const range = $derived(t('subject.range', { count: row.pods.length, least, most }))}
    <Squares
      pods={row.pods}
      wanted={0}
      spare={Math.max(0, most - row.pods.length)}
      room={room - textWidth(range) - 1}
    />
    <b class="push-end weight-600">{range}</b>
  {:else if row.kind === 'use'}
    <span class="rigid">{t(gauge === 'cpu' ? 'subject.cpu' : 'subject.memory')}</span>
    <Gauge use={row.use} />
    <b class={['amount rigid text-end weight-600', { 'text-red': row.use.isKilled }]}>
      {row.use.isKilled ? KILLED : amountOf(row.use.used, gauge)}
    </b>
  {:else if row.kind === 'bounds'}
    {const { request, limit } = $derived(row.use)}
    {#if request > 0}<i class="tick rigid"></i>{t('subject.request', { amount: amountOf(request, gauge) })}{/if}
    {#if limit > 0}<i class="tick limit rigid"></i>{t('subject.limit', { amount: amountOf(limit, gauge) })}
    {:else}<span class="muted">{t('subject.noLimit')}</span>{/if}
    <span class={['clip push-end', { 'text-red': row.pod.restarts > 0 }]}>
      {t('subject.restarts', { count: row.pod.restarts })}
    </span>
  {:else if row.kind === 'budget'}
    {const { name, needed, healthy } = $derived(row.budget)}
    {const counts = $derived(t('subject.needs', { needed, healthy }))}
    <Sign name="shield" /><span class="clip">
      {t('subject.budget', { name: firstFitting([name], room - textWidth(counts) - 5.5) ?? '' })}
    </span>
    <b class="push-end weight-600">{counts}</b>
  {:else if row.kind === 'eviction'}
    {const refused = $derived(row.pods.filter(({ uid }) => row.budget.refused.includes(uid)).map(podTitle))}
    <NoteView note={evictionNote(row.budget, refused)} {room} />
  {:else if row.kind === 'claim'}
    {const facts = $derived([row.claim.detail, ...(row.volume?.places.slice(0, 1) ?? [])].filter(Boolean).join(', '))}
    <Sign name="disk" /><span class="clip">
      {t('subject.volume', { name: fitted(row.claim.name, room - textWidth(facts) - 6.5) })}
    </span>
    <span class="push-end">{facts}</span>
  {:else if row.kind === 'attachment'}<NoteView note={attachmentNote(row.claim, row.volume, row.pods)} {room} />{/if}
</div>

<style>
  .row {
    gap: 0.35em;
  }

  .amount {
    min-width: 3.6em;
  }

  .tick {
    width: 0.16em;
    height: 1em;
    background: var(--ink);
  }

  .limit {
    margin-left: 0.3em;
    background: var(--red-ink);
  }
</style>
