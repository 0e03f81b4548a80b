<!-- A command whose line ends only between its words, and not after the dashes of an option. -->
<script lang="ts">
  const { text }: { text: string } = $props();
</script>

{#each text.split(/(\S*-\S*)/) as part, index (index)}{#if index % 2}<span>{part}</span>{:else}{part}{/if}{/each}

<style>
  span {
    display: inline-block;
    max-width: 100%;
  }
</style>
