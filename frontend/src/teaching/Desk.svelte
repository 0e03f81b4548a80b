<script lang="ts">
  /** The presenter's own window: notes, the next step, the clock, the votes and the roster. */
  import { onMount, untrack } from 'svelte';
  import { access } from '../state/access.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import { saveLinked } from '../actions/serverFile';
  import { attempt } from '../actions/actions';
  import LanguageButton from '../parts/LanguageButton.svelte';
  import Toasts from '../parts/Toasts.svelte';
  import { isInOwnDetour, summaryAt } from '../player/stepKinds';
  import { serverUrl } from '../backends/backend';
  import { settings } from '../settings/settings.svelte';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import ClassPanel from './ClassPanel.svelte';
  import { watchOpener } from './deskLink.svelte';
  import { lessonKey } from './keys';
  import LessonTools from './LessonTools.svelte';
  import RosterPanel from './RosterPanel.svelte';
  import { teaching } from '../actions/teaching.svelte';
  import { minutesText, timeLeft } from '../text/timetable';
  import { letterOf } from './votes.svelte';

  const playing = $derived(teaching.playing);
  const desk = $derived(playing?.desk);
  const question = $derived(playing?.question);
  const isOpen = $derived(question?.phase === 'voting' || question?.phase === 'closed');
  let resetting = $state(false);
  let nowMs = $state(Date.now());
  const beganMs = $derived(desk?.used_s == null ? null : Date.now() - 1000 * desk.used_s);
  const beforeS = $derived(60 * (playing?.lesson.parts.slice(0, playing.part).reduce((sum, { minutes }) => sum + minutes, 0) ?? 0));
  const usedS = $derived(beganMs === null ? beforeS : Math.max(desk?.used_s ?? 0, (nowMs - beganMs) / 1000));
  let sending: Promise<unknown> = Promise.resolve();

  /** At each key, so that Page Down finds the counts stored. */
  function count(): void {
    const hands = [...document.querySelectorAll<HTMLInputElement>('input[data-hands]')].map((field) => Math.round(field.valueAsNumber) || 0);
    sending = sending.then(() => teaching.send('hands', { hands }));
  }

  /** The server's counts must not overwrite a number that is being typed. */
  const showing = (hands: number) => (field: HTMLInputElement) => void (field !== document.activeElement && (field.value = String(hands)));

  /** A server that was started again has a new private address, and that may have been opened in another window since. */
  async function checkRole(): Promise<void> {
    if (!access.isKnown) return;
    const hasLed = teaching.leads;
    await access.load().catch(() => undefined); // asked again when the connection is back
    if (teaching.leads && !hasLed) store.reconnect();
  }

  // Closes the dialog when the vote ends, so that it cannot reset the next question.
  $effect(() => void (isOpen || (resetting = false)));
  $effect(() => void (store.connection === 'open' && untrack(checkRole)));
  onMount(watchOpener);
  onMount(() => {
    void attempt(access.start());
    store.connect();
    const timer = setInterval(() => (nowMs = Date.now()), 500);
    return () => {
      clearInterval(timer);
      store.disconnect();
    };
  });
  $effect.pre(() => settings.apply());
</script>

<svelte:window onkeydowncapture={lessonKey} onfocus={() => teaching.leads || checkRole()} />

<main class="grid gap-16 pad-16 text-20" data-testid="desk">
  <header class="aligned wrapping gap-24">
    <h1 class="grow text-24">{playing ? `${playing.part + 1}. ${localize(playing.lesson.parts[playing.part]!.title)}` : t('teach.desk')}</h1>
    {#if playing && desk}
      {const left = $derived(timeLeft(playing.lesson.parts, playing.part, usedS))}
      <p>{t('teach.used')} <b class="clock" data-testid="time-used">{minutesText(usedS)}</b></p>
      <p class={{ 'text-red': left.part < 0 }}>{t('teach.leftInPart')} <b class="clock">{minutesText(left.part)}</b></p>
      <p class={{ 'text-red': left.lesson < 0 }}>{t('teach.left')} <b class="clock" data-testid="time-left">{minutesText(left.lesson)}</b></p>
    {/if}
    <LanguageButton />
  </header>
  {#if playing && desk}
    <div class="both grid gap-16 min-h-0">
      <section class="card column gap-12 scroll">
        <h2 class="muted text-16">{playing.step + 1}/{playing.lesson.steps}{#if playing.is_preparing}{' · '}{t('teach.preparing')}{/if}</h2>
        {#if store.connection === 'lost'}<p class="notice red" role="alert">{t('teach.lost')}</p>{/if}
        {#if playing.problem}<p class="notice red" role="alert">{localize(playing.problem)}</p>{/if}
        {#if playing.away}<p class="text-brass">{t('teach.detour', { title: localize(playing.away) })}</p>{/if}
        {#if !isInOwnDetour(playing)}
          <p class="weight-650 text-24" data-testid="desk-caption">{localize(playing.caption)}</p>
          {#each summaryAt(playing) as statement, index (index)}<p class="leading-wide text-24">{index + 1}. {localize(statement)}</p>{/each}
        {/if}
        <p class="leading-wide text-24" data-testid="desk-notes">{localize(desk.notes)}</p>
      </section>
      <div class="column gap-16 scroll">
        {#if question}
          <section class="card column gap-8" data-testid="desk-votes">
            <h2 class="muted text-16">{t('teach.count', { count: question.count })}{#if access.view.is_class}{' · '}{t('teach.pages', { count: desk.pages })}{/if}{' · '}{t(`teach.phase.${question.phase}`)}</h2>
            {#each question.options as option, index (index)}
              <p class={['aligned gap-12', { 'text-ok': option.right }]}>
                <b>{letterOf(index)}</b><span class="grow">{localize(option.text)}</span>
                {#each desk.split as counts, round (round)}
                  {#if isOpen && (!access.view.is_class || teaching.own) && round === desk.split.length - 1}<input type="number" min="0" max="2000" data-hands {@attach showing(counts[index]!)} aria-label="{letterOf(index)}: {t('teach.hands')}" oninput={count} />
                  {:else}{#if round > 0}<span class="muted">→</span>{/if}<b class={['clock', { muted: round < desk.split.length - 1 }]} data-testid="split-{index}-{round}">{counts[index]}</b>{/if}
                {/each}
                {#if option.has_branch}<button class="button" onclick={() => teaching.send('branch', { number: index })}>{t('teach.instead')}</button>{/if}
              </p>
            {/each}
            {#if isOpen}
              <p class="flex wrapping gap-8">
                <button class="button" disabled={question.round > 1} data-testid="vote-again" onclick={() => teaching.send('again')}>{t('teach.again')}</button>
                <button class="button" data-testid="vote-reset" onclick={() => (resetting = true)}>{t('teach.reset')}</button>
              </p>
            {/if}
          </section>
        {/if}
        {#if playing.exercise && !teaching.own}<RosterPanel wanted={playing.exercise} wantedTitle={localize(playing.caption)} />{/if}
        <section class="card column gap-8">
          <h2 class="muted text-16">{t('teach.next')}</h2>
          <p data-testid="desk-next">{desk.next ? localize(desk.next) : t('teach.end')}</p>
        </section>
        {#if !playing.exercise && !teaching.own}<RosterPanel quiet />{/if}
        {#if !teaching.own}<a class="text-brass text-16" href={serverUrl(`/api/lesson/votes.csv?lang=${settings.language}`)} download onclick={saveLinked}>{t('teach.csv')}</a>{/if}
        {#if access.view.is_class && access.may('present')}<ClassPanel />{/if}
      </div>
    </div>
    <LessonTools {playing} />
  {:else}
    <div class="column gap-16 scroll">
      {#if store.connection === 'lost'}<p class="notice red" role="alert">{t('teach.lost')}</p>{/if}
      <p class="muted">{t(playing || !teaching.leads ? 'teach.notPresenter' : 'teach.none')}</p>
      {#if !playing && access.isKnown && teaching.leads}
        {#if access.view.is_class}<ClassPanel />{/if}
        <RosterPanel />
      {/if}
    </div>
  {/if}
  <Toasts />
</main>

{#if resetting}
  <Dialog bind:open={resetting} title={t('teach.reset')} width={30} testid="vote-reset-dialog">
    <p class="above-6 leading-wide">{t('teach.resetAsk')}</p>
    {#snippet actions()}
      <button class="button" onclick={() => (resetting = false)}>{t('exercise.cancel')}</button>
      <button class="button primary" data-testid="vote-reset-yes" onclick={() => ((resetting = false), teaching.send('reset'))}>{t('teach.reset')}</button>
    {/snippet}
  </Dialog>
{/if}

<style>
  main {
    height: 100dvh;
    grid-template-rows: auto minmax(0, 1fr) auto;
  }

  .both {
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
  }

  .clock {
    font-size: var(--text-32);
  }

  input {
    width: 5rem;
  }
</style>
