<script lang="ts">
  import Facts from '../../../parts/Facts.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import LoopAction from './LoopAction.svelte';
  import { type Loop, shortKey } from './loops';
  import Zones from './Zones.svelte';

  interface Props {
    loop: Loop;
    /** Given for a summary, which has only the latest action: opens the whole loop. */
    onopen?: () => void;
  }

  const DOTS = 12;
  const KINDS = 8;
  const { loop, onopen }: Props = $props();
  const { about, work } = $derived(loop);
  const working = $derived(work?.working ?? []);
  const waiting = $derived(work?.waiting ?? 0);
  const acts = $derived(work?.acts.slice(0, onopen ? 1 : undefined) ?? []);
</script>

<section class={['card column gap-8 sunken', { busy: working.length > 0 }]} data-testid="loop-{loop.name}" data-part="loop-{loop.name}">
  <h3 class="flex between gap-12">
    {#if onopen}<button class="link mono text-start" onclick={onopen}>{loop.name}</button>{:else}<span class="mono">{loop.name}</span>{/if}
    <span class="muted nowrap weight-500 text-16">{t('inside.synced', { count: work ? work.synced + work.failed : 0 })}</span>
  </h3>
  {#if about && !onopen}
    <Facts>
      <dt>{t('inside.loopWatches')}</dt><dd class="mono">{about.watches.slice(0, KINDS).join(', ')}{#if about.watches.length > KINDS}{' '}<span class="muted" title={about.watches.join(', ')}>{t('node.more', { count: about.watches.length - KINDS })}</span>{/if}</dd>
      <dt>{t('inside.loopCompares')}</dt><dd class="keep-words">{localize(about.compares)}</dd>
    </Facts>
  {/if}
  <div class="aligned wrapping gap-4-8">
    <span class="muted">{t('inside.inQueue')}</span>
    <b class="mono">{waiting}</b>
    <span class="dots flex gap-4" aria-hidden="true">{#each { length: Math.min(DOTS, waiting) }, i (i)}<i class="circle"></i>{/each}</span>
    <span class="muted">{t('inside.inWork')}</span>
    <span class="flex wrapping min-w-0 gap-4">{#each working as key (key)}<span class="tag mono clip max-w-full">{shortKey(key)}</span>{:else}<span class="muted">–</span>{/each}</span>
  </div>
  {#if work?.failure}<p class="text-red break-anywhere">{t('inside.loopFails', { error: work.failure })}</p>{/if}
  {#if !onopen && loop.zones.length > 0}<Zones zones={loop.zones} />{/if}
  {#if acts.length > 0}
    {#if !onopen}<h4 class="muted weight-600">{t('inside.recentActions')}</h4>{/if}
    <div class={['grid gap-8', { tiles: !onopen }]}>{#each acts as act (act.event)}<LoopAction {act} />{/each}</div>
  {:else if !work?.failure}
    <p class="muted break-anywhere">{work?.last_key ? t('inside.noDifference', { key: shortKey(work.last_key) }) : t('inside.noDifferenceYet')}</p>
  {/if}
  {#if work && work.failed > 0}<p class="muted">{t('inside.retries', { count: work.failed })}</p>{/if}
</section>

<style>
  .busy {
    border-color: var(--brass);
    background: color-mix(in srgb, var(--brass) 8%, var(--card));
  }

  .dots {
    margin-right: auto;
  }

  .dots i {
    width: 0.7rem;
    height: 0.7rem;
    background: var(--amber);
  }
</style>
