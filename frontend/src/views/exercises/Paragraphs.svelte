<!-- A task, a hint or a debrief. -->
<script lang="ts">
  import { localize } from '../../text/index.svelte';
  import type { Words } from '../../wire';
  import Marked from './Marked.svelte';
  import { paragraphsOf } from './markup';

  const { text }: { text: Words } = $props();
</script>

{#each paragraphsOf(localize(text)) as paragraph, index (index)}<p class="text-18"><Marked text={paragraph} copies /></p>{/each}

<style>
  p {
    line-height: 1.6;
  }
</style>
