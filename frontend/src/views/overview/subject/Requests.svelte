<!-- The requests of a Service on their way to its Pods. A dot travels whenever one has ended there. -->
<script lang="ts">
  import { middle, pathOf, type Point, type Rect } from '../../../pictures/figure/geometry';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { hueOf } from '../../../pictures/figure/tones';
  import Traveller from '../../../pictures/figure/Traveller.svelte';
  import { store } from '../../../state/store.svelte';
  import { inPixels, isInFirstRow } from '../layout/courses';
  import { bottomOf, rightOf, within } from '../layout/rects';
  import { all, steady, useMap } from '../map.svelte';
  import { feedOf } from './feeds';

  /** `source`: the box from which the lines start. If it `isLow`, another may be above it, so they leave at its side. */
  const { service, source, isLow }: { service: string; source: Rect; isLow: boolean } = $props();
  const [MOST_LINES, BESIDE] = [24, 0.2];
  const map = useMap();
  const { plan } = $derived(map);
  const record = $derived(store.table('availability').get(`availability/${service}`));
  const start = $derived({ x: middle(source).x, y: source.y });
  const lead = $derived.by(() => {
    if (!isLow) return [start, { x: start.x, y: plan.laneY }];
    const [x, { y }] = [rightOf(source), middle(source)];
    return [
      { x, y },
      { x: x + BESIDE, y },
      { x: x + BESIDE, y: plan.laneY },
    ];
  });
  /** Other workers would be in the way of the lines; then only their ends are marked. */
  const hasLines = $derived([...plan.workers.values()].every((frame) => isInFirstRow(frame, plan)));

  const feeds = steady(() => {
    const [answering, silent] = [record?.answering ?? [], record?.silent ?? []];
    return [...silent, ...answering]
      .slice(0, MOST_LINES)
      .flatMap((uid) => {
        const node = store.table('pod').get(`pod/${uid}`)?.node ?? '';
        const [frame, slot] = [plan.workers.get(node), map.slotOf(uid, node)];
        if (!frame || !slot || slot === frame) return [];
        const isDot = map.seatsOf(node).form.level === 'dot';
        const area = within(frame, plan.inside.pods);
        const own: Point[] = !hasLines
          ? [{ x: isDot ? rightOf(slot) : middle(slot).x, y: bottomOf(slot) }]
          : feedOf(slot, area, plan.laneY);
        const points = hasLines ? [...lead, ...own] : own;
        return [{ uid, points, end: points.at(-1)!, fails: silent.includes(uid) }];
      })
      .reverse();
  });
  const ways = $derived(all('traffic').filter((way) => way.service === service));
  const countAt = (uid: string) => ways.reduce((sum, way) => sum + (way.server === `pod:${uid}` ? way.count : 0), 0);
  const isRefused = $derived(!!record && record.state === 'down' && !record.is_starting && feeds().length === 0);
  const pathIn = (points: readonly Point[]) => pathOf(inPixels(points, plan.em));
</script>

{#snippet mark({ x, y }: Point, fails: boolean, uid: string)}
  <i
    class={['end absolute centered circle no-pointer', { fails }]}
    style:left="{x}em"
    style:top="{y}em"
    data-testid="request-end"
    data-to={uid}
    data-fails={fails}
  >
    {#if fails}<Sign name="cross" />{/if}
  </i>
{/snippet}

{#if hasLines}
  <svg class="fig-lines overlay" stroke-width={plan.em * 0.16} aria-hidden="true">
    {#each feeds() as { uid, points, fails } (uid)}
      <path d={pathIn(points)} stroke={hueOf('pink')} />
      {#if fails}<path d={pathIn(points.slice(-2))} stroke={hueOf('bad')} />{/if}
    {/each}
  </svg>
  {#each feeds() as { uid, points, fails } (uid)}
    <Traveller points={inPixels(points, plan.em)} beat={countAt(uid)} tone={fails ? 'bad' : 'pink'} />
  {/each}
{/if}
{#each feeds() as { uid, end, fails } (uid)}{@render mark(
    { x: end.x, y: end.y + (fails && hasLines ? 0.4 : 0) },
    fails,
    uid,
  )}{/each}
{#if isRefused}{@render mark({ x: start.x, y: start.y - 0.45 }, true, '')}{/if}

<style>
  .end {
    width: 0.6em;
    height: 0.6em;
    background: var(--pink);
    translate: -50% -50%;
  }

  .fails {
    --hue: var(--card);
    width: 1.2em;
    height: 1.2em;
    background: var(--red-ink);
  }
</style>
