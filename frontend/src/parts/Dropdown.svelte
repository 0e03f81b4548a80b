<!-- A button that opens a list of buttons or links. A choice, Escape or a click elsewhere closes it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';

  interface Props extends HTMLButtonAttributes {
    label: string;
    testid: string;
    /** Where the list opens, and at which end of the button. */
    opens: 'below-end' | 'above-start' | 'above-end' | 'beside';
    face: Snippet;
    children: Snippet;
  }
  const { label, testid, opens, face, children, ...rest }: Props = $props();
  const MARGIN_PX = 6;
  let open = $state(false);
  let button: HTMLElement;
  let list = $state<HTMLElement>();

  function place(popup: HTMLElement): void {
    const at = button.getBoundingClientRect();
    const { width, height } = popup.getBoundingClientRect();
    const left = opens === 'beside' ? at.right + MARGIN_PX : opens === 'above-start' ? at.left : at.right - width;
    const top = opens === 'beside' ? at.top : opens === 'below-end' ? at.bottom + MARGIN_PX : at.top - height - MARGIN_PX;
    popup.style.left = `${Math.max(MARGIN_PX, Math.min(left, innerWidth - width - MARGIN_PX))}px`;
    popup.style.top = `${Math.max(MARGIN_PX, Math.min(top, innerHeight - height - MARGIN_PX))}px`;
  }

  const isInside = ({ target }: Event) => target instanceof Node && (button.contains(target) || list?.contains(target) === true);

  function close(): void {
    if (list?.contains(document.activeElement)) button.focus();
    open = false;
  }

  function keys(event: KeyboardEvent): void {
    if (!open) return;
    const items = [...list!.querySelectorAll<HTMLElement>('a, button:enabled')].filter((item) => item.offsetParent);
    const at = items.indexOf(document.activeElement as HTMLElement);
    if (event.key === 'Escape') close();
    else if (event.key === 'ArrowDown') items[(at + 1) % items.length]?.focus();
    else if (event.key === 'ArrowUp') items.at(Math.max(at, 0) - 1)?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<svelte:window onpointerdown={(event) => (open &&= isInside(event))} onfocusin={(event) => (open &&= isInside(event))} onkeydowncapture={keys} onresize={() => list && place(list)} />

<button bind:this={button} aria-label={label} title={label} aria-expanded={open} data-testid={testid} onclick={() => (open = !open)} {...rest}>{@render face()}</button>
{#if open}
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
  <div class="popup scroll text-ink" role="group" aria-label={label} data-testid="{testid}-list" bind:this={list} onclick={close} {@attach place}>{@render children()}</div>
{/if}

<style>
  .popup {
    position: fixed;
    left: 0;
    width: max-content;
    min-width: 13rem;
    max-width: 94vw;
    max-height: 94dvh;
  }
</style>
