<script lang="ts">
  import Name from '../../parts/Name.svelte';
  import { fullName } from '../../parts/names';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { durationText, secondsText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { QueueRecord, WaitingPod } from '../../wire';
  import { eventText, listedPod, wakersOf } from '../../parts/decision/why';

  const { queue }: { queue: QueueRecord } = $props();
  const LISTS = ['active', 'backoff', 'unschedulable'] as const;
  const SHOWN = 5;
  // Back-offs count down in tenths of a second.
  const now = $derived(Math.floor(store.ns / 1e8) * 1e8);

  const WAKERS = 3;

  function wakers(pod: WaitingPod): string {
    const all = wakersOf(pod.refused_by, queue.component).map(eventText);
    return all.length > WAKERS ? `${all.slice(0, WAKERS).join(' · ')} …` : all.join(' · ');
  }

  /** The events that may move the Pod back to the active queue, and when it is retried without one. */
  function retry(pod: WaitingPod): string {
    const time = secondsText(Math.max(0, pod.due_ns - now));
    const events = wakers(pod);
    return events ? `${events}, ${t('sched.retryIn', { time })}` : t('sched.retryOnly', { time });
  }

  function open(pod: WaitingPod): void {
    const decision = store.table('pod').get(`pod/${pod.uid}`)?.decision;
    if (decision && store.table('decision').has(decision)) route.choose({ kind: 'decision', id: decision });
    else route.choose({ kind: 'pod', id: pod.uid });
  }
</script>

{#snippet card(pod: WaitingPod, list: (typeof LISTS)[number] | 'in-hand')}
  <button class="card pod {list} flex wrapping between w-full" onclick={() => open(pod)} data-testid="queued">
    <span class="mono clip name tight" title={pod.pod}><Name text={listedPod(pod.pod)} /></span>
    {#if pod.attempts > 0}<span class="muted nowrap">{t('sched.attempt', { count: pod.attempts })}</span>{/if}
    {#if list === 'backoff'}
      <span class="line text-amber">{t('sched.backAt', { time: durationText(Math.max(0, pod.due_ns - now)) })}</span>
    {:else if list === 'unschedulable'}
      <span class="line text-red">{pod.refused_by.join(', ')}</span>
      <span class="line muted" title={wakersOf(pod.refused_by, queue.component).map(eventText).join(', ')}>{retry(pod)}</span>
    {/if}
    {#if pod.woken_by && list !== 'unschedulable'}<span class="line muted">{t('sched.wokenBy', { event: eventText(pod.woken_by) })}</span>{/if}
  </button>
{/snippet}

<div class="queues grid gap-12" data-testid="queues">
  <h3>{t('sched.queues')} <span class="muted">{fullName(queue.component)}</span></h3>
  <div class="queue hand grid gap-6 rounded pad-8-12" data-testid="queue-in-hand">
    <h4 class="flex between weight-650"><span>{t('sched.inHand')}</span></h4>
    {#if queue.in_hand}{@render card(queue.in_hand, 'in-hand')}{:else}<p class="muted none leading-tight">{t('sched.idle')}</p>{/if}
  </div>
  {#if queue.permits.length > 0}
    <div class="queue permit grid gap-6 rounded pad-8-12" data-testid="queue-permit">
      <h4 class="flex between weight-650"><span>{t('sched.permits')}</span><b>{queue.permits.length}</b></h4>
      {#each queue.permits.slice(0, SHOWN) as pod (pod.uid)}
        <button class="card pod flex wrapping between w-full" onclick={() => route.choose({ kind: 'pod', id: pod.uid })}>
          <span class="mono clip name tight" title={pod.pod}><Name text={listedPod(pod.pod)} /></span><span class="muted nowrap">{pod.node}</span>
          {#each pod.waits as wait (wait.plugin)}<span class="line text-amber">{t('sched.permitWait', { plugin: wait.plugin, time: secondsText(Math.max(0, wait.until_ns - now)) })}</span>{/each}
        </button>
      {/each}
    </div>
  {/if}
  {#if queue.nominated.length > 0}
    <div class="queue nominated grid gap-6 rounded pad-8-12" data-testid="queue-nominated">
      <h4 class="flex between weight-650"><span>{t('sched.nominated')}</span><b>{queue.nominated.length}</b></h4>
      {#each queue.nominated.slice(0, SHOWN) as one (one.pod)}<p class="nominee flex gap-6"><span class="mono clip name tight" title={one.pod}><Name text={listedPod(one.pod)} /></span> <span aria-hidden="true">→</span> <span>{one.node}</span></p>{/each}
    </div>
  {/if}
  {#each LISTS as list, i (list)}
    <div class="queue {list} grid gap-6 rounded pad-8-12" data-testid="queue-{list}">
      <h4 class="flex between weight-650"><span>{t(`sched.${list}`)}</span><b>{queue.counts[i]}</b></h4>
      {#each queue[list].slice(0, SHOWN) as pod (pod.uid)}{@render card(pod, list)}{:else}<p class="muted none leading-tight">{t('sched.empty')}</p>{/each}
      {#if queue.counts[i]! > SHOWN}<p class="muted more text-end">{t('sched.more', { count: queue.counts[i]! - Math.min(SHOWN, queue[list].length) })}</p>{/if}
    </div>
  {/each}
</div>

<style>
  /* Next to the stage there is little room, so the queues are in a row, above the one with the long reasons. */
  @container (max-width: 52rem) {
    .queues {
      grid-template-columns: repeat(3, minmax(0, 1fr));
    }

    .queues > :is(h3, .unschedulable) {
      grid-column: 1 / -1;
    }
  }

  h3 span {
    margin-left: var(--space-4);
    font-weight: 400;
  }

  .queue {
    --tone: var(--blue);
    border: var(--stroke) solid var(--line);
    border-left: 0.25rem solid var(--tone);
    background: color-mix(in srgb, var(--tone) 5%, var(--bar));
  }

  .hand {
    --tone: var(--brass);
  }

  .backoff {
    --tone: var(--amber);
  }

  .permit {
    --tone: var(--teal);
  }

  .nominated {
    --tone: var(--violet);
  }

  .unschedulable {
    --tone: var(--red);
  }

  .pod {
    gap: var(--space-2) var(--space-8);
    padding: var(--space-4) var(--space-8);
    box-shadow: 0 var(--stroke-strong) 0 color-mix(in srgb, var(--tone) 26%, transparent);
    animation: in 260ms ease-out;
  }

  .pod:hover {
    border-color: var(--line-strong);
    background: var(--card-high);
  }

  .in-hand {
    border-color: var(--brass);
    border-width: var(--stroke-strong);
  }

  .name {
    flex: 1 1 14ch;
    font-weight: 600;
  }

  .line {
    width: 100%;
  }

  @keyframes in {
    from {
      opacity: 0;
      translate: -0.6rem 0;
    }
  }

  :global([data-upright]) .queues {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }

  :global([data-upright]) .queues > .backoff {
    grid-column: 1 / -1;
  }
</style>
