<script lang="ts">
  import { t } from '../../text/index.svelte';
  import type { QuorumRecord } from '../../wire';

  /** How many of all members can reach each other; green if they are a quorum. */
  const { quorum }: { quorum: QuorumRecord } = $props();
  const R = 62;
  const C = 2 * Math.PI * R;
  const all = $derived(quorum.voters.length);
  const together = $derived(quorum.together);
  const gap = $derived(all > 1 ? 10 : 0);
  const piece = $derived(C / Math.max(1, all) - gap);
  const words = $derived(t('raft.quorumOf', { have: together, all, need: quorum.needed }));
</script>

<figure class="centered rigid relative" role="img" aria-label={words} data-testid="quorum-dial" data-up={together} data-need={quorum.needed}>
<svg class="rigid" viewBox="-72 -72 144 144" aria-hidden="true">
  {#each { length: all } as _, i (i)}
    <circle
      r={R}
      class={{ up: i < together, lost: together < quorum.needed }}
      stroke-dasharray="{piece} {C - piece}"
      stroke-dashoffset={-(i * (piece + gap) + gap / 2)}
      transform="rotate(-90)"
    />
  {/each}
</svg>
<p class="count grid text-center leading-tight absolute" aria-hidden="true"><b class="tight">{together}/{all}</b><span class="muted weight-600 tight">{t('raft.quorum')} {quorum.needed}</span></p>
</figure>

<style>
  svg {
    width: 8.5rem;
    height: 8.5rem;
  }

  circle {
    fill: none;
    stroke: var(--line);
    stroke-width: 15;
  }

  .up {
    stroke: var(--ok);
  }

  .up.lost {
    stroke: var(--red);
  }

  b {
    font-size: var(--text-28);
  }
</style>
