<script lang="ts">
  /** An opened line of a story: what Kubernetes said about it, and the messages that led to it. */
  import { choiceOf } from '../pictures/figure/addresses';
  import { eventTitle } from '../parts/eventTitle';
  import Glyph from '../parts/Glyph.svelte';
  import { endsText } from '../parts/names';
  import { shortLabel } from '../pictures/stage/words';
  import { api } from '../state/api';
  import { route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
  import type { EventBrief, StoryLine } from '../wire';
  import { Loader } from './loader.svelte';

  const { line, address }: { line: StoryLine; address: string } = $props();
  const loader = new Loader<EventBrief[]>();
  const thing = $derived(line.address === address ? null : choiceOf(line.address));
  $effect(() => void loader.ask(`${line.event} ${line.after}`, () => api.storyMessages(line.event, line.after)));
</script>

<div class="detail grid gap-4" data-testid="story-messages">
  {#if line.detail}<p class="mono muted break-anywhere">{line.detail}</p>{/if}
  {#each loader.value ?? [] as brief (brief.event)}
    <button class="flex gap-8 text-start rounded min-w-0" data-event={brief.event} onclick={() => route.choose({ kind: 'event', id: brief.event })}>
      <span class="rigid"><Glyph protocol={brief.protocol} size={0.9} /></span>
      <span class="grid min-w-0">
        <span class="clip">{endsText(brief.source, brief.target)}</span>
        <span class="clip muted">{shortLabel(eventTitle(brief))}</span>
      </span>
    </button>
  {:else}
    <p class="muted">{loader.failed || t('inspect.loading')}</p>
  {/each}
  <p class="flex wrapping gap-16">
    {#if thing}<button class="link" onclick={() => route.choose(thing)}>{t('story.thing')}</button>{/if}
    {#if address && line.flow}<button class="link" onclick={() => route.choose({ kind: 'flow', id: line.flow })}>{t('story.wholeFlow')}</button>{/if}
  </p>
</div>

<style>
  .detail {
    margin: 0 0 var(--space-8) 1.1em;
    padding-left: var(--space-16);
    border-left: var(--stroke-strong) solid var(--hue);
  }

  button.flex:hover {
    background: var(--card);
  }
</style>
