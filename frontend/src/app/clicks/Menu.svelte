<script lang="ts">
  import { onMount } from 'svelte';
  import type { Action } from '../../actions/menus/action';
  import { activate, isStep } from '../../actions/menus/click.svelte';
  import { nameOf } from '../../actions/menus/groups';
  import ActionCard from '../../inspector/actions/ActionCard.svelte';
  import { placedAt, returningFocus } from '../../parts/placing';
  import { loadPurposes, purposeOf } from '../../parts/purpose.svelte';
  import { menu, type OpenMenu } from '../../state/menu.svelte';
  import { route } from '../../state/route.svelte';
  import { t } from '../../text/index.svelte';

  const { at, subject, neighbours = [] }: OpenMenu = $props();
  const STEPS: Record<string, number> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };
  const ENDS: Record<string, number> = { Home: 0, End: -1 };
  const OWN_KEYS = ['Enter', ' ', 'Shift', 'Control', 'Alt', 'Meta'];
  let list: HTMLElement;
  const choice = $derived(subject.kind === 'zone' || subject.kind === 'cluster' ? null : subject);
  const first: Action[] = $derived(
    choice
      ? [{ id: 'inspect', label: t('act.inspect'), icon: 'eye', place: 'usual', show: () => route.choose(choice) }]
      : [],
  );
  const close = () => (menu.open = null);

  onMount(() => {
    loadPurposes();
    (list.querySelector<HTMLElement>('[role=menuitem]') ?? list).focus({ preventScroll: true });
  });
  $effect(() => void (nameOf(subject) || close())); // its Pod is gone

  function choose(action: Action): void {
    activate(action, isStep(action) ? list.getBoundingClientRect() : at);
    if (!isStep(action)) close();
  }

  /** Any other key closes the menu, and does what it always does. */
  function keys(event: KeyboardEvent): void {
    const items = [...list.querySelectorAll<HTMLElement>('button:enabled')];
    const by = event.key === 'Tab' ? (event.shiftKey ? -1 : 1) : STEPS[event.key];
    const to = by ? (items.indexOf(document.activeElement as HTMLElement) + by) % items.length : ENDS[event.key];
    if (to !== undefined) {
      items.at(to)?.focus();
      event.preventDefault();
    } else if (!OWN_KEYS.includes(event.key)) close();
    if (to !== undefined || [...OWN_KEYS, 'Escape'].includes(event.key)) event.stopPropagation();
  }
</script>

<svelte:window
  onpointerdown={({ target }) => list.contains(target as Node) || close()}
  onkeydowncapture={keys}
  onhashchange={close}
/>

<div
  class="popup at-click"
  role="menu"
  tabindex="-1"
  aria-label={t('act.menu', { name: nameOf(subject) })}
  data-testid="menu"
  bind:this={list}
  {@attach returningFocus}
  {@attach placedAt(at)}
>
  {#if neighbours.length > 1}
    <div class="flex wrapping gap-4 pad-4-0 line-bottom" role="group">
      {#each neighbours as each, number (number)}
        {const isShown = $derived(each.subject.id === subject.id)}
        <button
          class={['button small', { primary: isShown }]}
          role="menuitemradio"
          aria-checked={isShown}
          data-testid="menu-of-{each.name}"
          onclick={() => (menu.open = { at, subject: each.subject, neighbours })}
        >
          {each.name}
        </button>
      {/each}
    </div>
  {/if}
  <ActionCard {subject} isMenu {first} about={choice ? purposeOf(choice) : ''} onchoose={choose} />
</div>
