<script lang="ts">
  import { Loader } from '../../inspector/loader.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { api } from '../../state/api';
  import { reducedMotion } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import type { ClusterLosses } from '../../wire';
  import { endOf, type Role, stateAt, strokes } from './sizes';

  /** Virtual seconds in one real second: the longest simulation takes ten seconds. */
  const PACE = 2.5;
  const WIDE = 1000;
  const loader = new Loader<ClusterLosses[]>();
  $effect(() => void loader.ask('losses', api.losses));
  const clusters = $derived(loader.value ?? []);
  const end = $derived(endOf(clusters));
  let now_ns = $state(0);
  let playing = $state(!reducedMotion());

  $effect(() => {
    if (clusters.length > 0 && reducedMotion()) now_ns = end;
  });

  $effect(() => {
    if (!playing || clusters.length === 0) return;
    let last = performance.now();
    let handle = requestAnimationFrame(function next(at) {
      now_ns = Math.min(end, now_ns + Math.max(0, at - last) * 1e6 * PACE);
      last = at;
      if (now_ns < end) handle = requestAnimationFrame(next);
      else playing = false;
    });
    return () => cancelAnimationFrame(handle);
  });

  function toggle(): void {
    if (!playing && now_ns >= end) now_ns = 0;
    playing = !playing;
  }

  function verdict(cluster: ClusterLosses): string {
    const { lost, led, quorum } = stateAt(cluster, now_ns);
    return t(quorum ? (led ? 'raft.sizes.goesOn' : 'raft.sizes.choosing') : 'raft.sizes.stopped', { lost });
  }

  const MARKS: Partial<Record<Role, 'star' | 'cross' | 'question'>> = {
    leader: 'star', down: 'cross', candidate: 'question', 'pre-candidate': 'question',
  };
</script>

<section class="sizes scroll grid content-start h-full keep-words gap-16" aria-label={t('raft.sizes.title')} data-testid="sizes">
  <header class="flex between items-start gap-24">
    <div>
      <h2>{t('raft.sizes.title')}</h2>
      <p class="muted leading-wide above-4">{t('raft.sizes.lead')}</p>
    </div>
    <a class="button rigid" href="#/raft">{t('raft.sizes.back')}</a>
  </header>
  {#if clusters.length === 0}
    <p class="muted" role="status">{loader.failed || t('raft.sizes.working')}</p>
  {:else}
    <div class="toolbar">
      <button class="button" onclick={toggle} data-testid="sizes-play"><Icon name={playing ? 'pause' : 'play'} fill size={1} />{t(playing ? 'raft.sizes.pause' : 'raft.sizes.play')}</button>
      <input class="grow" type="range" min="0" max={end} step="50000000" value={now_ns} aria-label={t('raft.sizes.time')} data-testid="sizes-time"
        oninput={(event) => { playing = false; now_ns = Number(event.currentTarget.value); }} />
      <span class="mono text-end">{(now_ns / 1e9).toFixed(1)} s</span>
    </div>
    <table class="table">
      <thead>
        <tr>
          <th class="pad-8-16" scope="col">{t('raft.sizes.size')}</th>
          <th scope="col" class="wide w-full pad-8-16">{t('raft.sizes.writes')}</th>
          <th class="pad-8-16" scope="col">{t('raft.sizes.result')}</th>
        </tr>
      </thead>
      <tbody>
        {#each clusters as cluster (cluster.members)}
          {const current = $derived(stateAt(cluster, now_ns))}
          <tr class={{ even: cluster.members % 2 === 0 }} data-testid="size-{cluster.members}" data-over={current.over} data-lost={current.lost}>
            <th class="nowrap pad-8-16" scope="row"><b class="text-24">{cluster.members}</b><span class="muted">{t('raft.sizes.needed', { needed: cluster.needed })}</span></th>
            <td class="pad-8-16">
              <div class="story grid items-center gap-16">
                <div class="members flex gap-4" role="img" aria-label={t('raft.sizes.standing', { up: cluster.members - current.lost, all: cluster.members, leader: t(current.led ? 'raft.sizes.led' : 'raft.sizes.unled') })}>
                  {#each current.roles as role, number (number)}
                    {const mark = $derived(MARKS[role])}
                    <span class={role}>{#if mark}<Icon name={mark} fill={mark === 'star'} size={0.95} />{/if}</span>
                  {/each}
                </div>
                <svg class="w-full rounded-small" viewBox="0 0 {WIDE} 24" preserveAspectRatio="none" aria-hidden="true">
                  <clipPath id="told-{cluster.members}"><rect width={(now_ns / end) * WIDE} height="24" /></clipPath>
                  <rect class="ground" width={(cluster.until_ns / end) * WIDE} height="24" />
                  <g clip-path="url(#told-{cluster.members})">
                    <rect class="stopped" x={((cluster.losses_ns.at(-1) ?? 0) / end) * WIDE} width={((cluster.until_ns - (cluster.losses_ns.at(-1) ?? 0)) / end) * WIDE} height="24" />
                    <path class="writes" d={strokes(cluster, end, WIDE)} />
                    {#each cluster.losses_ns as at_ns (at_ns)}<path class="loss" d="M{(at_ns / end) * WIDE} 0v24" />{/each}
                  </g>
                </svg>
              </div>
            </td>
            <td class="result pad-8-16">
              {#if current.over}
                <b class="text-24">{cluster.borne}</b>
                {#if cluster.members % 2 === 0}<span class="muted">{t('raft.sizes.same', { fewer: cluster.members - 1 })}</span>{/if}
              {:else}
                <span class={{ 'text-red': !current.quorum }}>{verdict(cluster)}</span>
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

<style>
  .sizes {
    padding: var(--space-16) var(--space-24);
  }

  header p {
    max-width: 60rem;
  }

  .toolbar .mono {
    min-width: 4rem;
  }

  tbody b {
    margin-right: var(--space-8);
  }

  .even {
    background: color-mix(in srgb, var(--chip) 45%, transparent);
  }

  .story {
    grid-template-columns: 13.5rem minmax(8rem, 1fr);
  }

  .members span {
    display: grid;
    width: 1.65rem;
    height: 1.65rem;
    place-items: center;
    border: var(--stroke-strong) solid var(--violet);
    border-radius: 50%;
    background: var(--card);
  }

  .members .leader {
    border-color: var(--brass);
    background: var(--brass);
    color: var(--on-brass);
  }

  .members .candidate,
  .members .pre-candidate {
    border-color: var(--amber);
    color: var(--amber);
  }

  .members .down {
    border: var(--stroke) dashed var(--red);
    background: none;
    color: var(--red-ink);
  }

  svg {
    height: 2rem;
  }

  .ground {
    fill: var(--chip);
  }

  .stopped {
    fill: color-mix(in srgb, var(--red) 28%, transparent);
  }

  .writes {
    stroke: var(--ok);
    stroke-width: 2;
    vector-effect: non-scaling-stroke;
  }

  .loss {
    stroke: var(--red);
    stroke-width: 3;
    vector-effect: non-scaling-stroke;
  }

  .result {
    min-width: 15rem;
  }
</style>
