<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    /** A number or a few words to the right of the title. */
    note?: string | number;
    /** A colour token for the bar on the left: that of the protocol or role. */
    hue?: string;
    /** The name by which a scene points to it. */
    part?: string;
    children: Snippet;
  }

  const { title, note = '', hue = '', part, children }: Props = $props();
</script>

<section class="card column gap-8 sunken barred" data-part={part} style:--hue={hue ? `var(--${hue})` : 'transparent'}>
  <h3 class="flex between items-baseline nowrap gap-16">{title}{#if note !== ''}<span class="clip muted weight-500 text-16" title={String(note)}>{note}</span>{/if}</h3>
  {@render children()}
</section>
