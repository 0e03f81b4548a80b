<!-- One line of what a Pod has done or found: good, bad, or not yet decided, with details below. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Ago from '../../../parts/Ago.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import LongName from '../../../parts/LongName.svelte';

  interface Props {
    tone: 'ok' | 'amber' | 'red-ink';
    title: string;
    note?: string;
    ns?: number;
    children?: Snippet;
  }

  const ICONS = { ok: 'tick', amber: 'arc', 'red-ink': 'cross' } as const;
  const { tone, title, note = '', ns, children }: Props = $props();
</script>

<div class="finding grid gap-0-8 break-anywhere keep-words">
  <Icon name={ICONS[tone]} size={1.1} {tone} />
  <p class="flex wrapping items-baseline gap-0-8">
    <b class="mono"><LongName text={title} /></b>
    {#if note}<span class="hue" style:--hue="var(--{tone})">{note}</span>{/if}
    {#if ns !== undefined}<Ago {ns} />{/if}
  </p>
  {#if children}<div class="from-second min-w-0">{@render children()}</div>{/if}
</div>

<style>
  .finding {
    grid-template-columns: auto minmax(0, 1fr);
  }

  .finding > :global(svg) {
    margin-top: var(--space-4);
  }
</style>
