<!-- Gives the player the captions of the run on the screen, while it has any. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { player } from '../player/player.svelte';
  import { runCaptions } from '../player/runCaptions.svelte';
  import './CaptionStrip.svelte';

  onMount(() => player.add(runCaptions));
</script>
