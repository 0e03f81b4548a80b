<!-- A command that wraps between its words, and not at the dashes of an option. -->
<script lang="ts">
  const { line }: { line: string } = $props();
</script>

<code class="mono">
  {#each line.split(/(\s+)/) as part, number (number)}<span class={{ nowrap: number % 2 === 0 && part.length < 34 }}>
      {part}
    </span>{/each}
</code>

<style>
  code {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
