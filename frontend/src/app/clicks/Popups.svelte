<!-- The menu of actions, and what follows a click in it. Their code is loaded after the first screen. -->
<script lang="ts" module>
  export const loadPopups = () => Promise.all([import('./Menu.svelte'), import('./ClickPopup.svelte')]);
</script>

<script lang="ts">
  import { onMount } from 'svelte';
  import { clicks } from '../../actions/menus/click.svelte';
  import { menu, openMenu } from '../../state/menu.svelte';
  import { watchLongPresses } from './longpress';

  /** Cards open their own menus; the marks of a link on the stage open theirs here. */
  function linkMenu(event: MouseEvent): void {
    const link = (event.target as Element).closest<SVGElement>('[data-link]')?.dataset['link'];
    if (link) openMenu(event, { kind: 'link', id: link });
  }

  onMount(watchLongPresses);
</script>

<svelte:window oncontextmenu={linkMenu} />

{#if menu.open || clicks.shown}
  {#await loadPopups() then [{ default: Menu }, { default: ClickPopup }]}
    {#each menu.open ? [menu.open] : [] as open (open)}<Menu {...open} />{/each}
    {#each clicks.shown ? [clicks.shown] : [] as click (click)}<ClickPopup {click} />{/each}
  {/await}
{/if}
