<!-- A name that may wrap after its dots, colons and slashes. -->
<script lang="ts">
  const { text }: { text: string } = $props();
</script>

{#each text.split(/(?<=[.:/])/) as part, i (i)}{#if i > 0}<wbr />{/if}{part}{/each}
