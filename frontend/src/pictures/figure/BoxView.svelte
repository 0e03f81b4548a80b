<script lang="ts">
  import Countdown from '../../parts/Countdown.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { Box } from '../../wire';
  import { attributeOf } from './addresses';
  import { changes } from './changes.svelte';
  import Chips from './Chips.svelte';
  import LineView from './LineView.svelte';
  import { line } from './make';
  import Opener from './Opener.svelte';
  import Sign from './Sign.svelte';
  import { hueOf } from './tones';
  import { isUnseen } from '../../parts/Unseen.svelte';

  const { box }: { box: Box } = $props();
  if (!isUnseen()) changes.follow(() => box);
</script>

<div
  class={['fig-box', box.tone, { round: box.round, faint: box.faint, missing: box.missing, removed: box.removed, added: box.added, 'stacked-boxes': box.stack > 1, changed: changes.has(box) }]}
  style:--hue={hueOf(box.tone)}
  data-thing={box.id}
  data-tone={box.tone}
  {...attributeOf(box.address)}
>
  <Opener address={box.address} name={[box.kind, box.title, box.state].map(localize).join(' ').trim()} />
  {#if box.added}<b class="fig-badge">{t('apps.new')}</b>{/if}
  {#if box.kind}<span class="muted nowrap">{localize(box.kind)}</span>{/if}
  <span class={['fig-title', { 'has-spaces': localize(box.title).includes(' ') }]}><Sign name={box.symbol} symbol />{localize(box.title)}</span>
  {#if box.state}<LineView line={line(box.state, { tone: box.faint ? 'plain' : box.tone })} />{/if}
  {#if !box.faint}<Countdown address={box.address} />{/if}
  {#each box.lines as each, index (index)}<LineView line={each} />{/each}
  <Chips chips={box.chips} />
  {#if box.share !== null}<i class="fig-meter" style:--share="{box.share * 100}%"></i>{/if}
</div>
