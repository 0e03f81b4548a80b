<!-- A role: its name, a sign for each replica, and what is wrong. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Rect } from '../../../pictures/figure/geometry';
  import Opener from '../../../pictures/figure/Opener.svelte';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { hueOf, signOf } from '../../../pictures/figure/tones';
  import { localize, tryText } from '../../../text/index.svelte';
  import type { Box } from '../../../wire';
  import { API } from '../layout/plane';
  import { firstFitting } from '../layout/rects';
  import NoteView from '../NoteView.svelte';
  import Thing from '../Thing.svelte';

  /** `isDeciding`: it has only its first line, above a decision. */
  const { box, rect, isDeciding, children }: { box: Box; rect: Rect; isDeciding: boolean; children?: Snippet } =
    $props();
  const [ICON, LINE] = [1.55, 1.38];
  const room = $derived(rect.w - 0.75);
  const spareLines = $derived(Math.floor(rect.h / LINE) - 2 - Number(!!box.state));
  /** Its icon stands beside the name, or above it in a tall box. The API server needs its spare line for the load balancer. */
  const title = $derived.by(() => {
    const whole = localize(box.title);
    const wordings = [whole, ...(spareLines === 1 && box.id !== API ? [whole.replace(' ', '\n')] : [])];
    const beside = firstFitting(wordings, room - ICON);
    const text = beside ?? firstFitting(wordings, room) ?? tryText(`overview.${box.id}.brief`, whole);
    return { text, icon: firstFitting([text], room - ICON) ? 'beside' : spareLines > 2 ? 'above' : 'none' };
  });
  const note = $derived({
    text: localize(box.state),
    brief: localize(box.lines[0]?.text ?? box.state),
    tone: signOf(box.tone) ? box.tone : ('plain' as const),
  });
  /** A low box has room for its signs or its words. While a replica leads, the signs say more. */
  const hasWords = $derived(spareLines >= 0 || !box.chips.some(({ tone }) => tone === 'leader') || box.tone === 'bad');
  const chips = $derived(spareLines >= 0 || !hasWords ? box.chips : []);
</script>

<Thing box={{ ...box, chips }} {rect} look={isDeciding ? 'deciding' : ''}>
  <b class={['words weight-650', { above: title.icon === 'above' }]}>
    {#if title.icon !== 'none'}<Sign name={box.symbol} symbol />{/if}<span class="title clip">{title.text}</span>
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
  {#if box.state && hasWords && !isDeciding}<NoteView {note} {room} />{/if}
  {@render children?.()}
</Thing>

<style>
  :global(.cluster-map .thing.deciding) {
    flex-direction: row;
    align-items: baseline;
    gap: 0.4em;
    padding-top: 0.05em;
  }

  :global(.deciding) > :is(b, div) {
    align-self: start;
    min-height: max(24px, 1.4em);
  }

  .above {
    flex-direction: column;
  }

  .title {
    white-space: pre;
  }

  .replica {
    height: max(24px, 1.4em);
    width: max(24px, 1.6em);
  }
</style>
