<!-- The Pods that have no node. The one that an animation follows waits in this place too. -->
<script lang="ts">
  import { t } from '../../../text/index.svelte';
  import { styleOf } from '../layout/rects';
  import { useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import Pods from './Pods.svelte';

  const map = useMap();
  const count = $derived(map.pods.filter(({ node, uid }) => !node && uid !== map.played.card?.pod).length);
</script>

{#if count > 0 && map.played.card?.place !== 'waiting'}
  <div class="waiting absolute" style={styleOf(map.plan.waiting)} data-testid="waiting">
    <NoteView note={{ text: `${t('overview.waiting')}${count > 1 ? ` ×${count}` : ''}`, tone: 'wait' }} />
    <div style:font-size="{map.plan.queueScale}em"><Pods worker="" area={map.plan.queue} /></div>
  </div>
{/if}

<style>
  .waiting {
    padding: 0.1em 0.5em;
    border-radius: 0.6em;
    background: color-mix(in srgb, var(--amber) 8%, var(--ground));
  }
</style>
