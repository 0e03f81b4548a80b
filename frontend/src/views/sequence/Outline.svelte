<!-- The diagram by role: the lanes' heads, and a band for each step of the story so far. -->
<script lang="ts">
  import { holding } from '../../actions/holding.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { shortHost } from '../../parts/names';
  import { presentation } from '../../settings/presentation.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { durationText } from '../../text/format';
  import { localize, t } from '../../text/index.svelte';
  import OutlineArrow from './OutlineArrow.svelte';
  import type { OutlineState } from './outlineState.svelte';
  import { roleName } from './words';

  const { outline, onchoose }: { outline: OutlineState; onchoose: (event: number) => void } = $props();

  /** Widths in em: of the column of the steps' titles, of a lane with room for its labels, and of a lane's head. */
  const [TITLES, LANE, HEAD] = [9, 11, 6.2];
  const LARGEST_REM = 1.4;
  const SHORTEST_WAIT_NS = 1e9;
  const { lanes, bands, story, index } = $derived(outline);
  let scroller = $state<HTMLElement>();
  let [width, height, contentHeight] = $state([0, 0, 0]);
  /** The user has not scrolled away from the latest row. */
  let follows = true;
  const smallest = $derived(settings.rem * (presentation.on || settings.phone ? 1 : 1.125));
  const em = $derived(
    Math.max(smallest, Math.min(settings.rem * LARGEST_REM, width / (TITLES + LANE * Math.max(3, lanes.length)))),
  );
  /** The titles are above their rows, and the heads take turns in two rows if they have to. */
  const isNarrow = $derived(!story || width / em < TITLES + HEAD * Math.max(3, lanes.length));
  const isStaggered = $derived(width / em < HEAD * lanes.length);

  $effect.pre(() => {
    void [story?.id, index];
    follows = true;
  });
  $effect(() => {
    void [contentHeight, height, index];
    if (follows) scroller?.scrollTo({ top: scroller.scrollHeight });
  });

  let lastTop = 0;
  function scrolled(): void {
    if (!scroller) return; // a scroll event can arrive after the view has closed
    const { scrollTop, scrollHeight, clientHeight } = scroller;
    follows = scrollHeight - clientHeight - scrollTop < em || (follows && scrollTop >= lastTop);
    lastTop = scrollTop;
  }
</script>

<div
  class={['scroll h-full', { narrow: isNarrow, staggered: isStaggered }]}
  style:font-size="{em}px"
  style:--titles="{TITLES}em"
  bind:this={scroller}
  bind:clientWidth={width}
  bind:clientHeight={height}
  onscroll={scrolled}
  data-testid="sequence-outline"
>
  <div bind:clientHeight={contentHeight}>
    <div class="heads columns grid on-ground" aria-hidden="true">
      <div class="lanes grid" style:grid-template-columns="repeat({lanes.length}, minmax(0, 1fr))">
        {#each lanes as lane, at (lane.id)}
          <div class={['lane column items-center', { lower: isStaggered && at % 2 === 1 }]}>
            <b class="head centered boxed text-center keep-words" data-testid="outline-lane">
              <span>
                {roleName(lane.role)}
                {#if lane.host}<span class="muted nowrap">{shortHost(lane.host)}</span>{/if}
              </span>
            </b>
            <span class="lifeline grow"></span>
          </div>
        {/each}
      </div>
    </div>
    <ol aria-label={t('sequence.diagram')}>
      {#each bands as { step, title, afterNs, rows }, at (at)}
        <li class="band columns grid" aria-current={at === index ? 'step' : undefined} data-testid="outline-step">
          {#if story && step}
            <button class="title flex items-start text-start touch" onclick={() => holding.show(story, at)}>
              <b class="number centered circle rigid">{at + 1}</b>
              <span class="min-w-0 keep-words">
                <b data-testid="outline-title">{title}</b>
                {#if afterNs >= SHORTEST_WAIT_NS}
                  <span class="block muted weight-400">+{durationText(afterNs)}</span>
                {/if}
              </span>
            </button>
          {:else if story}<span class="title muted"><Icon name="ellipsis" size={1.2} /></span>{/if}
          <div class="lanes rows relative column middle">
            <div class="cover flex" aria-hidden="true">
              {#each lanes as lane (lane.id)}<span class="lifeline"></span>{/each}
            </div>
            {#each rows as row (row.event)}
              <OutlineArrow {row} {lanes} {onchoose} />
            {:else}
              <p class="sentence relative text-center keep-words weight-400">{localize(step?.sentence ?? '')}</p>
            {/each}
          </div>
        </li>
      {/each}
    </ol>
  </div>
</div>

<style>
  .columns {
    grid-template-columns: var(--titles) minmax(0, 1fr);
    padding-inline: 0.4em;
  }

  .narrow .columns {
    grid-template-columns: minmax(0, 1fr);
  }

  .lanes {
    grid-column: -2;
  }

  .staggered .lanes {
    margin-inline: 1em;
  }

  .heads {
    position: sticky;
    z-index: 2;
    top: 0;
    padding-top: 0.3em;
  }

  .head {
    width: min(9em, 100% - 0.4em);
    min-height: 2.5em;
    padding-inline: 0.3em;
    border-color: var(--line-strong);
    line-height: 1.1;
  }

  .staggered .head {
    width: min-content;
    min-width: 100%;
    padding-inline: 0.15em;
    letter-spacing: -0.03em;
  }

  .lower {
    padding-top: 2.7em;
  }

  .lifeline {
    min-height: 0.2em;
    border-left: var(--stroke) solid var(--line);
  }

  .cover {
    justify-content: space-around;
  }

  .band {
    --band: var(--ground);
    border-top: var(--stroke) dashed var(--line);
    background: var(--band);
    font-weight: 500;
  }

  .band[aria-current] {
    --band: color-mix(in srgb, var(--brass) 9%, var(--card));
    box-shadow: var(--shadow-side) var(--brass);
    font-weight: 700;
  }

  .rows {
    padding-block: 0.1em 0.2em;
  }

  .title {
    position: sticky;
    top: 3em;
    align-self: start;
    gap: 0.35em;
    padding: 0.3em 0 0.1em 0.2em;
    font: inherit;
    line-height: 1.25;
  }

  .narrow .title {
    position: static;
    align-items: center;
  }

  .number {
    width: 1.3em;
    height: 1.3em;
    color: var(--brass);
  }

  [aria-current] .number {
    background: var(--brass);
    color: var(--on-brass);
  }

  .sentence {
    align-self: center;
    padding: 0.2em 0.5em;
    background: var(--band);
    line-height: 1.2;
  }
</style>
