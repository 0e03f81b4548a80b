<script lang="ts">
  /** The timer that runs for a node or a Pod, if there is one. */
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';

  /** `address`: "pod:UID" or "host:NAME". `setting`: also names the setting. `brief`: only the time, for small cards. */
  const { address, setting = false, brief = false }: { address: string; setting?: boolean; brief?: boolean } = $props();
  const wait = $derived(address ? store.table('wait').get(`wait/${address}`) : undefined);
</script>

{#if wait}
  {@const length = (wait.due_ns - wait.from_ns) / 1e9}
  {@const left = Math.max(0, Math.min(length, wait.due_ns / 1e9 - store.second))}
  {@const time = t('wait.seconds', { value: Math.floor(left) })}
  {@const text = t(`wait.${wait.kind}`, { time })}
  <span class="countdown weight-600" class:brief role="timer" aria-label={text} title="{text} · {localize(wait.setting)}" data-testid="countdown" data-kind={wait.kind}>
    <span class="time nowrap"><i class="circle" style:--left="{(left / length) * 100}%"></i>{brief ? time : text}</span>
    {#if setting}<span class="mono muted break-anywhere">{localize(wait.setting)}</span>{/if}
  </span>
{/if}

<style>
  .countdown {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 0.6em;
    color: var(--amber);
    font-variant-numeric: tabular-nums;
  }

  .time {
    display: inline-flex;
    align-items: center;
    gap: 0.35em;
  }

  i {
    flex: none;
    width: 1em;
    height: 1em;
    border: 0.1em solid currentcolor;
    background: conic-gradient(currentcolor var(--left), transparent 0);
  }
</style>
