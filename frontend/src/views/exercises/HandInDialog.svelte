<!-- Saves all attempts, or those of an exam, as one file or link. -->
<script lang="ts">
  import { access } from '../../state/access.svelte';
  import { copyText } from '../../parts/clipboard';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { download } from '../../actions/download';
  import { attempt } from '../../actions/actions';
  import { api } from '../../state/api';
  import { localize, t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';
  import { fileNameOf, handInLink, keepName, keptName } from './handIn';

  let { open = $bindable(), exam = '' }: { open: boolean; exam?: string | undefined } = $props();
  let name = $state(access.view.has_listed_name ? access.view.name : keptName() || access.view.name);
  const sat = $derived(attempts.list?.exams.filter(({ left_s }) => left_s !== null) ?? []);
  const title = $derived(sat.find(({ id }) => id === exam)?.title);
  const file = $derived(fileNameOf(`${access.view.student_id} ${name}`, title && localize(title)));
  let busy = $state(false);
  let link = $state('');
  let note = $state.raw({ text: '', bad: false });
  const say = (text: string, bad = false) => (note = { text, bad });

  async function make(kind: 'file' | 'link'): Promise<void> {
    [busy, link] = [true, ''];
    if (!access.view.has_listed_name) keepName(name.trim());
    const made = await attempt(api.handIn({ name: name.trim(), exam }), say);
    busy = false;
    if (!made) return;
    if (kind === 'file') {
      download(file, 'application/json', made.text);
      say(t('exercise.saved', { file }));
    } else if (!made.code) say(t('exercise.tooLong'), true);
    else {
      link = handInLink(location, made.code);
      say(t('exercise.linkCopied'));
      await attempt(copyText(link), say);
    }
  }
</script>

<Dialog bind:open title={t('exercise.handIn')} width={34} testid="hand-in-dialog">
  <div class="grid gap-12 above-6 one-column">
    <p class="muted leading-wide">{t(exam ? 'exam.handInHow' : 'exercise.handInHow')}</p>
    {#if !exam && sat.length > 0}
      <p class="notice brass leading-wide" data-testid="hand-in-no-exam">{t('exam.notInHandIn')}{#each sat as each, index (each.id)}{index ? ' · ' : ' '}<a class="text-blue" href="#/exercises/{each.id}" onclick={() => (open = false)}>{localize(each.title)}</a>{/each}</p>
    {/if}
    <label class="grid gap-4 weight-600">{t(access.view.has_listed_name ? 'class.name' : 'exercise.name')}<input bind:value={name} readonly={access.view.has_listed_name} maxlength="100" autocomplete="name" data-testid="hand-in-name" /></label>
    {#if link}<input class="mono" readonly value={link} aria-label={t('exercise.link')} data-testid="hand-in-address" onfocus={(event) => event.currentTarget.select()} />{/if}
    <p class="break-anywhere {note.bad ? 'text-red' : 'text-ok'}" role="status">{note.text}</p>
  </div>
  {#snippet actions()}
    <button class="button" onclick={() => (open = false)}>{t('toast.close')}</button>
    <button class="button" disabled={busy || !name.trim()} data-testid="hand-in-link" onclick={() => make('link')}><Icon name="copy" size={1.1} />{t('exercise.link')}</button>
    <button class="button primary" disabled={busy || !name.trim()} data-testid="hand-in-file" onclick={() => make('file')}><Icon name="save" size={1.1} />{t('exercise.file')}</button>
  {/snippet}
</Dialog>
