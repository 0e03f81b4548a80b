<!-- The numbered arrows of the map. -->
<script lang="ts">
  import { fade } from 'svelte/transition';
  import ArrowLabel from '../../pictures/figure/ArrowLabel.svelte';
  import ArrowLine from '../../pictures/figure/ArrowLine.svelte';
  import Opener from '../../pictures/figure/Opener.svelte';
  import { reducedMotion } from '../../settings/settings.svelte';
  import { traces } from '../../state/traces.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Exchange } from './arrows';
  import { type Course, courseOf, inPixels } from './layout/courses';
  import { CONTROLLERS } from './layout/plane';
  import { firstFitting } from './layout/rects';
  import { useMap } from './map.svelte';

  const FADES_MS = 600;
  const map = useMap();
  const { plan } = $derived(map);
  const fading = () => ({ duration: reducedMotion() ? 0 : FADES_MS });
  const keyOf = ({ arrow }: Exchange) => `${arrow.source}>${arrow.target}`;
  const coursesOf = (ends: Exchange['ends']) =>
    ends.flatMap(([source, target]) => courseOf(source, target, plan) ?? []);
  /** Workers without parts have no arrow to their runtime, which must leave no gap in the numbers. */
  const exchanges = $derived(
    map.played.exchanges
      .filter(({ ends }) => coursesOf(ends).length > 0)
      .map((each, at, all) => ({
        ...each,
        arrow: { ...each.arrow, number: all.length === 1 && map.focus && !plan.isUpright ? 0 : at + 1 },
      })),
  );

  function labelOf({ labels }: Exchange, course: Course): string {
    const isAlone = exchanges.every(({ arrow }) => [arrow.source, arrow.target].includes(CONTROLLERS));
    const isTall = course.isTall || (isAlone && course.side === 1);
    const last = labels.at(-1) ?? '';
    const wordings = [
      labels.join(', '),
      labels.join('\n'),
      last,
      last.replace(' ', '\n'),
      last.split('\u00a0')[0]!,
      last.replace(/^change /, ''),
      last.split(/:? /)[0]!,
    ];
    return (
      firstFitting(
        wordings.filter((each) => isTall || !each.includes('\n')),
        course.room,
      ) ?? ''
    );
  }
</script>

{#if !traces.areFaded}
  <div out:fade={fading()}>
    <svg class="fig-lines overlay" aria-hidden="true">
      {#each exchanges as each (keyOf(each))}
        <g out:fade={fading()}>
          {#each coursesOf(each.lost) as { points }, at (at)}
            <ArrowLine arrow={{ ...each.arrow, tone: 'bad', refused: true }} points={inPixels(points, plan.em)} />
          {/each}
          {#each coursesOf(each.ends) as { points }, at (at)}<ArrowLine
              arrow={each.arrow}
              points={inPixels(points, plan.em)}
            />{/each}
        </g>
      {/each}
    </svg>
    {#each exchanges as each (keyOf(each))}
      {const [course] = $derived(coursesOf(each.ends))}
      {#if course}
        <div
          class={['label fig-loose', { beside: course.side }]}
          style:translate="calc({course.label.x}em - {course.align * 100}%) calc({course.label.y}em - {50 -
            50 * (course.side ?? 0)}%)"
          data-testid="hop-{keyOf(each)}"
        >
          <ArrowLabel arrow={{ ...each.arrow, label: labelOf(each, course) }} />
          <Opener address="event:{each.event}" name="{each.arrow.number} {localize(each.arrow.label)}" />
        </div>
      {/if}
    {/each}
  </div>
{/if}

<style>
  .label {
    --label-width: none;
    line-height: 1.1;
  }

  .beside > :global(.fig-label) {
    padding: 0.15em 0;
    background: none;
  }
</style>
