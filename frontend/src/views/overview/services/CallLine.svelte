<!-- The requests to a Service: solid once some were seen, and red while they fail. -->
<script lang="ts">
  import ArrowLine from '../../../pictures/figure/ArrowLine.svelte';
  import { middle, type Rect } from '../../../pictures/figure/geometry';
  import { arrow } from '../../../pictures/figure/make';
  import Traveller from '../../../pictures/figure/Traveller.svelte';
  import { failedSinceUp } from '../../../pictures/services/services';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import { firstFitting, rect, rightOf, styleOf } from '../layout/rects';
  import { useMap } from '../map.svelte';

  const { service, from, to }: { service: string; from: Rect; to: Rect } = $props();
  const map = useMap();
  const place = $derived(rect(rightOf(from), middle(to).y, to.x - rightOf(from), 0));
  const count = $derived(
    [...store.table('traffic').values()].reduce((sum, way) => sum + (way.service === service ? way.count : 0), 0),
  );
  const downtimes = $derived([...store.table('downtime').values()].filter((each) => each.service === service));
  const trouble = $derived(downtimes.find(({ until_ns }) => until_ns === null)?.state);
  const failed = $derived(failedSinceUp(downtimes));
  const tone = $derived(failed > 0 && trouble !== 'partly' ? 'bad' : count > 0 ? 'pink' : 'plain');
  const points = $derived([
    { x: 0, y: 0 },
    { x: place.w * map.plan.em, y: 0 },
  ]);
</script>

<div class="absolute" style={styleOf(place)} data-testid="calls-{service}" data-failed={failed}>
  <svg class="fig-lines absolute" width="1" height="1" aria-hidden="true">
    <ArrowLine
      arrow={arrow('', service, {
        tone: tone === 'bad' ? tone : 'plain',
        dashed: count === 0,
        refused: failed > 0 && trouble === 'down',
      })}
      {points}
    />
  </svg>
  {#if failed > 0}<span class="minor absolute nowrap weight-600 text-red">
      {firstFitting([t('apps.failed', { count: failed })], place.w - 1)}
    </span>{/if}
  <Traveller points={[points[0]!, { x: (place.w - 1.2) * map.plan.em, y: 0 }]} beat={count} {tone} />
</div>

<style>
  span {
    bottom: 0.6em;
    left: 45%;
    font-variant-numeric: tabular-nums;
    translate: -50% 0;
  }
</style>
