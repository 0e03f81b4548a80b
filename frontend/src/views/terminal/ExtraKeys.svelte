<!-- The keys that a phone's keyboard lacks or hides. -->
<script lang="ts">
  import { t } from '../../text/index.svelte';
  import { shells } from './shells.svelte';

  const KEYS = [
    ['tab', 'Tab', '\t'], ['left', '←', '\x1b[D'], ['up', '↑', '\x1b[A'], ['down', '↓', '\x1b[B'], ['right', '→', '\x1b[C'],
    ['escape', 'Esc', '\x1b'], ['minus', '-', '-'], ['slash', '/', '/'], ['pipe', '|', '|'], ['interrupt', '^C', '\x03'],
  ] as const;
</script>

<div class="grid gap-4 on-bar line-top" role="group" aria-label={t('terminal.keys')} data-need="act">
  {#each KEYS as [id, sign, data] (id)}
    <!-- The terminal keeps the focus, so that the phone's keyboard stays open. -->
    <button class="button mono" data-testid="key-{id}" onmousedown={(event) => event.preventDefault()} onclick={() => shells.current?.feed(data)}>{sign}</button>
  {/each}
</div>

<style>
  div {
    grid-template-columns: repeat(5, 1fr);
    padding: var(--space-4);
  }

  @media (min-width: 500px) {
    div {
      grid-template-columns: repeat(10, 1fr);
    }
  }

  button {
    padding: 0;
  }
</style>
