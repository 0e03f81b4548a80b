<!-- One device of a node with its health, and then what the caller adds. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../../../parts/Icon.svelte';
  import { t } from '../../../text/index.svelte';
  import type { PartOf } from './items';

  const { device, children }: { device: PartOf<'devices'>['devices'][number]; children: Snippet } = $props();
</script>

<p class="aligned wrapping gap-4-8">
  <Icon name={device.unknown ? 'question' : device.healthy ? 'tick' : 'cross'} size={1.1} tone={device.unknown ? 'grey' : device.healthy ? 'ok' : 'red-ink'} />
  <b class="mono">{device.name}</b><span class="mono muted">{device.resource}</span>
  {#if device.dra}<span class="tag">{t('inside.dra')}</span>{/if}
  {#if device.unknown}<span class="muted">{t('inside.healthUnknown')}</span>{:else if !device.healthy}<span class="text-red">{t('inside.unhealthy')}</span>{/if}
  {@render children()}
</p>
