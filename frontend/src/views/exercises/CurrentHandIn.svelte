<!-- Hands in the exercise on the screen: with its exam, if it belongs to one. -->
<script lang="ts">
  import { attempts } from './attempts.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import HandInDialog from './HandInDialog.svelte';

  let { open = $bindable() }: { open: boolean } = $props();
</script>

<HandInDialog exam={(attempts.ended ?? attempts.examOf(exercise.record?.exercise ?? ''))?.id} bind:open />
