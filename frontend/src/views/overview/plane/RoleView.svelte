<!-- A role: its name, a sign for each replica, and what is wrong. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Rect } from '../../../pictures/figure/geometry';
  import Opener from '../../../pictures/figure/Opener.svelte';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { hueOf, signOf } from '../../../pictures/figure/tones';
  import { localize, tryText } from '../../../text/index.svelte';
  import type { Box } from '../../../wire';
  import { textWidth } from '../layout/rects';
  import NoteView from '../NoteView.svelte';
  import Thing from '../Thing.svelte';

  const { box, rect, children }: { box: Box; rect: Rect; children?: Snippet } = $props();
  const [ICON, THREE_LINES] = [1.55, 4.4];
  const room = $derived(rect.w - 0.75);
  const title = $derived.by(() => {
    const whole = localize(box.title);
    return textWidth(whole) <= room ? whole : tryText(`overview.${box.id}.brief`, whole);
  });
  const note = $derived({
    text: localize(box.state),
    brief: localize(box.lines[0]?.text ?? box.state),
    tone: signOf(box.tone) ? box.tone : ('plain' as const),
  });
  const chips = $derived(rect.h >= THREE_LINES || !box.state ? box.chips : []);
</script>

<Thing box={{ ...box, chips }} {rect}>
  <b class="words weight-650">
    {#if textWidth(title) + ICON <= room}<Sign name={box.symbol} symbol />{/if}<span class="clip">{title}</span>
  </b>
  {#if chips.length > 0}
    <div class="flex">
      {#each chips as { text, tone, address } (address)}
        <span
          class="replica centered relative min-w-0 rounded-small"
          style:--hue={hueOf(tone)}
          title={localize(text)}
          data-tone={tone}
        >
          <Sign name={signOf(tone)} /><Opener {address} name={address.replace('component:', '')} />
        </span>
      {/each}
    </div>
  {/if}
  {#if box.state}<NoteView {note} {room} />{/if}
  {@render children?.()}
</Thing>

<style>
  .replica {
    height: max(24px, 1.4em);
    width: max(24px, 1.6em);
  }
</style>
