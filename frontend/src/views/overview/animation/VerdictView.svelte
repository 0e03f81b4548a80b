<!-- What a scheduling decision says of a worker: why a filter refuses it, or its score and the plugins that gave it. -->
<script lang="ts">
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { hueOf } from '../../../pictures/figure/tones';
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import type { Note } from '../troubles';
  import { totalOf, traceOf, type Verdict } from './drawn';

  const { verdict, worker }: { verdict: Verdict; worker: string } = $props();
  /** The share of the bar for what all nodes get, in per cent. It is not drawn to scale. */
  const SAME = 22;
  /** The width of a score that is two lines high, and the least width of a worker's notes for it. */
  const HUGE = { width: 4.9, from: 15 };
  const map = useMap();
  const { played } = map;
  const { lines, notes: area } = $derived(map.plan.inside);
  const isHuge = $derived(lines > 1 && area.w >= HUGE.from);
  const { scores, wins } = $derived(verdict);
  const result = $derived<Note>(traceOf(verdict) ?? { text: t('animation.fits'), tone: 'ok', icon: 'tick' });
  const isTied = $derived(store.moment?.kind === 'lot' && store.moment.nodes.some(({ node }) => node === worker));
  /** If not all have a line, the plugin that is being told comes first, and then those that gave most. */
  const weightOf = ({ at, moment, points }: { at: number; moment: unknown; points: number }) =>
    scores.length < lines || at === 0 ? 0 : moment === store.moment ? Number.MAX_VALUE : points;
  const notes = $derived<Note[]>([
    ...(wins
      ? [{ text: localize(wins), tone: 'ok' as const }]
      : isTied
        ? [{ text: t('animation.tied'), tone: 'wait' as const }]
        : []),
    ...scores
      .map(({ label, tone, points, moment }, at) => ({
        at,
        moment,
        points,
        tone,
        brief: `${at > 0 ? '+' : ''}${points}`,
        label,
      }))
      .filter(({ points }) => points > 0)
      .sort((a, b) => weightOf(a) - weightOf(b))
      .map(({ tone, brief, label }) => ({ text: `${brief} ${localize(label)}`, brief, tone }))
      .reverse(),
  ]);
  const widthOf = ({ moment, points }: Verdict['scores'][number], at: number) =>
    (at > 0 ? ((100 - SAME) * points) / played.mostPoints : played.mostPoints > 0 ? SAME : 100) *
    (moment === store.moment ? Math.min(1, played.progress * 1.6) : 1);
</script>

{#if scores.length === 0 || verdict.refusal}
  <div class={['aligned middle grow gap-4 hue weight-650', { large: lines > 2 }]} style:--hue={hueOf(result.tone)}>
    <Sign name={result.icon} /><span class={{ clip: lines < 2 }} title={result.text}>{result.text}</span>
  </div>
{:else}
  <div
    class={['score grid items-center', { huge: isHuge }]}
    style:--hue="var(--{wins || played.drawn === worker ? 'ok' : 'ink'})"
  >
    <b class="total hue" data-testid="score">{totalOf(verdict)}</b>
    <div class="bar flex">
      {#each scores as score, at (at)}<i
          class={{ cut: at === 0 && played.mostPoints > 0 }}
          style:width="{widthOf(score, at)}%"
          style:background={hueOf(score.tone)}
        ></i>{/each}
    </div>
    <div class="reasons column min-w-0">
      {#each notes.slice(0, lines - 1) as note, at (at)}<NoteView
          {note}
          room={area.w - (isHuge ? HUGE.width : 0)}
        />{/each}
    </div>
  </div>
{/if}

<style>
  .large > :global(svg) {
    font-size: 1.8em;
  }

  .score {
    grid-template: 'total bar' 1.25em 'reasons reasons' auto / auto minmax(0, 1fr);
    column-gap: 0.3em;
  }

  .huge {
    grid-template-areas: 'total bar' 'total reasons';
  }

  .huge > .total {
    align-self: start;
    font-size: 2.2em;
    line-height: 1.1;
    min-width: 1.95em;
  }

  .reasons {
    grid-area: reasons;
    align-self: start;
  }

  .total {
    grid-area: total;
    font-size: 1.25em;
    line-height: 1;
    min-width: 2.2em;
  }

  i {
    height: 1em;
    border-radius: 0.2em;
  }

  .cut {
    mask: linear-gradient(100deg, var(--ink) 42%, transparent 44% 56%, var(--ink) 58%);
  }
</style>
