<script lang="ts">
  import { localize } from '../../text/index.svelte';
  import type { Line } from '../../wire';
  import Sign from './Sign.svelte';
  import { hueOf, signOf } from './tones';

  const { line }: { line: Line } = $props();
</script>

<span class={['fig-line', { hue: line.tone !== 'plain', 'weight-600': line.tone !== 'plain', mono: line.mono }]} style:--hue={hueOf(line.tone)}>
  <Sign name={signOf(line.tone)} /><span class={{ 'fig-struck': line.struck }}>{localize(line.text)}</span>
</span>
