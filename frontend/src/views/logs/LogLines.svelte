<!-- Lines of logs. While it follows, the end stays in view; scrolling up stops that, and scrolling back resumes it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '../../text/index.svelte';
  import type { PodLogLine } from '../../wire';
  import { aroundMatches, keyed } from './lines';

  const COLOURS = 8;
  const NEAR_END_PX = 8;

  interface Props {
    lines: readonly PodLogLine[];
    /** The Pods of a merged log; each line then names its Pod. */
    pods: readonly string[];
    search: string;
    follows: boolean;
    before: Snippet;
    children: Snippet;
  }

  let { lines, pods, search, follows = $bindable(), before, children }: Props = $props();
  let scroller: HTMLElement;
  let outerHeight = $state(0);
  let innerHeight = $state(0);
  let top = 0;

  $effect(() => {
    void [lines, outerHeight, innerHeight];
    if (follows) scroller.scrollTop = scroller.scrollHeight;
    top = scroller.scrollTop;
  });

  function scrolled(): void {
    if (scroller.scrollTop === top) return;
    top = scroller.scrollTop;
    follows = scroller.scrollHeight - top - scroller.clientHeight < NEAR_END_PX;
  }
</script>

<!-- The keyboard must be able to scroll it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  bind:this={scroller}
  bind:clientHeight={outerHeight}
  class="scroll grow min-h-0 on-ground line-top"
  role="group"
  aria-label={t('podLogs.title')}
  tabindex="0"
  data-testid="log-lines"
  onscroll={scrolled}
>
  <div class="pad-8-12" bind:clientHeight={innerHeight}>
    {@render before()}
    {#each keyed(lines) as [key, { pod, text }] (key)}
      <p class="flex gap-8 mono tight" data-pod={pod}>
        {#if pods.length > 0}
          <span class="rigid muted barred pad-0-8" style:--hue="var(--app-{pods.indexOf(pod) % COLOURS})" title={pod}>
            {pod.split('-').at(-1)}
          </span>
        {/if}
        <span class="text break-anywhere">
          {#each aroundMatches(text, search) as part, at (at)}{#if at % 2}<mark class="on-brass">
                {part}
              </mark>{:else}{part}{/if}{/each}
        </span>
      </p>
    {/each}
    {@render children()}
  </div>
</div>

<style>
  .scroll {
    overflow-anchor: none;
    overscroll-behavior: contain;
  }

  .text {
    min-height: 1lh;
    white-space: pre-wrap;
  }
</style>
