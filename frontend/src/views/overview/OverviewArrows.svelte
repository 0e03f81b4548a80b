<!-- The numbered arrows of the Overview. Where there is none, the standing watches and the heartbeats are drawn faintly. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import ArrowLabel from '../../pictures/figure/ArrowLabel.svelte';
  import ArrowLine from '../../pictures/figure/ArrowLine.svelte';
  import { useFit } from '../../pictures/figure/fit.svelte';
  import { pathOf, type Point, rectIn } from '../../pictures/figure/geometry';
  import Opener from '../../pictures/figure/Opener.svelte';
  import Traveller from '../../pictures/figure/Traveller.svelte';
  import { widthOf } from '../../parts/ends';
  import { store } from '../../state/store.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Arrow } from '../../wire';
  import { API, type Course, courseOf, type Exchange, type Plan, sidesOf } from './arrows';

  /** `root`: has the boxes. `watchers`: the roles whose standing watches are drawn. */
  const {
    root,
    exchanges,
    watchers,
    isFlat,
  }: { root: HTMLElement; exchanges: readonly Exchange[]; watchers: readonly string[]; isFlat: boolean } = $props();
  const [NUMBER_EM, LETTER_EM] = [3, 0.53];
  const fit = useFit();
  let courses = $state.raw(new Map<string, Course | null>());
  let lostLines = $state.raw<{ arrow: Arrow; points: Point[] }[]>([]);
  let standing = $state.raw<{ role: string; points: Point[] }[]>([]);
  const keyOf = ({ arrow }: Exchange) => `${arrow.source}>${arrow.target}`;
  /** A renewed Lease is a kubelet's heartbeat. */
  const beatOf = (role: string) => store.table('node').get(`node/${role.split('/')[0]}`)?.lease_renewed_ns ?? 0;

  function labelOf({ arrow, brief }: Exchange, { room = Infinity }: Course): Arrow['label'] {
    if (fit.upright || !isFlat) return fit.upright ? '' : arrow.label;
    return (NUMBER_EM + widthOf(brief) * LETTER_EM) * fit.em < room ? brief : '';
  }

  function measure(): void {
    const things = new Map(
      [...root.querySelectorAll<HTMLElement>('[data-thing]')].map((thing) => [thing.dataset['thing'], thing]),
    );
    const plan: Plan = {
      rectOf: (id) => (things.has(id) ? rectIn(things.get(id)!, root) : undefined),
      em: fit.em,
      upright: fit.upright,
      isFlat,
    };
    courses = new Map(exchanges.map((each) => [keyOf(each), courseOf(each.arrow, each.ends, plan)]));
    lostLines = exchanges.flatMap(({ arrow, lost }) =>
      (courseOf(arrow, lost, plan)?.lines ?? []).map((points) => ({ arrow, points })),
    );
    const taken = new Set(exchanges.flatMap(({ ends, lost }) => [...ends, ...lost].flat()));
    standing = watchers
      .filter((role) => !taken.has(role))
      .flatMap(
        (role) => courseOf(sidesOf(API, role), [[API, role]], plan)?.lines.map((points) => ({ role, points })) ?? [],
      );
  }

  $effect(() => {
    void [fit.layouts, exchanges, watchers];
    untrack(measure);
  });
</script>

<svg class="fig-lines cover h-full w-full no-pointer" aria-hidden="true">
  <g class="standing" stroke-width={fit.em * 0.1} stroke-dasharray="{fit.em * 0.15} {fit.em * 0.35}">
    {#each standing as { role, points } (role)}<path d={pathOf(points)} data-watch={role} />{/each}
  </g>
  {#each lostLines as { arrow, points }, index (index)}
    <ArrowLine arrow={{ ...arrow, tone: 'bad', refused: true }} {points} />
  {/each}
  {#each exchanges as each (keyOf(each))}
    {#each courses.get(keyOf(each))?.lines ?? [] as points, index (index)}<ArrowLine
        arrow={each.arrow}
        {points}
      />{/each}
  {/each}
</svg>
{#each standing.filter(({ role }) => role.includes('/')) as { role, points } (role)}<Traveller
    points={points.toReversed()}
    beat={beatOf(role)}
    tone="blue"
    faint
  />{/each}
{#each exchanges as each (keyOf(each))}
  {@const course = courses.get(keyOf(each))}
  {#if course}
    <div
      class="fig-loose"
      style:translate="calc({course.label.x}px - {course.align.x * 100}%) calc({course.label.y}px - {course.align.y *
        100}%)"
      class:wide={isFlat || /manager|workers/.test(keyOf(each))}
      data-testid="hop-{keyOf(each)}"
    >
      <ArrowLabel arrow={{ ...each.arrow, label: labelOf(each, course) }} />
      <Opener address="event:{each.event}" name="{each.arrow.number} {localize(each.arrow.label)}" />
    </div>
  {/if}
{/each}

<style>
  .standing {
    stroke: var(--teal);
    opacity: 0.55;
  }

  .wide {
    --label-width: 21em;
  }
</style>
