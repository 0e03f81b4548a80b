<!-- Draws something in the room that the largest of its versions needs. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import { store } from '../../state/store.svelte';
  import { distinct } from './places';
  import Unseen from '../../parts/Unseen.svelte';

  const {
    now,
    versions,
    children,
  }: { now: T | null | undefined; versions: readonly (T | null | undefined)[]; children: Snippet<[T]> } = $props();
  const others = $derived.by(() => {
    const [all, text] = [distinct(versions), JSON.stringify(versions.at(-1))];
    const staysAsItIs =
      all.size === 1 &&
      versions.every(Boolean) &&
      (versions.length > 1 || JSON.stringify(now) === text) &&
      !store.stepTables.some((each) => [...each.table('wait').values()].some(({ address }) => text.includes(address)));
    return staysAsItIs ? new Map<string, T>() : all;
  });
</script>

{#if others.size > 0}
  <div class="fig-versions stack grid">
    {#if now}{@render children(now)}{/if}
    {#each others as [key, other] (key)}<Unseen isLast={other === versions.at(-1)}>
        {@render children(other)}
      </Unseen>{/each}
  </div>
{:else if now}{@render children(now)}{/if}
