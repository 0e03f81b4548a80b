<!-- In the presenter's window: the exams, and the class list with its codes. -->
<script lang="ts">
  import Dialog from '../parts/Dialog.svelte';
  import Icon from '../parts/Icon.svelte';
  import { saveLinked } from '../actions/serverFile';
  import { attempt } from '../actions/actions';
  import { apiOf } from '../state/api';
  import { serverUrl } from '../backends/backend';
  import '../text/later';
  import { localize, t } from '../text/index.svelte';
  import type { ClassView, ExamRoster } from '../wire';
  import { polled, studentName } from './roster.svelte';
  import { minutesText } from '../text/timetable';

  const api = apiOf('main');
  const loader = polled(api.classView);
  const students = $derived(loader.value?.students ?? []);
  let picker: HTMLInputElement;
  let wrong = $state('');
  const MOST_NAMED = 5;
  /** The list that the last file has replaced. */
  let replaced = $state.raw<ClassView['students']>([]);
  const codes = $derived(new Set(students.map(({ code }) => code)));
  const dropped = $derived(replaced.filter(({ code }) => !codes.has(code)).map(({ student_id, name }) => `${student_id} ${name}`.trim()));
  /** The codes are in the page only while the presenter looks at them. */
  let showsCodes = $state(false);
  let asked = $state.raw<{ title: string; text: string; run: () => Promise<ClassView> } | null>(null);

  async function change(work: Promise<ClassView>, say?: (sentence: string) => void): Promise<void> {
    [asked, wrong, replaced] = [null, '', []];
    if (await attempt(work, say)) await loader.ask(Date.now(), api.classView, true);
  }

  async function picked(): Promise<void> {
    const file = picker.files?.[0];
    if (!file) return;
    const say = (sentence: string) => (wrong = `${file.name}: ${sentence}`);
    const before = students;
    picker.value = '';
    await change(api.loadClassList(file), say);
    replaced = before;
    showsCodes ||= !wrong; // so that the lecturer sees whether the right columns were read
  }

  const working = (exam: ExamRoster) => exam.rows.filter(({ left_s }) => left_s > 0).length;

  function toggle(exam: ExamRoster): void {
    const run = () => api.openExam({ exam: exam.id, is_open: !exam.is_open });
    if (exam.is_open && working(exam) > 0) asked = { title: t('class.close'), text: t('class.closeAsk', { count: working(exam) }), run };
    else void change(run());
  }
</script>

{#if loader.value?.problem}<p class="notice red rigid text-18" role="alert">{localize(loader.value.problem)}</p>{/if}
<section class="card column gap-12 rigid text-18" data-testid="exams">
  <h2 class="muted text-16">{t('class.exams')}</h2>
  {#each loader.value?.exams ?? [] as exam (exam.id)}
    <div class="toolbar">
      <b class="break-anywhere">{localize(exam.title)}</b>
      <span class="grow nowrap {exam.is_open ? 'text-ok' : 'muted'}">{t(exam.is_open ? 'class.isOpen' : 'class.isClosed')}</span>
      <button class="button" aria-label="{t(exam.is_open ? 'class.close' : 'class.open')}: {localize(exam.title)}" data-testid="exam-toggle" onclick={() => toggle(exam)}>{t(exam.is_open ? 'class.close' : 'class.open')}</button>
    </div>
    {#if exam.warning}<p class="notice brass break-anywhere" data-testid="exam-warning">{localize(exam.warning)}</p>{/if}
    {#if exam.locks_class && working(exam) > 0}<p class="muted" data-testid="exam-locks-class">{t('class.locked')}</p>{/if}
    {#if exam.rows.length > 0}
      {const open = $derived(exam.rows.filter(({ check }) => check).length)}
      <details>
        <summary data-testid="exam-count">{t('class.sittings', { count: exam.rows.length, working: working(exam) })}{#if open > 0}{' · '}<span class="text-amber">{t('class.notFinal', { count: open })}</span>{/if}</summary>
        <table class="table">
          <thead><tr><th>{t('roster.who')}</th><th>{t('exam.points')}</th><th>{t('exam.left')}</th></tr></thead>
          <tbody>
            {#each exam.rows as row, index (index)}
              <tr>
                <td>{studentName(row)}</td>
                <td>
                  {row.earned}/{exam.points}
                  {#if row.check === 'waiting'}<span class="muted">{t('class.mayRise')}</span>
                  {:else if row.check}<span class="text-amber" title={t('roster.uncheckedHint')}>{t('roster.unchecked')}</span>{/if}
                  {#if row.sitting > 1}<span class="muted">{t('class.earlier', { number: row.sitting, points: row.earlier_best })}</span>{/if}
                </td>
                <td>{minutesText(row.left_s)}</td>
              </tr>
            {/each}
          </tbody>
        </table>
      </details>
    {/if}
  {/each}
  {#if loader.value?.exams.some(({ rows }) => rows.length > 0)}
    <div class="toolbar"><a class="button text-ink" href={serverUrl('/api/class/points.csv')} download onclick={saveLinked} data-testid="points-csv"><Icon name="save" size={1.1} />{t('class.points')}</a></div>
  {/if}
</section>
<section class="card column gap-12 rigid text-18" data-testid="class-list">
  <h2 class="muted text-16">{t('class.list')}</h2>
  {#if students.length === 0}<p class="muted">{t('class.listHow')}</p>{/if}
  <div class="toolbar">
    <button class="button" onclick={() => picker.click()}><Icon name="file" size={1.1} />{t('class.load')}</button>
    {#if students.length > 0}
      <a class="button text-ink" href={serverUrl('/api/class/codes.csv')} download onclick={saveLinked} data-testid="codes-csv"><Icon name="save" size={1.1} />{t('class.codes')}</a>
      <button class="button" onclick={() => (asked = { title: t('class.remove'), text: t('class.removeAsk'), run: api.removeClassList })}>{t('class.remove')}</button>
    {/if}
  </div>
  <input type="file" accept=".csv,.tsv,.txt" hidden bind:this={picker} onchange={picked} data-testid="class-list-file" />
  {#if wrong}<p class="notice red" role="alert">{wrong}</p>{/if}
  {#if dropped.length > 0}
    <p class="notice brass" role="status" data-testid="class-dropped">{t('class.dropped', { count: dropped.length, names: dropped.slice(0, MOST_NAMED).join(', ') + (dropped.length > MOST_NAMED ? ', …' : '') })}</p>
  {/if}
  {#if students.length > 0}
    <details bind:open={showsCodes}>
      <summary data-testid="class-count">{t('class.count', { count: students.length, entered: students.filter(({ has_entered }) => has_entered).length })}</summary>
      <div class="scroll">
        <table class="table">
          <thead><tr><th>{t('class.id')}</th><th>{t('class.name')}</th><th>{t('class.code')}</th></tr></thead>
          <tbody>
            {#each showsCodes ? students : [] as { student_id, name, code, has_entered } (student_id)}
              <tr>
                <td class="nowrap">{student_id}</td>
                <td>{name}{#if has_entered}{' '}<span class="text-ok nowrap">{t('class.entered')}</span>{/if}</td>
                <td>
                  <span class="aligned wrapping gap-8">
                    <span class="mono nowrap">{code}</span>
                    <button class="button small" aria-label="{t('class.newCode')}: {student_id}" onclick={() => (asked = { title: t('class.newCode'), text: t('class.newCodeAsk', { name: `${student_id} ${name}` }), run: () => api.newCode(student_id) })}>{t('class.newCode')}</button>
                  </span>
                </td>
              </tr>
            {/each}
          </tbody>
        </table>
      </div>
    </details>
  {/if}
</section>

{#if asked}
  <Dialog bind:open={() => true, () => (asked = null)} title={asked.title} width={30} testid="class-dialog">
    <p class="above-6 leading-wide">{asked.text}</p>
    {#snippet actions()}
      <button class="button" onclick={() => (asked = null)}>{t('exercise.cancel')}</button>
      <button class="button primary" data-testid="class-yes" onclick={() => change(asked!.run())}>{asked?.title}</button>
    {/snippet}
  </Dialog>
{/if}

<style>
  a {
    text-decoration: none;
  }

  td {
    vertical-align: middle;
  }
</style>
