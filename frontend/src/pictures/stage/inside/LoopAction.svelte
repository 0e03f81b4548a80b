<!-- One reconciliation of a control loop: observed state, difference, action. -->
<script lang="ts">
  import Ago from '../../../parts/Ago.svelte';
  import LongName from '../../../parts/LongName.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { chooseEvent } from './goto';
  import type { PartOf } from './items';
  import { shortKey } from './loops';

  const { act }: { act: PartOf<'controller'>['acts'][number] } = $props();
</script>

<button class="act grid content-start gap-4 rounded on-chip pad-8" onclick={() => chooseEvent(act.event)} title={t('inside.openEvent')}>
  <span class="flex between min-w-0 gap-12"><b class="mono clip">{shortKey(act.key)}</b><Ago ns={act.t_ns} /></span>
  <span class="step grid break-anywhere keep-words gap-8" style:--hue="var(--teal)"><i class="disc weight-650 hue">1</i><span><b class="hue">{t('inside.observe')}</b> {localize(act.observed)}</span></span>
  <span class="step grid break-anywhere keep-words gap-8" style:--hue="var(--amber)"><i class="disc weight-650 hue">2</i><span><b class="hue">{t('inside.differ')}</b> {localize(act.difference)}</span></span>
  <span class="step grid break-anywhere keep-words gap-8" style:--hue="var(--ok)"><i class="disc weight-650 hue">3</i><span><b class="hue">{t('inside.act')}</b> <LongName text={act.actions.map(localize).join(', ')} />{#if act.acted > act.actions.length}{' '}{t('node.more', { count: act.acted - act.actions.length })}{/if}</span></span>
</button>

<style>
  .act:hover {
    background: var(--card-high);
  }

  .step {
    grid-template-columns: 1.8rem minmax(0, 1fr);
  }
</style>
