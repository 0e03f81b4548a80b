<!-- A command or a listing, with its placeholders marked. A single word, such as a column's heading, is not one. -->
<script lang="ts">
  import Unbroken from '../../parts/Unbroken.svelte';
  import { PLACEHOLDER } from '../terminal/editor';

  const { text }: { text: string } = $props();
  const parts = $derived(/^\w+$/.test(text) ? [text] : text.split(PLACEHOLDER));
</script>

{#each parts as part, at (at)}{#if at % 2}<b class="text-brass" data-testid="placeholder">{part}</b>{:else}<Unbroken
      text={part}
    />{/if}{/each}

<style>
  b {
    text-decoration: underline dashed;
  }
</style>
