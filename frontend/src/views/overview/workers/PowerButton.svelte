<script lang="ts">
  import { fault } from '../../../actions/actions';
  import Icon from '../../../parts/Icon.svelte';
  import { presentation } from '../../../settings/presentation.svelte';
  import { access } from '../../../state/access.svelte';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import type { HostRecord } from '../../../wire';

  const { host }: { host: HostRecord } = $props();
  /** While an animation is behind the run, a click acts on the machine as it is by now. */
  const isUp = $derived.by(() => {
    const latest = store.isBehind ? store.recording.live.at(host.id, store.endNs) : host;
    return latest?.type === 'host' ? latest.up : host.up;
  });
  const label = $derived(t(isUp ? 'overview.crash' : 'overview.start', { name: host.name }));
</script>

{#if presentation.hasControls && access.actsHere && !host.deleted && access.may(isUp ? 'faults' : 'repair')}
  <button
    class="relative centered rigid push-end border rounded {isUp ? 'muted' : 'on-brass'}"
    aria-label={label}
    title={label}
    disabled={store.restoring}
    data-testid="power-{host.name}"
    onclick={() => fault({ fault: isUp ? 'crash-host' : 'restart-host', host: host.name })}
  >
    <Icon name="power" size={1.15} />
  </button>
{/if}

<style>
  button {
    width: max(24px, 1.8em);
    height: max(24px, 1.8em);
    pointer-events: auto;
  }

  .muted:hover {
    border-color: var(--red);
    color: var(--red-ink);
  }

  :global([data-phone]) button::after {
    position: absolute;
    inset: calc(50% - var(--touch) / 2);
    content: '';
  }
</style>
