<script lang="ts">
  import AidOffer from '../../inspector/AidOffer.svelte';
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText, durationText, secondsText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import Evictions from '../../parts/decision/Evictions.svelte';
  import type { BindingRecord, DecisionRecord, PlacementRecord, PreemptionRecord } from '../../wire';
  import { stopsOf } from './stops';
  import { eventText, stuckEntry, wakersOf, wayInText } from '../../parts/decision/why';

  interface Props {
    decision: DecisionRecord;
    binding: BindingRecord | undefined;
    /** The extension points from Reserve to PostBind, if any plugin runs there. */
    placement: PlacementRecord | undefined;
    /** The preemption of other Pods to make room for this one. */
    room: PreemptionRecord | undefined;
    bound: boolean;
  }
  const { decision, binding, placement, room, bound }: Props = $props();
  const wakers = $derived(decision.selected ? [] : wakersOf(decision.refused_by, decision.scheduler).map(eventText));
  const stuck = $derived(stuckEntry(decision));
  const second = $derived(store.second * 1e9);

  const stops = $derived(stopsOf(decision, placement, binding));
  const began = $derived(stops[0]?.ns ?? 0);
</script>

<div class="grid gap-8">
  {#if decision.preemption}
    <Evictions room={decision.preemption} />
    {#if room}<p class={['muted', { 'text-red': room.state === 'failed' }]} data-testid="making-room"><b class="text-ink weight-650">{t(`sched.room.${room.state}`, { plugin: room.plugin })}</b> {room.reason} <button class="link mono" onclick={() => store.scrubTo(room.began_ns)}>{clockText(room.began_ns)}</button>{#if room.ended_ns !== null}{' '}+{durationText(room.ended_ns - room.began_ns)}{/if}</p>{/if}
  {/if}
  {#if decision.way_in}
    <p class="notice brass way flex gap-8" data-testid="way-in"><Icon name="bolt" size={1.2} /><span>{wayInText(decision.way_in)}</span></p>
  {:else if !decision.selected && !access.may('why')}<AidOffer aid="why" />
  {/if}
  {#if wakers.length > 0}
    <p class="muted"><b class="text-ink weight-650">{t('why.back')}</b> {wakers.join(' · ')}{#if stuck}, {t('sched.retryIn', { time: secondsText(Math.max(0, stuck.due_ns - second)) })}{/if}</p>
  {/if}
  {#if !decision.selected}<p class="muted"><b class="text-ink weight-650">{t('sched.message')}</b> <span class="said break-anywhere">{decision.message}</span></p>{/if}
  {#if bound && stops.length > 0}
    <div class="toolbar card" data-testid="binding">
      <b class="text-ink weight-650">{t('sched.binding')}</b>
      <ol class="flex wrapping gap-4-8">
        {#each stops as stop, i (i)}
          <li class={['aligned gap-8', { bad: stop.bad, waits: stop.ns === null }]}>
            {#if i > 0}<span class="gap muted nowrap">{stop.ns !== null ? `+${durationText(stop.ns - began)}` : '…'}</span>{/if}
            <span class="dot circle" aria-hidden="true"></span>
            <span>
              {#if stop.event !== null}<button class="link" onclick={() => route.choose({ kind: 'event', id: stop.event! })}>{stop.text}</button>{:else}{stop.text}{/if}
              {#if stop.detail}<span class="muted">{stop.detail}</span>{/if}
              {#if i === 0}<span class="mono muted">{clockText(stop.ns ?? 0)}</span>{/if}
            </span>
          </li>
        {/each}
      </ol>
      {#if binding?.message}<p class="text-red said break-anywhere">{binding.message}</p>{/if}
    </div>
  {/if}
</div>

<style>
  b {
    margin-right: var(--space-6);
  }

  .way {
    font-weight: 600;
  }

  .way :global(svg) {
    margin-top: 0.1em;
    color: var(--brass);
  }

  .bad {
    color: var(--red-ink);
  }

  li {
    animation: come 300ms ease-out;
  }

  .gap::before,
  .gap::after {
    content: '';
    display: inline-block;
    width: 1rem;
    height: var(--stroke);
    margin: 0 var(--space-6);
    vertical-align: 0.3em;
    background: var(--line-strong);
  }

  .dot {
    width: 0.7rem;
    height: 0.7rem;
    background: var(--blue);
  }

  li:last-child .dot {
    background: var(--brass);
  }

  .bad .dot {
    background: var(--red) !important;
  }

  .waits .dot {
    background: none !important;
    border: var(--stroke-strong) dashed var(--grey);
  }

  @keyframes come {
    from {
      opacity: 0;
      translate: -0.6rem 0;
    }
  }
</style>
