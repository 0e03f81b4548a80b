<!-- On its node, the Pod that an animation follows gets its sandbox, its image and its container. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import { type Card, STAGES } from './drawn';

  const { card }: { card: Card } = $props();
  /** With less room, only the latest stage has its word. */
  const ALL_WORDS = 14;
  const map = useMap();
  const { lines, notes } = $derived(map.plan.inside);
  const shareOf = (stage: (typeof STAGES)[number]) =>
    !card.stages[stage] ? 0 : card.stages[stage] === store.moment ? map.played.travelled : 1;
  const latest = $derived(STAGES.findLast((stage) => card.stages[stage]) ?? STAGES[0]);
  const label = $derived(localize(card.label));
</script>

{#if lines > 1}
  <NoteView
    note={{
      text: [card.subject, label].filter(Boolean).join(': '),
      brief: label,
      tone: shareOf('container') === 1 ? 'ok' : 'wait',
    }}
    room={notes.w}
  />
{/if}
<div class="words minor" data-testid="starting">
  {#each STAGES as stage (stage)}
    <span
      class={['stage text-center', { muted: shareOf(stage) === 0 }]}
      style:--share="{shareOf(stage) * 100}%"
      data-stage={stage}
      data-filled={shareOf(stage) === 1}
    >
      {notes.w < ALL_WORDS && stage !== latest ? '' : t(`animation.${stage}`)}
    </span>
  {/each}
</div>

<style>
  .stage {
    flex: auto;
    align-self: stretch;
    border: 0.08em solid var(--line-strong);
    border-radius: 0.3em;
    background: linear-gradient(
      to right,
      color-mix(in srgb, var(--orange) 45%, var(--card)) var(--share),
      transparent var(--share)
    );
  }

  .stage[data-filled='true'] {
    border-color: var(--orange);
  }
</style>
