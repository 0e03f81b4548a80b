<script lang="ts">
  import Sign from '../../pictures/figure/Sign.svelte';
  import { hueOf } from '../../pictures/figure/tones';
  import { textWidth } from './layout/rects';
  import type { Note } from './troubles';

  /** `room`: its width in em. */
  const { note, room = Infinity }: { note: Note; room?: number } = $props();
  const fits = $derived(textWidth(note.text) + (note.icon ? 1.3 : 0) <= room);
</script>

<span
  class={['words minor hue', { 'weight-600': note.tone !== 'plain' }]}
  style:--hue={hueOf(note.tone)}
  title={note.whole ?? note.text}
>
  <Sign name={note.icon} /><span class="clip">{fits ? note.text : (note.brief ?? note.text)}</span>
</span>
