<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';

  /** The age of a node's lease, relative to the time after which the node becomes NotReady. */
  const { renewedNs }: { renewedNs: number | null } = $props();
  const ROUND = 2 * Math.PI * 42;
  const settings = $derived(store.table('settings').get('settings'));
  const age = $derived(renewedNs === null ? null : Math.max(0, store.second * 1e9 - renewedNs));
  const left = $derived(age === null || !settings ? 0 : Math.max(0, 1 - age / settings.node_grace_ns));
  const tone = $derived(left > 0.6 ? 'ok' : left > 0.05 ? 'amber' : 'red');
</script>

<div class="dial grid items-center gap-16" style:--hue="var(--{tone})">
  <svg viewBox="-50 -50 100 100" aria-hidden="true">
    <circle r="42" class="all" />
    <circle r="42" class="left" stroke-dasharray="{ROUND * left} {ROUND}" transform="rotate(-90)" />
  </svg>
  <p>
    {#if age === null}{t('inside.noLease')}{:else}<b class="text-18">{t('node.ago', { time: secondsText(age) })}</b> {t('node.lease')}{/if}
    {#if settings}<span class="muted block">{t('inside.leaseHint', { renew: secondsText(settings.lease_renew_ns), grace: secondsText(settings.node_grace_ns) })}</span>{/if}
  </p>
</div>

<style>
  .dial {
    grid-template-columns: 4.5rem minmax(0, 1fr);
  }

  circle {
    fill: none;
    stroke-width: 10;
  }

  .all {
    stroke: var(--line);
  }

  .left {
    stroke: var(--hue);
    transition: stroke-dasharray 300ms;
  }
</style>
