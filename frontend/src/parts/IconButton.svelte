<!-- A button with only an icon; its label is also its tooltip. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import Icon from './Icon.svelte';
  import type { IconName } from './icons';

  const { icon, label, size = 1.1, ...rest }: { icon: IconName; label: string; size?: number } & HTMLButtonAttributes = $props();
</script>

<button class="touch centered rigid muted rounded" aria-label={label} title={label} {...rest}><Icon name={icon} {size} /></button>

<style>
  button {
    width: 2.25rem;
    height: 2.25rem;
  }

  button:hover:not(:disabled) {
    background: var(--card);
    color: var(--ink);
  }
</style>
