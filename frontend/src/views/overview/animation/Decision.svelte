<!-- A scheduling decision on the workers where they stand. Afterwards each keeps its result. -->
<script lang="ts">
  import { widthOf } from '../../../parts/ends';
  import type { Rect } from '../../../pictures/figure/geometry';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import type { MomentRecord } from '../../../wire';
  import { decisionOf, drawnAt, totalOf, type Verdict, verdictsOf } from './drawn';
  import FreeRoom from './FreeRoom.svelte';
  import type { Title } from './ways';

  /** `decision`: its moments so far. `coming`: the others, so that the scores have one scale from the start. */
  const {
    decision,
    coming,
    rects,
    titles,
    progress,
    isOpen,
  }: {
    decision: readonly MomentRecord[];
    coming: readonly MomentRecord[];
    rects: ReadonlyMap<string, Rect>;
    titles: ReadonlyMap<string, Title>;
    progress: number;
    isOpen: boolean;
  } = $props();
  /** Shares of a bar's height, in per cent. */
  const [SAME, ONLY_SAME, ABOVE] = [22, 70, 78];
  const [SIGN_EM, LETTER_EM] = [1.3, 0.53];
  const verdicts = $derived(verdictsOf(decision));
  const most = $derived(
    Math.max(
      0,
      ...[...verdictsOf(decisionOf([...decision, ...coming])).values()].map(
        (each) => totalOf(each) - (each.scores[0]?.points ?? 0),
      ),
    ),
  );
  const frames = $derived(
    [...rects].flatMap(([id, rect]) => (id.startsWith('host:') ? [{ node: id.slice('host:'.length), rect }] : [])),
  );
  /** Equal scores have equal bars, also in rows of different heights. */
  const lowest = $derived(Math.min(...[...titles.values()].map(({ y }) => y)));
  const lot = $derived(store.moment?.kind === 'lot' ? store.moment : null);
  const drawn = $derived(lot && drawnAt(lot, progress));
  const grown = $derived(Math.min(1, progress * 1.6));
  const isChosen = $derived(decision.some(({ kind }) => kind === 'choice'));
  const heightOf = ({ moment, points }: Verdict['scores'][number], at: number) =>
    (at === 0 ? (most > 0 ? SAME : ONLY_SAME) : (ABOVE * points) / most) * (moment === store.moment ? grown : 1);
  const hueOf = (tone: string) => `var(--${tone === 'plain' ? 'grey' : tone})`;

  /** The longest wording that fits beside the node's name; undefined: not even the sign does. */
  function traceOf(verdict: Verdict, roomEm: number): string | undefined {
    const { refusal, evicts, wins, scores } = verdict;
    const total = scores.length > 0 ? String(totalOf(verdict)) : '';
    const longest = refusal
      ? localize(evicts ?? refusal)
      : wins
        ? `${total} ${localize(wins)}`.trim()
        : t('animation.points', { points: total });
    return [longest, total, ''].find((words) => SIGN_EM + widthOf(words) * LETTER_EM < roomEm);
  }
</script>

{#each frames as { node, rect } (node)}
  {@const title = titles.get(node)}
  {@const verdict = verdicts.get(node)}
  {@const { refusal = null, evicts = null, wins = null, scores = [] } = verdict ?? {}}
  {@const hue = evicts ? 'amber' : refusal ? 'red-ink' : wins || drawn === node ? 'ok' : 'line-strong'}
  <div
    class="frame fig-loose"
    class:open={isOpen}
    data-deciding={isOpen || undefined}
    class:marked={hue !== 'line-strong'}
    style:translate="{rect.x}px {rect.y}px"
    style:width="{rect.w}px"
    style:height="{rect.h}px"
    style:--hue="var(--{hue})"
    style:--title-y="{title?.y ?? 0}px"
    style:--title-h="{title?.h ?? 0}px"
    data-testid="verdict-{node}"
  >
    {#if isOpen}
      <div class="panel column" class:dim={isChosen && !wins}>
        <FreeRoom {node} asks={decision[0]!} isShown={scores.length === 0} />
        {#if refusal}
          <div class="result column grow hue weight-650 text-center">
            <span class="sign"><Sign name={evicts ? 'minus' : 'cross'} /></span>{localize(evicts ?? refusal)}
          </div>
        {:else if verdict && scores.length > 0}
          <div class="scores flex grow">
            <div class="bar flex" style:--most="{lowest}px">
              {#each scores as score, at (at)}<i
                  class:cut={at === 0 && most > 0}
                  style:height="{heightOf(score, at)}%"
                  style:background={hueOf(score.tone)}
                ></i>{/each}
            </div>
            <div class="words flex nowrap">
              {#each scores as { label, tone, points }, at (at)}
                {#if points > 0}<span
                    class="plugin"
                    class:muted={at === 0}
                    class:weight-600={at > 0}
                    style:color={at > 0 ? hueOf(tone) : undefined}
                  >
                    {at > 0 ? '+' : ''}{points}
                    {localize(label)}
                  </span>{/if}
              {/each}
              <b class="total aligned wrapping" class:hue={hue === 'ok'}>
                <span class="points">{totalOf(verdict)}</span>{#if wins}<Sign name="tick" />{localize(
                    wins,
                  )}{:else if lot?.nodes.some((each) => each.node === node)}{t('animation.tied')}{/if}
              </b>
            </div>
          </div>
        {:else if verdict?.fits || wins}
          <div class="result column grow text-ok weight-650" style:--hue="var(--ok)">
            <span class="sign"><Sign name="tick" /></span>{localize(wins ?? t('animation.fits'))}
          </div>
        {/if}
      </div>
    {:else if verdict && (refusal || wins || scores.length > 0)}
      {@const words = traceOf(verdict, title?.spareEm ?? 0)}
      {#if words !== undefined}<span
          class="trace aligned nowrap weight-600"
          class:hue={refusal || wins}
          class:muted={!refusal && !wins}
        >
          <Sign name={evicts ? 'minus' : refusal ? 'cross' : wins ? 'tick' : ''} />{words}
        </span>{/if}
    {/if}
  </div>
{/each}

<style>
  .frame {
    border-radius: 0.9em;
    container-type: size;
  }

  .open.marked {
    outline: 0.2em solid var(--hue);
    outline-offset: -0.15em;
  }

  .panel {
    position: absolute;
    inset: 0.2em 0.2em auto;
    height: calc(var(--title-y) - 0.2em);
    gap: 0.25em;
    padding: 0.35em 0.55em 0.1em;
    border-radius: 0.7em 0.7em 0 0;
    background: var(--ground);
  }

  .dim > :global(*) {
    opacity: 0.6;
  }

  .result {
    align-items: center;
    justify-content: center;
  }

  .sign {
    font-size: 2.2em;
  }

  .scores {
    gap: 0.6em;
    min-height: 0;
  }

  .bar {
    flex: 0 0 min(2.6em, 15cqw);
    flex-direction: column-reverse;
    align-self: end;
    height: min(100%, var(--most) - 0.65em);
  }

  .bar i {
    border-radius: 0.2em;
    box-shadow: 0 0.06em var(--ground) inset;
  }

  /* What all nodes get is not drawn to scale. */
  .cut {
    mask: linear-gradient(170deg, var(--ink) 42%, transparent 44% 56%, var(--ink) 58%);
  }

  .words {
    flex-direction: column-reverse;
  }

  .total {
    gap: 0 0.3em;
    margin-bottom: auto;
  }

  .points {
    font-size: 1.4em;
  }

  .trace {
    position: absolute;
    right: 0.7em;
    top: var(--title-y);
    height: var(--title-h);
    gap: 0.25em;
  }

  @container (height < 9em) {
    .result {
      flex-direction: row;
      gap: 0.3em;
    }

    .sign,
    .points {
      font-size: 1.15em;
    }

    .plugin.muted {
      display: none;
    }
  }

  @container (height < 6.5em) {
    .plugin:not(:nth-last-child(2)),
    .panel > :global(.room) {
      display: none;
    }
  }
</style>
