<!-- The requests to a Service: solid once some were seen, and red while they fail. -->
<script lang="ts">
  import ArrowLine from '../../pictures/figure/ArrowLine.svelte';
  import { useFit } from '../../pictures/figure/fit.svelte';
  import { arrow } from '../../pictures/figure/make';
  import Traveller from '../../pictures/figure/Traveller.svelte';
  import { failedSinceUp } from '../../pictures/services/services';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';

  const { service }: { service: string } = $props();
  const fit = useFit();
  let width = $state(0);
  const count = $derived(
    [...store.table('traffic').values()].reduce((sum, way) => sum + (way.service === service ? way.count : 0), 0),
  );
  const downtimes = $derived([...store.table('downtime').values()].filter((each) => each.service === service));
  const trouble = $derived(downtimes.find(({ until_ns }) => until_ns === null)?.state);
  const failed = $derived(failedSinceUp(downtimes));
  const tone = $derived(failed > 0 && trouble !== 'partly' ? 'bad' : count > 0 ? 'pink' : 'plain');
  const points = $derived([
    { x: 0, y: 0 },
    { x: width, y: 0 },
  ]);
</script>

<div class="call relative" data-testid="calls-{service}" data-failed={failed} bind:clientWidth={width}>
  <svg class="fig-lines absolute" width="1" height="1" aria-hidden="true">
    {#if width > 0}<ArrowLine
        arrow={arrow('', service, { tone, dashed: count === 0, refused: failed > 0 && trouble === 'down' })}
        {points}
      />{/if}
  </svg>
  {#if failed > 0 && !fit.upright}<span class="absolute nowrap weight-600 text-red">
      {t('apps.failed', { count: failed })}
    </span>{/if}
  <Traveller {points} beat={count} {tone} />
</div>

<style>
  .call {
    flex: 1 1 6em;
    min-width: 6em;
    max-width: 12em;
  }

  :global(.upright) .call {
    min-width: 1.6em;
  }

  span {
    bottom: 0.45em;
    left: 45%;
    font-variant-numeric: tabular-nums;
    translate: -50% 0;
  }
</style>
