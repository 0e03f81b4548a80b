<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import type { PartOf } from './items';

  const { container }: { container: PartOf<'sandbox'>['containers'][number] } = $props();
  const failed = $derived(container.state === 'exited' && container.exit_code !== 0);
  const tone = $derived(failed ? 'red-ink' : container.state === 'running' ? 'ok' : container.state === 'created' ? 'amber' : 'grey');
</script>

<div class="container grid items-center rounded on-chip edged" style:--hue="var(--{tone})">
  <Icon name={container.state === 'running' ? 'tick' : failed ? 'cross' : container.state === 'created' ? 'arc' : 'minus'} size={1.1} {tone} />
  <b class="mono clip">{container.name}</b>
  <span class="hue weight-600">{t(`inside.container.${container.state as 'running'}`)}{#if container.state === 'exited'}{' · '}{container.reason || container.exit_code}{/if}</span>
  <span class="muted">{t('node.ago', { time: secondsText(store.second * 1e9 - container.since_ns) })}</span>
  <span class="image mono muted clip" title={container.image}>{container.image.replace(/^docker\.io\/(library\/)?/, '')}</span>
  <span class="mono muted">{container.id}</span>
  {#if container.attempt > 0}<span class="again text-amber from-second">{t('inside.startNumber', { count: container.attempt + 1 })}</span>{/if}
</div>

<style>
  .container {
    grid-template-columns: 1.2rem minmax(0, 1fr) auto auto;
    gap: var(--space-2) var(--space-8);
    padding: var(--space-6) var(--space-12);
  }

  .image {
    grid-column: 2 / 4;
  }
</style>
