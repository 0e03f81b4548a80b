<script lang="ts">
  import Icon from '../Icon.svelte';
  import { t, tryText } from '../../text/index.svelte';
  import '../../text/later';
  import type { PreemptionView, VictimView } from '../../wire';
  import { shortPod } from './why';

  const { room }: { room: PreemptionView } = $props();
  const others = $derived(room.candidates.filter((one) => one.node !== room.node));
</script>

{#snippet pods(list: readonly VictimView[], stays: boolean)}
  {#each list as one (one.pod)}<span class={['tag', { stays }]}><Icon name={stays ? 'tick' : 'cross'} size={0.9} tone={stays ? 'ok' : 'red-ink'} /><span class="mono name">{shortPod(one.pod)}</span> <span class="muted">{t('sched.priority', { value: one.priority })}</span></span>{/each}
{/snippet}

<div class="card" data-testid="preemption">
  <p class="row"><b class="weight-650">{t('evict.title', { node: room.node })}</b></p>
  <dl class="grid gap-4-16 above-6">
    <dt class="muted">{t('evict.victims')}</dt>
    <dd class="flex wrapping gap-4-8">{@render pods(room.victims, false)}</dd>
    {#if room.reprieved.length > 0}<dt class="muted">{t('evict.reprieved')}</dt><dd class="flex wrapping gap-4-8">{@render pods(room.reprieved, true)}</dd>{/if}
    {#if room.budget_violations > 0}<dt class="muted">{t('evict.budgets')}</dt><dd class="text-red flex wrapping gap-4-8">{t('evict.violations', { count: room.budget_violations })}</dd>{/if}
    {#if others.length > 0}
      <dt class="muted">{t('evict.others')}</dt>
      <dd class="others flex wrapping gap-4-8">
        {#each others as one (one.node)}
          <span class="other"><span class="mono">{one.node}</span>: {#each one.victims as victim, i (victim.pod)}{i > 0 ? ', ' : ''}{shortPod(victim.pod)}{/each}{#if one.why_not}{' '}<span class="muted">({tryText(`evict.why.${one.why_not}`, one.why_not)})</span>{/if}</span>
        {/each}
      </dd>
    {/if}
  </dl>
</div>

<style>
  .card {
    border: var(--stroke) solid color-mix(in srgb, var(--violet) 60%, var(--line));
    background: color-mix(in srgb, var(--violet) 7%, var(--card));
  }

  dl {
    grid-template-columns: auto minmax(0, 1fr);
  }

  .tag {
    border: var(--stroke) solid color-mix(in srgb, var(--red) 50%, var(--line));
  }

  .tag .name {
    text-decoration: line-through;
    text-decoration-color: var(--red);
  }

  .stays {
    border-color: var(--line);
  }

  .stays .name {
    text-decoration: none;
  }

  .others {
    flex-direction: column;
  }
</style>
