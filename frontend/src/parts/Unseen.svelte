<!-- Takes the room of its content, which is neither seen nor found. -->
<script lang="ts" module>
  import { getContext, setContext, type Snippet } from 'svelte';

  const KEY = Symbol();
  export const isUnseen = (): boolean => getContext(KEY) === true;
</script>

<script lang="ts">
  const { isLast = false, children }: { isLast?: boolean; children: Snippet } = $props();
  setContext(KEY, true);

  function removeNames(root: HTMLElement): void {
    for (const element of root.querySelectorAll('*'))
      for (const name of element.getAttributeNames()) if (name.startsWith('data-')) element.removeAttribute(name);
  }
</script>

<div class={['unseen grid', { 'fig-last': isLast }]} aria-hidden="true" {@attach removeNames}>{@render children()}</div>
