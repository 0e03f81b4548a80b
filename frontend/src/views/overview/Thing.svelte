<!-- A box of the map, in its place. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { attributeOf } from '../../pictures/figure/addresses';
  import { changes } from '../../pictures/figure/changes.svelte';
  import type { Rect } from '../../pictures/figure/geometry';
  import Opener from '../../pictures/figure/Opener.svelte';
  import { hueOf } from '../../pictures/figure/tones';
  import { localize } from '../../text/index.svelte';
  import type { Box } from '../../wire';
  import { styleOf } from './layout/rects';

  /** `paint`: that of its application. `name`: for the pointer and for screen readers. */
  const {
    box,
    rect,
    look = '',
    paint = '',
    name,
    children,
  }: { box: Box; rect: Rect; look?: string; paint?: string; name?: string; children: Snippet } = $props();
  const title = $derived(name ?? [box.title, box.state].map(localize).join(' ').trim());
  changes.follow(() => box);
</script>

<div
  class={['thing fig-box', box.tone, look, { faint: box.faint, missing: box.missing, changed: changes.has(box) }]}
  style="{styleOf(rect)};{paint}"
  style:--hue={hueOf(box.tone)}
  {title}
  data-thing={box.id}
  data-tone={box.tone}
  {...attributeOf(box.address)}
>
  <Opener address={box.address} name={title} isSpare={box.chips.length > 0} />
  {@render children()}
</div>
