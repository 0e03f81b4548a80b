<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../parts/Icon.svelte';
  import { loadPurposes, purposeOf } from '../parts/purpose.svelte';
  import { route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
  import { actionsFor, nameOf } from '../actions/actions';
  import { watchLongPresses } from './longpress';
  import { menu, openMenu } from '../state/menu.svelte';

  let list = $state<HTMLElement>();
  const open = $derived(menu.open);
  const actions = $derived(open ? actionsFor(open.choice) : []);
  const purpose = $derived(open ? purposeOf(open.choice) : '');
  let back: HTMLElement | null = null;

  $effect(() => {
    if (!open || !list) return;
    loadPurposes();
    void purpose; // its text changes the menu's height, so the position is computed again
    const within = list.contains(document.activeElement);
    if (!within) back = document.activeElement as HTMLElement | null;
    const box = list.getBoundingClientRect();
    list.style.left = `${Math.max(8, Math.min(open.x, innerWidth - box.width - 8))}px`;
    list.style.top = `${Math.max(8, Math.min(open.y, innerHeight - box.height - 8))}px`;
    if (!within) list.querySelector('button')?.focus();
  });

  function close(): void {
    menu.open = null;
    back?.focus();
  }

  /** Cards open their own menus; the marks of a link on the stage open theirs here. */
  function linkMenu(event: MouseEvent): void {
    const link = (event.target as Element).closest<SVGElement>('[data-link]')?.dataset['link'];
    if (link) openMenu(event, { kind: 'link', id: link });
  }

  onMount(watchLongPresses);

  function keys(event: KeyboardEvent): void {
    const items = [...(list?.querySelectorAll('button') ?? [])];
    const at = items.indexOf(document.activeElement as HTMLButtonElement);
    if (event.key === 'Escape') close();
    else if (event.key === 'ArrowDown') items[(at + 1) % items.length]?.focus();
    else if (event.key === 'ArrowUp') items[(at - 1 + items.length) % items.length]?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<svelte:window onpointerdown={(event) => open && !list?.contains(event.target as Node) && close()} oncontextmenu={linkMenu} />

{#if open}
  <div class="popup" role="menu" tabindex="-1" aria-label={t('act.menu', { name: nameOf(open.choice) })} bind:this={list} onkeydown={keys} data-testid="menu">
    <p class="clip name weight-650 pad-4-8">{nameOf(open.choice)}</p>
    {#if purpose}<p class="muted pad-4-8">{purpose}</p>{/if}
    <button class="list-row" role="menuitem" onclick={() => { route.choose(open.choice); close(); }}><Icon name="eye" size={1.1} />{t('act.inspect')}</button>
    {#each actions as action (action.id)}
      <button class="list-row" role="menuitem" class:text-red={action.danger} title={action.hint} data-testid="menu-{action.id}" onclick={() => { action.run(); close(); }}>
        <Icon name={action.icon} size={1.1} />{action.label}
      </button>
    {/each}
  </div>
{/if}

<style>
  .popup {
    position: fixed;
    z-index: 50;
    min-width: 13rem;
    max-width: 24rem;
    max-height: 80dvh;
    overflow: auto;
  }

  .name {
    padding-bottom: 0;
  }
</style>
