<script lang="ts">
  /** The timer that runs for a node or a Pod, if there is one. */
  import { isUnseen } from './Unseen.svelte';
  import { shownWait } from '../player/shownWait';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';

  /** `address`: "pod:UID" or "host:NAME". `brief`: only the time, for small cards. `onEdge`: on the upper edge of a card. */
  const { address, brief = false, onEdge = false }: { address: string; brief?: boolean; onEdge?: boolean } = $props();
  /** Then it takes the room of any timer of the step, at its beginning. */
  const reserves = isUnseen();
  const wait = $derived(address ? (reserves ? store.stepTables : [store]).map((each) => shownWait(address, each)).findLast(Boolean) : undefined);
</script>

{#if wait}
  {const length = $derived((wait.due_ns - wait.from_ns) / 1e9)}
  {const left = $derived(reserves ? length : Math.max(0, Math.min(length, wait.due_ns / 1e9 - store.second)))}
  {const time = $derived(t('wait.seconds', { value: Math.floor(left) }))}
  {const text = $derived(t(`wait.${wait.kind}`, { time }))}
  <span class={['countdown nowrap weight-600', { edge: onEdge }]} role="timer" aria-label={text} title="{text} · {localize(wait.setting)}" data-testid="countdown" data-kind={wait.kind}>
    <i class="circle" style:--left="{(left / length) * 100}%"></i>{brief ? time : text}
  </span>
{/if}

<style>
  .countdown {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 0.35em;
    color: var(--amber);
    font-variant-numeric: tabular-nums;
  }

  .edge {
    position: absolute;
    top: 0;
    left: 50%;
    padding-inline: 0.5em;
    border: 0.1em solid currentcolor;
    border-radius: var(--radius-pill);
    background: var(--card);
    translate: -50% -60%;
  }

  i {
    flex: none;
    width: 1em;
    height: 1em;
    border: 0.1em solid currentcolor;
    background: conic-gradient(currentcolor var(--left), transparent 0);
  }
</style>
