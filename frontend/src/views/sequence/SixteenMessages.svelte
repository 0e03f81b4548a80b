<script lang="ts">
  import IconButton from '../../parts/IconButton.svelte';
  import { onMount } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { narrator } from '../../pictures/narration/narration.svelte';
  import { shortLabel } from '../../pictures/stage/words';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import '../../text/later';
  import { ENDS } from './lecture';
  import { sixteenMessages } from './sixteenMessagesState.svelte';

  onMount(() => sixteenMessages.start());
  let list: HTMLOListElement;
  // The list may be too short for all messages, so it scrolls to the highlighted one.
  $effect(() => list.children[sixteenMessages.at - 1]?.scrollIntoView({ block: 'nearest' }));
  const problem = $derived(sixteenMessages.problem);
  const own = $derived.by(() => {
    void [sixteenMessages.at, store.second];
    const step = sixteenMessages.message(sixteenMessages.at);
    return step ? shortLabel(localize(step.label)).replace('default/', '') : '';
  });
</script>

<section class="column grow min-h-0 keep-words on-bar" data-testid="lesson" data-at={sixteenMessages.at} data-count={sixteenMessages.count} aria-label={t('sequence.sixteen')}>
  <header class="aligned between rigid gap-8">
    <h2 class="text-brass text-18">{t('lesson.title', { pod: sixteenMessages.pod })}</h2>
    <IconButton icon="cross" label={t('toast.close')} data-testid="lesson-close" onclick={() => sixteenMessages.close()} />
  </header>
  <ol bind:this={list} class="scroll column grow min-h-0">
    {#each ENDS as [from, to], i (i)}
      {const number = $derived(i + 1)}
      <li class={['grid muted rounded', { now: number === sixteenMessages.at, done: number < sixteenMessages.at }]} aria-current={number === sixteenMessages.at ? 'step' : undefined}>
        <button class="grid items-center w-full text-start gap-0-8" disabled={number > sixteenMessages.count} title={t('lesson.replay')} data-testid="lesson-{number}" onclick={() => sixteenMessages.replay(number)}>
          <b class="number centered text-16 circle">{number}</b>
          <span class="ends nowrap text-end text-16">{t(`lesson.end.${from}`)}{#if from !== to}<i>{'→'}</i>{t(`lesson.end.${to}`)}{/if}</span>
          <span class="words nowrap weight-650 text-20 leading-tight">{t(`sequence.step.${number}` as 'sequence.step.1')}</span>
          {#if number === sixteenMessages.at && own}<span class="own mono clip">{own}</span>{/if}
        </button>
      </li>
    {/each}
  </ol>
  <footer class="aligned between rigid gap-8" aria-live="polite">
    {#if sixteenMessages.done}
      <span class="end aligned text-ok weight-650 gap-6" data-testid="lesson-done">{#if store.live}<Icon name="tick" size={1.2} />{t('lesson.done', { pod: sixteenMessages.pod, node: sixteenMessages.node })}{/if}</span>
      <button class="button" data-testid="lesson-again" onclick={() => sixteenMessages.replay(1)}><Icon name="restart" fill size={1} />{t('lesson.again')}</button>
    {:else if sixteenMessages.at === 0 && !sixteenMessages.stuck}<span class="muted">{narrator.current.text}</span>
    {:else if problem}
      <span class="bad text-red weight-600" data-testid="lesson-stuck">{t('lesson.stuck', { text: problem.title })}</span>
    {:else if sixteenMessages.stuck}<span class="muted">{t('lesson.waits')}</span>
    {/if}
  </footer>
</section>

<style>
  section {
    container: lesson / size;
    padding: var(--space-8) var(--space-8) var(--space-6);
  }

  header,
  footer {
    min-height: 2.4rem;
    padding: 0 var(--space-6);
  }

  li {
    flex: 1 0 1.8rem;
  }

  .now {
    flex: 2.1 0 3.4rem;
    background: var(--brass);
    color: var(--on-brass);
  }

  .done {
    color: var(--ink);
  }

  li button {
    grid-template-columns: 1.9rem 1fr auto;
    align-content: center;
    padding: 0 var(--space-8) 0 var(--space-4);
    color: inherit;
    opacity: 1;
  }

  li:not(.now) button:hover:not(:disabled) {
    background: var(--card);
    border-radius: inherit;
  }

  .number {
    width: 1.8rem;
    height: 1.8rem;
    border: var(--stroke) solid var(--line-strong);
  }

  .done .number {
    border-color: transparent;
    background: color-mix(in srgb, var(--ok) 24%, transparent);
    color: var(--ok);
  }

  .now .number {
    border-color: currentcolor;
  }

  .words {
    order: 1;
  }

  .words:lang(en) {
    font-size: var(--text-18);
    letter-spacing: -0.02em;
  }

  .ends {
    order: 2;
  }

  .ends i {
    margin: 0 var(--space-4);
    font-style: normal;
  }

  .now .words,
  .now .words:lang(en) {
    grid-column: 2 / -1;
    font-size: var(--text-24);
  }

  .now .ends {
    grid-column: 2;
    font-size: var(--text-18);
    font-weight: 650;
    text-align: start;
  }

  .now .own {
    order: 3;
    max-width: 11rem;
    text-align: end;
  }

  /* High enough for two lines in each. */
  @container lesson (min-height: 52rem) {
    li:not(.now) .words {
      grid-column: 2 / -1;
      font-size: var(--text-20);
    }

    li:not(.now) .ends {
      grid-column: 2 / -1;
      text-align: start;
    }

    .number {
      grid-row: 1 / 3;
    }

    .now .words {
      font-size: var(--text-28);
    }
  }
</style>
