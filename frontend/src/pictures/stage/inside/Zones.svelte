<!-- The zones as the node lifecycle controller judges them, and how fast it evicts their nodes. -->
<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { t } from '../../../text/index.svelte';
  import type { Loop } from './loops';

  const { zones }: { zones: Loop['zones'] } = $props();
</script>

<table class="table" data-testid="zones" data-part="zones">
  <thead><tr><th>{t('inside.zone')}</th><th>{t('inside.zoneReady')}</th><th>{t('inspect.state')}</th><th>{t('inside.evictionRate')}</th></tr></thead>
  <tbody>
    {#each zones as zone, i (i)}
      {const normal = $derived(zone.state === 'Normal')}
      <tr>
        <td class="mono nowrap">{zone.name || t('inside.noZone')}</td>
        <td class="mono">{zone.ready}/{zone.ready + zone.not_ready}</td>
        <td><span class={['inline-aligned nowrap mono gap-4', { 'text-ok': normal, 'text-red': !normal }]}><Icon name={normal ? 'tick' : 'cross'} size={1.1} />{zone.state}</span></td>
        <td class="keep-words">{zone.eviction_period_ns > 0 ? t('inside.evictsEvery', { rate: 1e9 / zone.eviction_period_ns }) : t('inside.evictsNot')}</td>
      </tr>
    {/each}
  </tbody>
</table>
