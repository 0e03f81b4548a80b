<!-- A square for each wanted Pod: full if it is ready, crossed if it is in trouble, and dashed otherwise. -->
<script lang="ts">
  import { podBox } from '../../../pictures/figure/make';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import type { PodRecord } from '../../../wire';
  import { isWell } from './rows';

  /** `room`: its width in em. `spare`: further places that could be filled. */
  const {
    pods,
    wanted,
    room,
    isOld = false,
    spare = 0,
  }: { pods: readonly PodRecord[]; wanted: number; room: number; isOld?: boolean; spare?: number } = $props();
  const [PITCH, THINNEST] = [1.15, 0.3];
  const lookOf = (pod: PodRecord) => (isWell(pod) ? 'ready' : podBox(pod).tone === 'bad' ? 'bad' : 'wanted');
  const count = $derived(Math.max(wanted, pods.length));
  const pitch = $derived(Math.min(PITCH, room / (count + spare)));
  const ready = $derived(pods.filter(isWell).length);
</script>

<span class={['flex rigid', { old: isOld }]} style:--pitch="{pitch}em" data-testid="squares" data-ready={ready}>
  {#if pitch < THINNEST}
    <i class="ready" style:width="{(room * ready) / (count + spare)}em"></i>
    <i class="wanted" style:width="{(room * (count - ready)) / (count + spare)}em"></i>
  {:else}
    {#each Array(count + spare).keys() as at (at)}
      {const look = $derived(pods[at] ? lookOf(pods[at]) : at < count ? 'wanted' : 'spare')}
      <i class="centered {look}">
        {#if look === 'bad' && pitch === PITCH}<Sign name="cross" />{/if}
      </i>
    {/each}
  {/if}
</span>

<style>
  i {
    width: calc(var(--pitch) * 0.85);
    height: 0.98em;
    margin-right: calc(var(--pitch) * 0.15);
    border: 0.1em solid var(--line);
    border-radius: 0.2em;
  }

  .ready {
    border-color: var(--app);
    background: var(--app);
  }

  .old {
    --app: var(--line-strong);
  }

  .wanted {
    border: 0.12em dashed var(--app);
  }

  .bad {
    --hue: var(--red-ink);
    border-color: var(--hue);
    background: color-mix(in srgb, var(--red) 20%, var(--card));
  }
</style>
