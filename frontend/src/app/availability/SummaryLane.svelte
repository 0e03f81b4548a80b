<!-- One lane for all Services: at each time it shows the one that is worst off. -->
<script lang="ts">
  import { timeZoom } from '../timezoom.svelte';
  import { lanesOf, summaryOf } from './lanes';
  import LaneTrack from './LaneTrack.svelte';
  import { shownAvailability } from './shown.svelte';

  const lane = $derived(summaryOf(lanesOf(shownAvailability(), timeZoom.window, 0)));
</script>

{#if lane}<div class="cover grid no-pointer" data-testid="summary-lane">
    <LaneTrack {lane} window={timeZoom.window} />
  </div>{/if}
