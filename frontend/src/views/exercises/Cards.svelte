<!-- Exercises with their level, length and the person's progress. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { formatAddress } from '../../state/route.svelte';
  import { t } from '../../text/index.svelte';
  import type { ExerciseCard } from '../../wire';
  import { attempts } from './attempts.svelte';
  import Marked from './Marked.svelte';

  const { cards }: { cards: readonly ExerciseCard[] } = $props();
  /** A pointer that only crosses a card prepares nothing. */
  const RESTS_MS = 150;
  const HUES = { new: 'line-strong', working: 'brass', passed: 'ok' };
  let timer: ReturnType<typeof setTimeout> | undefined;

  function consider(id: string): void {
    clearTimeout(timer);
    timer = setTimeout(() => attempts.prepare(id), RESTS_MS);
  }
</script>

<ul class="grid gap-8 tiles">
  {#each cards as card (card.id)}
    <li class="grid">
      <a class="boxed hoverable aligned gap-12 pad-8-12 text-ink" href={formatAddress({ view: 'exercise', part: card.id, choice: null })} style:--hue="var(--{HUES[card.state]})" data-testid="exercise-{card.id}" data-state={card.state}
        onpointerenter={() => consider(card.id)} onfocus={() => consider(card.id)} onpointerleave={() => clearTimeout(timer)} onclick={() => clearTimeout(timer)}>
        <span class="disc hue">{#if card.state !== 'new'}<Icon name={card.state === 'passed' ? 'tick' : 'play'} size={1} />{/if}</span>
        <span class="grid min-w-0 gap-2">
          <b class="weight-600 text-18"><Marked text={card.title} /></b>
          <span class="muted">{t('exercise.facts', { level: card.level, minutes: card.minutes })}{#if card.state !== 'new'}{' · '}<span class="hue weight-600">{t(`exercise.card.${card.state}`, { earned: card.earned, points: card.points })}</span>{/if}{#if card.hints_used > 0}{' · '}{t('exercise.hintsUsed', { count: card.hints_used })}{/if}</span>
        </span>
      </a>
    </li>
  {/each}
</ul>

<style>
  a {
    text-decoration: none;
  }
</style>
