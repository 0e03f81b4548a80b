<!-- A modal dialog with a title and a row of buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    open: boolean;
    title: string;
    testid: string;
    /** Maximum width in rem. */
    width: number;
    children: Snippet;
    actions: Snippet;
  }
  let { open = $bindable(), title, testid, width, children, actions }: Props = $props();
  const uid = $props.id();
  let dialog: HTMLDialogElement;

  $effect(() => {
    if (open && !dialog.open) dialog.showModal();
    else if (!open) dialog.close();
  });
</script>

<dialog class="text-ink rounded-card on-card" bind:this={dialog} style:width="min({width}rem, 94vw)" onclose={() => (open = false)} aria-labelledby={uid} data-testid={testid}>
  <h2 class="text-20" id={uid}>{title}</h2>
  {@render children()}
  <div class="toolbar">{@render actions()}</div>
</dialog>

<style>
  dialog {
    max-height: 94dvh;
    padding: var(--space-24);
    border: var(--stroke) solid var(--line-strong);
    box-shadow: var(--shadow);
  }

  dialog::backdrop {
    background: var(--scrim);
  }

  .toolbar {
    justify-content: flex-end;
    margin-top: var(--space-16);
  }
</style>
