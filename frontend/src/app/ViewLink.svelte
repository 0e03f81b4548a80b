<script lang="ts">
  import type { Snippet } from 'svelte';
  import { settings } from '../settings/settings.svelte';
  import { formatAddress, route, type ViewName } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
  import { type Entry, keyOf } from './entries';

  const {
    entry,
    view,
    look,
    isCurrent,
    children,
  }: { entry: Entry; view: ViewName; look: string; isCurrent: boolean; children: Snippet } = $props();

  function go(event: MouseEvent): void {
    event.preventDefault();
    if (settings.phone) route.choice = null; // its sheet would take half of the next view
    route.go(view);
  }
</script>

<a
  class={look}
  href={formatAddress({ view, choice: route.choice })}
  aria-current={isCurrent ? 'page' : undefined}
  data-testid="view-{entry.id}"
  data-need={entry.need}
  title="{t(entry.word)} ({keyOf(entry)})"
  onclick={go}
>
  {@render children()}
</a>

<style>
  a {
    color: inherit;
    text-decoration: none;
  }
</style>
