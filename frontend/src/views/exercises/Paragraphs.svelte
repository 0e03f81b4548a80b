<!-- A task, a hint, a debrief or the text of a chapter. A click on code puts it into the terminal, or else copies it. -->
<script lang="ts">
  import { route } from '../../state/route.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Words } from '../../wire';
  import Code from '../workspace/Code.svelte';
  import { workspace } from '../workspace/workspaceState.svelte';
  import Marked from './Marked.svelte';
  import { blocksOf, isCommand } from './markup';

  const { text }: { text: Words } = $props();
  const code = $derived(route.view === 'exercise' ? (clicked: string) => workspace.insert(clicked, isCommand(clicked)) : ('copy' as const));
</script>

{#each blocksOf(localize(text)) as block, index (index)}
  {#if block.kind === 'list'}<ul class="grid gap-4 text-18 keep-words">{#each block.items as item, at (at)}<li><Marked text={item} {code} /></li>{/each}</ul>
  {:else if block.kind === 'listing'}<pre class="mono pad-8-12 on-ground border rounded break-anywhere"><Code text={block.text} /></pre>
  {:else}<p class="text-18 keep-words"><Marked text={block.text} {code} /></p>{/if}
{/each}

<style>
  p,
  li {
    line-height: 1.55;
  }

  ul {
    padding-left: var(--space-16);
    list-style: disc;
  }

  pre {
    margin: 0;
    white-space: pre-wrap;
  }
</style>
