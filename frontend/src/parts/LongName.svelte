<!-- A name that may wrap after its dots, colons and slashes, but not inside a number. -->
<script lang="ts">
  const { text }: { text: string } = $props();
</script>

{#each text.split(/(?<=[.:/])(?=[a-z])/i) as part, i (i)}{#if i > 0}<wbr />{/if}{part}{/each}
