<!-- Boxes and borders, each in its place. -->
<script lang="ts">
  import type { Border, Box } from '../../wire';
  import BorderView from './BorderView.svelte';
  import BoxView from './BoxView.svelte';
  import { placesOf } from './places';
  import Reserved from './Reserved.svelte';

  type Thing = Box | Border;
  const { now, versions }: { now: readonly Thing[]; versions: readonly (readonly Thing[] | undefined)[] } = $props();
  const boxOf = (thing: Thing | undefined) => (thing?.type === 'box' ? thing : undefined);
</script>

{#each placesOf(now, versions, ({ id }) => id) as place (place.id)}
  {const border = $derived([place.now, ...place.versions.toReversed()].find((each) => each?.type === 'border'))}
  {#if versions.length > 0}
    <div class="stack grid" data-place={JSON.stringify([...new Set(place.versions.map((each) => each?.id))])}>
      <Reserved now={boxOf(place.now)} versions={place.versions.map(boxOf)}>
        {#snippet children(box)}<BoxView {box} />{/snippet}
      </Reserved>
      {#if border}<BorderView
          {border}
          versions={place.versions.map((each) => (each?.type === 'border' ? each : undefined))}
          isAbsent={border !== place.now}
        />{/if}
    </div>
  {:else if border}<BorderView {border} />
  {:else}<BoxView box={boxOf(place.now)!} />{/if}
{/each}
