<!-- The standing connections of the API server, with the kubelets' heartbeats, and the links that have a fault. -->
<script lang="ts">
  import { pathOf, type Point } from '../../pictures/figure/geometry';
  import Sign from '../../pictures/figure/Sign.svelte';
  import { hueOf } from '../../pictures/figure/tones';
  import Traveller from '../../pictures/figure/Traveller.svelte';
  import { store } from '../../state/store.svelte';
  import { hostOf, inPixels, isInFirstRow, wireOf } from './layout/courses';
  import { API, CLIENT } from './layout/plane';
  import { rightOf } from './layout/rects';
  import { all, steady, useMap } from './map.svelte';
  import { isFaulty, type Machine } from './troubles';

  interface Wire {
    id: string;
    points: Point[];
    tone: Machine['wire'];
    /** Where its fault is marked. */
    mark: Point;
    watches?: boolean;
  }

  const MOST_LINKS = 3;
  const map = useMap();
  const { plan } = $derived(map);
  const taken = $derived(map.played.exchanges.flatMap(({ ends, lost }) => [...ends, ...lost].flat()));
  /** A dead watcher's connection stays open for a while. */
  const isRunning = (role: string) =>
    all('component').some(({ id, name, state }) => (id === role || name === role) && state === 'running');

  function toApi(role: string): Wire {
    const points = wireOf(role, plan);
    const [start, end] = [points.at(-2)!, points.at(-1)!];
    const host = role === CLIENT ? all('host').find((each) => each.role === 'client')?.name : hostOf(role);
    const tone = map.machines.get(host ?? '')?.wire ?? 'plain';
    const mark =
      role === CLIENT
        ? { x: end.x + Math.sign(start.x - end.x) * 1.2, y: end.y }
        : { x: start.x, y: start.y + (start.y < end.y ? 0.35 : 0) };
    return {
      id: role,
      points,
      tone,
      mark,
      watches: tone !== 'bad' && all('watches').some((each) => each.role === role) && isRunning(role),
    };
  }

  /** Those of a worker that has lost the API too would say nothing new. */
  function betweenWorkers(): Wire[] {
    const found = all('link')
      .filter(isFaulty)
      .flatMap(({ id, a, b, cut }): Wire[] => {
        const ends = [a, b].flatMap((name) =>
          map.machines.get(name)?.wire === 'bad' ? [] : (plan.workers.get(name) ?? []),
        );
        const [from, to] = ends.filter((frame) => isInFirstRow(frame, plan)).sort((one, other) => one.x - other.x);
        if (!from || !to) return [];
        const [left, right, y] = [rightOf(from) - 2.5, to.x + 0.9, from.y - 0.6];
        const points = [
          { x: left, y: from.y },
          { x: left, y },
          { x: right, y },
          { x: right, y: to.y },
        ];
        return [{ id, points, tone: cut === 'no' ? 'wait' : 'bad', mark: { x: left + 1.7, y } }];
      });
    return found.length <= MOST_LINKS ? found : [];
  }

  const wires = steady(() => {
    const kubelets = [...plan.workers].filter(
      ([, frame]) => map.hasWorkers && (plan.inside.level !== 'tile' || isInFirstRow(frame, plan)),
    );
    const roles = [...plan.roles.keys()].filter((role) => role !== API && (role === CLIENT || !map.isLeftOut(role)));
    return [...[...roles, ...kubelets.map(([name]) => `${name}/kubelet`)].map(toApi), ...betweenWorkers()];
  });
  /** An arrow takes the place of its wire. Those to the workers share one. */
  const isTaken = (id: string) => taken.some((role) => role === id || (role.includes('/') && id.endsWith('/kubelet')));
  const pathIn = (points: readonly Point[]) => pathOf(inPixels(points, plan.em));
</script>

<svg class="fig-lines overlay" stroke-width={plan.em * 0.11} aria-hidden="true">
  {#each wires() as { id, points, tone, watches } (id)}
    {#if !id.startsWith('link/')}<path
        class={['wire', { unseen: isTaken(id) && tone === 'plain' }]}
        d={pathIn(points)}
        data-wire={id}
        data-watch={watches ? id : undefined}
      />{/if}
    {#if tone !== 'plain'}<path
        d={pathIn(id.startsWith('link/') ? points : points.slice(-2))}
        stroke={hueOf(tone)}
        stroke-dasharray={plan.em * 0.3}
      />{/if}
  {/each}
</svg>
{#each wires() as { id, points, tone, mark, watches } (id)}
  {#if tone !== 'plain'}
    <i
      class="mark absolute centered circle on-card no-pointer"
      style:left="{mark.x}em"
      style:top="{mark.y}em"
      style:--hue={hueOf(tone)}
      data-testid="faulty-{id}"
    >
      <Sign name={tone === 'bad' ? 'cross' : 'dots'} />
    </i>
  {/if}
  {#if watches && id.includes('/') && !map.isLesson && !map.played.isOn && !isTaken(id)}
    <!-- A renewed Lease is a kubelet's heartbeat. -->
    <Traveller
      points={inPixels(points, plan.em).reverse()}
      beat={store.table('node').get(`node/${hostOf(id)}`)?.lease_renewed_ns ?? 0}
      tone="blue"
      faint
    />
  {/if}
{/each}

<style>
  .wire {
    stroke: var(--wire);
  }

  .mark {
    z-index: 1;
    width: 1.4em;
    height: 1.4em;
    margin: -0.7em;
    border: 0.12em solid var(--hue);
  }
</style>
