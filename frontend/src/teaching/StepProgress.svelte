<!-- On the projector, during a lesson's exercise. -->
<script lang="ts">
  import ClassProgress from './ClassProgress.svelte';
  import { liveRoster } from './roster.svelte';

  const { id }: { id: string } = $props();
  const loader = liveRoster();
</script>

<div class="text-20"><ClassProgress roster={loader.value?.exercises.find((each) => each.id === id)} /></div>
