<!-- The button that labels the map's symbols, and the labels. An audience cannot hover. -->
<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { presentation } from '../../../settings/presentation.svelte';
  import { access } from '../../../state/access.svelte';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import { bottomOf, styleOf } from '../layout/rects';
  import { useMap } from '../map.svelte';
  import { isHealthy } from '../workers/pods';
  import { workloadAt } from './focus';
  import { labelsOf } from './labelPlaces';
  import { rowsOf } from './rows';

  const map = useMap();
  const { plan } = $derived(map);
  let isOn = $state(false);
  const labels = $derived.by(() => {
    if (!isOn) return [];
    const pods = [...plan.workers.keys()].flatMap((name) => {
      const { pods, slots } = map.seatsOf(name);
      const highest = slots.findLast((uid) => pods.some((pod) => pod.uid === uid));
      return (highest && map.slotOf(highest, name)) || [];
    });
    const services = map.serviceRow().filter(({ service }) => service);
    const { focus } = map;
    const workload = focus && workloadAt(focus.workload, store);
    const rows = workload ? rowsOf(workload, focus, false, store) : [];
    return labelsOf(plan, {
      pods,
      troubled: map.pods.flatMap((pod) => (!isHealthy(pod) && pod.node && map.slotOf(pod.uid, pod.node)) || []),
      services: services.map(({ rect }) => rect).toReversed(),
      requested: services.filter(({ service, isLow }) => service === focus?.service && !isLow).map(({ rect }) => rect),
      hasSquares: rows.some(({ kind }) => kind === 'set' || kind === 'range'),
      hasPower: presentation.hasControls && access.actsHere,
    });
  });
</script>

<svelte:window onkeydown={({ key }) => key === 'Escape' && (isOn = false)} />

{#if presentation.hasControls || isOn}
  <button
    class="toggle absolute words middle minor border rounded {isOn ? 'on-brass' : 'on-card'}"
    style={styleOf(plan.labelsButton)}
    aria-pressed={isOn}
    title={t('labels.whole')}
    data-testid="map-labels"
    onclick={() => (isOn = !isOn)}
  >
    <Icon name="question" size={1} />{t('labels.button')}
  </button>
{/if}
{#each labels as { name, points, place } (name)}
  {const [from, to] = $derived(place.y > points.y ? [points.y, place.y] : [bottomOf(place), points.y])}
  <i class="pin absolute no-pointer" style={styleOf({ x: points.x - 0.09, y: from, w: 0.18, h: to - from })}></i>
  <p
    class="label absolute centered text-center leading-tight keep-words no-pointer"
    style={styleOf(place)}
    data-testid="map-label"
  >
    {t(`labels.${name}`)}
  </p>
{/each}

<style>
  .toggle {
    min-height: 24px;
  }

  .toggle::after {
    position: absolute;
    inset: calc(50% - var(--touch) / 2) 0;
    content: '';
  }

  .pin,
  .label {
    z-index: 2;
    background: var(--ink);
  }

  .label {
    padding-inline: 0.4em;
    border-radius: 0.5em;
    color: var(--ground);
  }
</style>
