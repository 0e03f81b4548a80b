<script lang="ts">
  /** The messages of a step, as arrows that stay. */
  import Icon from '../../parts/Icon.svelte';
  import { rem } from '../../pictures/stage/units';
  import { t } from '../../text/index.svelte';
  import type { Point } from './raft';
  import type { Trace } from './traces';

  const { traces, path, w, h }: { traces: readonly Trace[]; path: (source: string, target: string) => [Point, Point] | null; w: number; h: number } = $props();
  /** With more arrows, only the longest of each kind has words. */
  const MOST_WORDED = 3;
  const [WORDS, BEYOND_REPLY] = [125, 56];
  const HUES = { ask: 'violet', granted: 'ok', refused: 'red-ink', append: 'violet', snapshot: 'violet' };

  const arrows = $derived(
    traces
      .flatMap((trace) => {
        const [from, to] = path(trace.source, trace.target) ?? [];
        if (!from || !to) return [];
        const length = Math.hypot(to.x - from.x, to.y - from.y);
        const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length];
        const reach = trace.lost ? length * 0.72 : length;
        const words = trace.lost ? t('raft.trace.lost') : t(`raft.trace.${trace.look}`);
        // The words stand on the outer side of the arrow, clear of the one that comes back; at the picture's edge, above that one's words.
        const [x, y, side] = [from.x + (ux * reach) / 2, from.y + (uy * reach) / 2, -Math.sign(Math.round(uy * 2))];
        const isAtEdge = side !== 0 && (side < 0 ? x : w - x) < WORDS;
        const label = isAtEdge ? { x: x - side * BEYOND_REPLY, y, shift: `${-50 - 50 * side}% -150%` } : { x: x - uy * 9, y: y + ux * 9, shift: `${-50 + 50 * side}% ${-50 + 50 * Math.sign(Math.round(ux * 2))}%` };
        return [{ ...trace, from, reach, words, label, degrees: (Math.atan2(uy, ux) * 180) / Math.PI, hue: `var(--${trace.lost ? 'red-ink' : HUES[trace.look]})` }];
      })
      .sort((a, b) => b.reach - a.reach),
  );
</script>

<svg class="overlay no-pointer" viewBox="0 0 {w} {h}" aria-hidden="true">
  {#each arrows as { source, target, look, lost, from, reach, degrees, hue } (`${source} ${target}`)}
    <g transform="translate({from.x} {from.y}) rotate({degrees})" style:color={hue} data-testid="raft-trace" data-look={lost ? 'lost' : look}>
      <path d="M0 0H{reach - 14}" class={{ lost }} />
      {#if lost}<path d="M{reach - 9} -9l18 18m0 -18l-18 18" />{:else}<path class="head" d="M{reach} 0l-20 -11v22z" />{/if}
    </g>
  {/each}
</svg>
{#each arrows as arrow, index (`${arrow.source} ${arrow.target}`)}
  {#if arrows.length <= MOST_WORDED || arrows.findIndex(({ words }) => words === arrow.words) === index}
    <span class="absolute no-pointer inline-aligned nowrap gap-4 weight-650 text-20 on-ground rounded pad-0-8" style:left={rem(arrow.label.x)} style:top={rem(arrow.label.y)} style:translate={arrow.label.shift} style:color={arrow.hue}>
      {#if arrow.look === 'granted'}<Icon name="tick" size={1.2} />{/if}{arrow.words}
    </span>
  {/if}
{/each}

<style>
  path {
    fill: none;
    stroke: currentcolor;
    stroke-width: 5;
    stroke-linecap: round;
  }

  .lost {
    stroke-width: 3;
    stroke-dasharray: 8 9;
  }

  .head {
    fill: currentcolor;
    stroke: none;
  }
</style>
