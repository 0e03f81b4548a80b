<!-- Commands that a click puts into the terminal. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import Code from './Code.svelte';
  import { workspace } from './workspaceState.svelte';

  const { lines }: { lines: readonly string[] } = $props();
</script>

{#each lines as line, index (index)}
  <button
    class="flex items-start gap-8 pad-6-8 on-ground border rounded hoverable text-start"
    title={t('workspace.insert')}
    data-testid="command"
    onmousedown={(event) => event.preventDefault()}
    onclick={() => workspace.insert(line, true)}
  >
    <code class="mono grow min-w-0 break-anywhere"><Code text={line} /></code>
    <Icon name="terminal" size={1.1} tone="muted" />
  </button>
{/each}

<style>
  code {
    color: var(--teal);
    white-space: pre-wrap;
    font-variant-ligatures: none;
  }
</style>
