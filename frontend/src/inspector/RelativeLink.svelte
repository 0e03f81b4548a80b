<!-- A row that leads to another object, with its kind and its state. -->
<script lang="ts">
  import { openMenu } from '../state/menu.svelte';
  import { choiceOf, route } from '../state/route.svelte';
  import type { Relative } from '../wire';
  import HealthMark, { HEALTH_CLASS } from './HealthMark.svelte';

  const { relative, isCurrent = false }: { relative: Relative; isCurrent?: boolean } = $props();
</script>

<button
  class="list-row wrapping"
  aria-current={isCurrent}
  data-testid="relative-{relative.resource}-{relative.name}"
  onclick={() => route.choose(choiceOf(relative))}
  oncontextmenu={(event) => openMenu(event, choiceOf(relative))}
>
  <span class="muted">{relative.kind}</span>
  <span class={['mono tight break-anywhere', { 'text-blue': !isCurrent }]}>{relative.name}</span>
  <span class="aligned gap-4 break-anywhere {HEALTH_CLASS[relative.health] || 'muted'}">
    <HealthMark health={relative.health} />{relative.summary}
  </span>
</button>

<style>
  button {
    row-gap: 0;
    padding-block: var(--space-4);
  }
</style>
