<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { DecisionRecord } from '../../wire';
  import { shortPod } from '../../parts/decision/why';

  const { decision, outcome }: { decision: DecisionRecord; outcome: boolean } = $props();
</script>

<header class="grid one-column gap-8">
  <h2 class="aligned wrapping leading-tight" data-testid="decision-pod">
    <button class="mono break-anywhere" onclick={() => route.choose({ kind: 'pod', id: decision.pod_uid })}>{shortPod(decision.pod)}</button>
    {#if outcome}
      <span class="arrow muted">→</span>
      {#if decision.selected}<span class="winner inline-aligned text-brass gap-6"><Icon name="star" size={1.1} fill />{decision.selected}</span>
      {:else if decision.preemption}<span class="waits inline-aligned text-brass gap-6"><Icon name="hang" size={1.1} />{t('explain.nominated', { node: decision.preemption.node })}</span>
      {:else}<span class="lost inline-aligned text-red gap-6"><Icon name="cross" size={1.1} />{t(decision.failed ? 'sched.broken' : 'sched.nowhere')}</span>{/if}
    {/if}
  </h2>
  <ul class="toolbar" aria-label={t('sched.pod')} data-testid="decision-needs">
    {#each decision.requests as request (request.resource)}<li class="tag leading-wide"><span class="muted">{request.resource}</span> <b class="mono weight-600">{request.amount}</b></li>{:else}<li class="tag muted leading-wide">{t('sched.noRequests')}</li>{/each}
    <li class="tag muted leading-wide">{t('sched.priority', { value: decision.priority })}</li>
    <li class="tag muted leading-wide">{t('sched.attempt', { count: decision.attempt })}</li>
    <li class="time leading-wide"><button class="link mono" onclick={() => store.scrubTo(decision.time_ns)}>{clockText(decision.time_ns)}</button></li>
    {#each decision.constraints as constraint, i (i)}
      <li class="tag wish leading-wide"><span class="muted">{t(`sched.${constraint.field}`)}</span> <b class="mono break-anywhere weight-600">{#each constraint.text.split(/([/=:,])/) as piece, at (at)}{piece}{#if at % 2}<wbr />{/if}{/each}</b></li>
    {/each}
    {#if decision.profile && decision.profile !== 'default-scheduler'}<li class="tag leading-wide"><span class="muted">{t('sched.profile')}</span> <b class="mono weight-600">{decision.profile}</b></li>{/if}
  </ul>
</header>

<style>
  h2 {
    gap: var(--space-2) var(--space-12);
  }

  h2 button:hover {
    text-decoration: underline;
  }

  .winner,
  .waits,
  .lost {
    animation: out 420ms ease-out;
  }

  .waits {
    color: var(--violet);
  }

  /* A constraint is never shortened: its end is often what decides. */
  .wish {
    flex-wrap: wrap;
    row-gap: 0;
    max-width: 100%;
    white-space: normal;
    border-color: color-mix(in srgb, var(--violet) 60%, var(--line));
  }

  .time {
    border: 0;
    background: none;
    padding-inline: var(--space-4);
  }

  @keyframes out {
    from {
      opacity: 0;
      translate: -1rem 0;
    }
  }
</style>
