<!-- Tabs; the arrow keys move between them. -->
<script lang="ts" generics="Id extends string">
  import type { Snippet } from 'svelte';

  interface Props {
    label: string;
    tabs: readonly Id[];
    selected: Id;
    nameOf: (tab: Id) => string;
    onselect: (tab: Id) => void;
    /** Prefix of each tab's id and test id: `events-tab` gives `events-tab-logs`. */
    testid: string;
    /** The id of the panel that the tabs control. */
    controls?: string;
    /** Shown after a tab's name. */
    more?: Snippet<[Id]>;
  }
  const { label, tabs, selected, nameOf, onselect, testid, controls, more }: Props = $props();

  function walk(event: KeyboardEvent): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!step) return;
    event.preventDefault();
    event.stopPropagation();
    const next = (tabs.indexOf(selected) + step + tabs.length) % tabs.length;
    onselect(tabs[next]!);
    (event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('[role=tab]')[next]!.focus();
  }
</script>

<div class="flex wrapping gap-4" role="tablist" tabindex="-1" aria-label={label} onkeydown={walk}>
  {#each tabs as tab (tab)}
    <button class="aligned nowrap muted weight-600 gap-6 pad-6-16" role="tab" id="{testid}-{tab}" aria-selected={tab === selected} aria-controls={controls} tabindex={tab === selected ? 0 : -1} data-testid="{testid}-{tab}" onclick={() => onselect(tab)}>
      {nameOf(tab)}{@render more?.(tab)}
    </button>
  {/each}
</div>

<style>
  button {
    border-bottom: 0.2rem solid transparent;
  }

  button:hover {
    color: var(--ink);
  }

  [aria-selected='true'] {
    border-color: var(--brass);
    color: var(--ink);
  }

  :global([data-phone]) button {
    padding-inline: var(--space-8);
  }
</style>
