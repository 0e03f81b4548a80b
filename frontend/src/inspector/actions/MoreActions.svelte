<!-- The less usual actions. They open beside a menu if there is room, so that no button moves under the pointer. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Action } from '../../actions/menus/action';
  import { groupBy } from '../../model/groupBy';
  import { placedAt, roomBeside } from '../../parts/placing';
  import { t } from '../../text/index.svelte';

  const { actions, entry }: { actions: Action[]; entry: Snippet<[Action]> } = $props();
  const MOST_WITHOUT_HEADINGS = 12;
  /** In em. */
  const [NARROWEST, WIDEST] = [13, 32];
  const sections = $derived(
    groupBy(actions, ({ section = '' }) => (actions.length > MOST_WITHOUT_HEADINGS ? section : '')),
  );

  function besideMenu(list: HTMLElement): (() => void) | undefined {
    const menu = list.closest('[role=menu]')?.getBoundingClientRect();
    const em = parseFloat(getComputedStyle(list).fontSize);
    const room = menu ? roomBeside(menu, innerWidth) : 0;
    if (!menu || room < NARROWEST * em) return undefined;
    const { top } = list.previousElementSibling!.getBoundingClientRect();
    list.classList.add('popup', 'at-click');
    list.style.width = `${Math.min(room, WIDEST * em)}px`;
    return placedAt({ left: menu.left, right: menu.right, top, bottom: menu.bottom })(list);
  }
</script>

<div data-testid="more-actions" {@attach besideMenu}>
  <div class="entries grid">
    {#each sections as [heading, own] (heading)}
      {#if sections.size > 1}<p class="muted weight-650 on-chip rounded">{heading || t('act.general')}</p>{/if}
      {#each own as action (action.id)}{@render entry(action)}{/each}
    {/each}
  </div>
</div>

<style>
  .entries {
    grid-template-columns: repeat(auto-fill, minmax(max(10.5rem, 40%), 1fr));
  }

  p {
    grid-column: 1 / -1;
    margin-top: var(--space-4);
    padding-inline: var(--space-8);
  }
</style>
