<script lang="ts">
  /** The lines of a story. A line opens into its messages. */
  import { hueOf } from '../pictures/figure/tones';
  import { durationText } from '../text/format';
  import { localize, t } from '../text/index.svelte';
  import type { StoryLine } from '../wire';
  import StoryDetail from './StoryDetail.svelte';
  import { barsOf } from './storyBars';

  /** `address`: the thing whose panel this is. */
  const { lines, address = '' }: { lines: readonly StoryLine[]; address?: string } = $props();
  const bars = $derived(barsOf(lines));
  const keyOf = (line: StoryLine) => `${line.event} ${line.start_ns}`;
  let open = $state('');

  function took({ start_ns, end_ns, running }: StoryLine): string {
    if (end_ns === start_ns) return '';
    const time = durationText(end_ns - start_ns);
    return running ? t('story.soFar', { time }) : time;
  }
</script>

<ol class="grid gap-4" data-testid="story">
  {#each lines as line, index (index)}
    {const opens = $derived(line.event > 0)}
    {const isOpen = $derived(opens && open === keyOf(line))}
    <li style:--hue={hueOf(line.tone)} data-testid="story-line" data-tone={line.tone}>
      <svelte:element this={opens ? 'button' : 'div'} role={opens ? 'button' : undefined} class="line grid w-full text-start rounded" aria-expanded={opens ? isOpen : undefined} onclick={opens ? () => (open = isOpen ? '' : keyOf(line)) : undefined}>
        <span class={['number centered circle weight-600', { running: line.running }]}>{index + 1}</span>
        <span class="flex between gap-8 muted"><span>{localize(line.actor)}</span><span class="nowrap">{took(line)}</span></span>
        <span class="weight-600 keep-words what">{localize(line.text)}</span>
        {#if line.end_ns > line.start_ns}
          <span class="track relative"><i class={['absolute', { running: line.running }]} style:--start="{bars[index]!.start * 100}%" style:width="{bars[index]!.width * 100}%"></i></span>
        {/if}
        {#if line.setting}<span class="mono break-anywhere setting">{localize(line.setting)}</span>{/if}
      </svelte:element>
      {#if isOpen}<StoryDetail {line} {address} />{/if}
    </li>
  {:else}
    <li class="muted">{t('story.nothing')}</li>
  {/each}
</ol>

<style>
  .line {
    grid-template-columns: 1.7em minmax(0, 1fr);
    column-gap: var(--space-8);
    padding: var(--space-4);
  }

  .line > :not(.number) {
    grid-column: 2;
  }

  button.line:hover {
    background: var(--card);
  }

  .number {
    grid-row: 1 / span 2;
    width: 1.7em;
    height: 1.7em;
    border: var(--stroke-strong) solid var(--hue);
  }

  .what {
    overflow-wrap: anywhere;
  }

  .track {
    height: 0.5em;
    margin-top: var(--space-4);
    background: linear-gradient(var(--line), var(--line)) center / 100% 0.1em no-repeat;
  }

  .track i {
    left: min(var(--start), 100% - 0.3em);
    min-width: 0.3em;
    height: 100%;
    border: 0.1em solid var(--hue);
    border-radius: var(--radius-small);
    background: var(--hue);
  }

  .running,
  .track .running {
    border-style: dashed;
    background: none;
  }

  .setting {
    color: var(--amber);
  }
</style>
