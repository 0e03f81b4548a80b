<!-- In the presenter's window: the class's progress, and a row for each student. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../parts/Icon.svelte';
  import { attempt } from '../actions/actions';
  import { toasts } from '../state/toasts.svelte';
  import { apiOf } from '../state/api';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import { plain } from '../views/exercises/markup';
  import type { RosterRow } from '../wire';
  import ClassProgress from './ClassProgress.svelte';
  import { projector } from '../actions/projector.svelte';
  import { liveRoster, studentName } from './roster.svelte';

  /** `wanted`: the exercise of the lesson's step. `quiet`: nothing is shown while nobody works on an exercise. */
  const { wanted = '', wantedTitle = '', quiet = false }: { wanted?: string; wantedTitle?: string; quiet?: boolean } = $props();
  const ANSWERS_MS = 4000;
  const loader = liveRoster();
  const all = $derived(loader.value?.exercises ?? []);
  let chosen = $derived(wanted);
  const roster = $derived(all.find(({ id }) => id === chosen) ?? (wanted ? undefined : all[0]));
  /** Whose cluster was asked for. Undo and restart give that student another branch. */
  let visited = $state.raw<{ exercise: string; student: number } | null>(null);
  const branch = $derived(all.find(({ id }) => id === visited?.exercise)?.rows.find(({ student }) => student === visited?.student)?.branch);
  let replaying = $state(0);
  let timer: ReturnType<typeof setTimeout> | undefined;

  /** A cluster in a browser is shown as a copy, which the server replays first. */
  async function show(exercise: string, { student, branch, is_in_browser }: RosterRow): Promise<void> {
    replaying = student;
    const at = is_in_browser ? (await attempt(apiOf('main').showStudent(exercise, student)))?.branch : branch;
    replaying = 0;
    if (!at) return;
    visited = { exercise, student };
    projector.ask(at);
    clearTimeout(timer);
    timer = setTimeout(() => projector.shown || toasts.say(t('roster.noProjector'), true), ANSWERS_MS);
  }

  function back(): void {
    clearTimeout(timer);
    visited = null;
    projector.ask('');
  }

  onMount(() => projector.listen(() => false));
  $effect(() => void (projector.shown && branch && branch !== projector.shown && projector.ask(branch)));
  $effect(() => void (projector.shown && clearTimeout(timer)));
</script>

{#if all.length > 0 || !quiet}
  <section class="card column gap-12 rigid text-18" data-testid="roster">
    <div class="toolbar">
      <h2 class="muted text-16">{t('roster.title')}</h2>
      {#if all.length > 0}
        <select class="grow" aria-label={t('view.exercise')} value={roster?.id ?? wanted} onchange={(event) => (chosen = event.currentTarget.value)}>
          {#if wanted && !all.some(({ id }) => id === wanted)}<option value={wanted}>{plain(wantedTitle)} (0)</option>{/if}
          {#each all as { id, exam, title, rows } (id)}<option value={id}>{exam ? `${localize(exam)}: ` : ''}{plain(localize(title))} ({rows.length})</option>{/each}
        </select>
      {/if}
      {#if projector.shown}<button class="button primary" data-testid="roster-back" onclick={back}><Icon name="undo" size={1.1} />{t('roster.back')}</button>{/if}
    </div>
    {#if loader.failed && store.connection !== 'lost'}<p class="notice red" role="alert">{t('teach.lost')}</p>{/if}
    {#if roster}
      <ClassProgress {roster} />
      <table class="table">
        <thead><tr><th>{t('roster.who')}</th><th>{t('exercise.goals')}</th><th>{t('roster.hints')}</th><th><span class="sr">{t('roster.show')}</span></th></tr></thead>
        <tbody>
          {#each roster.rows as row (row.student)}
            {const name = $derived(studentName(row))}
            <tr data-testid="roster-row">
              <td>{name}</td>
              <td>
                <span class="aligned wrapping gap-4">
                  {#each roster.goals as { id }, index (id)}
                    {const isMet = $derived(row.met.includes(id))}
                    {const isClaimed = $derived(row.claimed.includes(id))}
                    <span class={['disc text-16', { 'text-ok': isMet }]} style:--hue={isMet ? 'var(--ok)' : null} role="img" aria-label="{index + 1}: {t(isMet ? 'exercise.goal.met' : isClaimed ? 'roster.claimed' : 'exercise.goal.unmet')}">{#if isMet}<Icon name="tick" size={1} />{:else}{isClaimed ? '?' : index + 1}{/if}</span>
                  {/each}
                  {#if row.is_passed}<b class="text-ok">{t('exercise.card.passed')}</b>{:else if row.has_broken_rule}<b class="text-red">{t('roster.broken')}</b>{/if}
                  {#if row.check}<span class={row.check === 'differs' ? 'text-red' : 'muted'} title={t(`roster.${row.check}Hint`)} data-testid="roster-check">{t(`roster.${row.check}`)}</span>{/if}
                </span>
              </td>
              <td>{row.hints_used}</td>
              <td>
                <button class="button small" disabled={!(row.branch || row.is_in_browser) || replaying !== 0} aria-pressed={projector.shown !== '' && visited?.exercise === roster.id && visited.student === row.student} aria-label="{t('roster.show')}: {name}" title={t(row.is_in_browser ? 'roster.showCopy' : row.branch ? 'roster.showHint' : 'roster.away')} data-testid="roster-show" onclick={() => show(roster.id, row)}><Icon name="projector" size={1.1} />{t(replaying === row.student ? 'inspect.loading' : 'roster.show')}</button>
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    {:else}<p class="muted">{t('roster.nobody')}</p>{/if}
  </section>
{/if}

<style>
  td {
    vertical-align: middle;
  }

  td:last-child {
    padding-right: 0;
    text-align: end;
  }
</style>
