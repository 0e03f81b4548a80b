<!-- Takes the progress to another device, or from one. -->
<script lang="ts">
  import { attempt } from '../../actions/actions';
  import { download } from '../../actions/download';
  import { readTextFile } from '../../model/textFile';
  import { copyText } from '../../parts/clipboard';
  import Dialog from '../../parts/Dialog.svelte';
  import { t } from '../../text/index.svelte';
  import { learner } from './learner.svelte';
  import { codeOf } from './progress';

  let { open = $bindable() }: { open: boolean } = $props();
  const MOST_BYTES = 1 << 20;
  let said = $state('');
  let picker: HTMLInputElement;

  async function copyLink(): Promise<void> {
    const link = `${location.origin}${location.pathname}#/course/progress/${codeOf(learner.progress)}`;
    if (
      await attempt(
        copyText(link).then(() => true),
        (sentence) => (said = sentence),
      )
    )
      said = t('exercise.linkCopied');
  }

  async function load(): Promise<void> {
    const file = picker.files?.[0];
    if (!file) return;
    learner.take((file.size > MOST_BYTES ? undefined : await readTextFile(file)) ?? '');
    open = false;
  }
</script>

<Dialog bind:open title={t('course.carry')} width={38} testid="carry-dialog">
  <p class="above-6 leading-wide">{t('course.carryHow')}</p>
  <p class="above-6 text-brass" role="status">{said}</p>
  <input type="file" hidden bind:this={picker} onchange={load} data-testid="progress-picker" />
  {#snippet actions()}
    <button class="button" onclick={() => (open = false)}>{t('share.close')}</button>
    <button class="button" onclick={() => picker.click()}>{t('course.load')}</button>
    <button
      class="button"
      data-testid="progress-file"
      onclick={() => download('orrery-progress.json', 'application/json', JSON.stringify(learner.progress))}
    >
      {t('exercise.file')}
    </button>
    <button class="button primary" data-testid="progress-link" onclick={copyLink}>{t('exercise.link')}</button>
  {/snippet}
</Dialog>
