<script lang="ts">
  import { copyText } from '../parts/clipboard';
  import Dialog from '../parts/Dialog.svelte';
  import Facts from '../parts/Facts.svelte';
  import Icon from '../parts/Icon.svelte';
  import { readTextFile } from '../model/textFile';
  import { saveLinked } from '../actions/serverFile';
  import { access } from '../state/access.svelte';
  import { api } from '../state/api';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { backend } from '../backends/current';
  import { store } from '../state/store.svelte';
  import { teaching } from '../actions/teaching.svelte';
  import { clockText } from '../text/format';
  import { t } from '../text/index.svelte';
  import type { LessonView, RunLink } from '../wire';
  import { attempt } from '../actions/actions';
  import { open as openRun } from '../actions/branches';
  import { codeIn, linkOf } from './sharing';

  let { open = $bindable() }: { open: boolean } = $props();
  let link = $state.raw<RunLink>();
  let text = $state('');
  let copied = $state(false);
  let busy = $state(false);
  let wrong = $state('');
  /** The person has chosen to include the values of Secrets. */
  let includes = $state(false);
  /** The answer for that choice has not come yet. */
  let isStale = $state(false);
  /** A recording without the values is made in a branch of its own, which a viewer cannot have. */
  const needsBranch = $derived(!!link?.secret_values && !access.may('branch'));

  $effect(() => {
    if (open) return;
    link = undefined;
    includes = false;
  });

  $effect(() => {
    if (!open || !backend.isLive) return;
    let isWanted = true;
    [copied, isStale, wrong] = [false, true, ''];
    void attempt(api.link(includes), (sentence) => (wrong = sentence)).then((made) => {
      if (isWanted) [link, isStale] = [made, false];
    });
    return () => (isWanted = false);
  });

  async function copy(): Promise<void> {
    if (!link) return;
    copied = (await attempt(copyText(linkOf(location, link.code)).then(() => true), (sentence) => (wrong = sentence))) ?? false;
  }

  async function saveAsPage({ now_ns }: RunLink, lesson?: LessonView): Promise<void> {
    const withSecrets = includes;
    const making = await attempt(import('../teaching/saved/making'), () => (wrong = t('app.failed')));
    open = !making;
    if (lesson) making?.saveLesson(lesson);
    else making?.saveRun(currentBranch.id, (now_ns - store.horizonNs) / 60e9, withSecrets);
  }

  async function choose(files: FileList | null): Promise<void> {
    const file = files?.[0];
    if (!file) return;
    const read = await readTextFile(file);
    wrong = read === undefined ? t('app.notText', { name: file.name }) : '';
    text = read ?? '';
  }

  async function go(): Promise<void> {
    busy = true;
    wrong = '';
    const made = await attempt(openRun(codeIn(text)), (sentence) => (wrong = sentence));
    busy = false;
    if (!made) return;
    text = '';
    open = false;
  }
</script>

<Dialog bind:open title={t(!backend.isLive ? 'saved.about' : 'share.title')} width={54} testid="share-dialog">
  {#if !backend.isLive}{#await import('../teaching/saved/playing/About.svelte') then { default: About }}<About />{/await}
  {:else}<p class="muted leading-wide">{t('share.hint')}</p>{/if}
  {#if link}
    <Facts>
      <dt>{t('share.at')}</dt>
      <dd class="mono">{clockText(link.now_ns)}</dd>
      <dt>{t('share.acts')}</dt>
      <dd>{link.inputs}</dd>
      {#if link.digest}
        <dt>{t('share.digest')}</dt>
        <dd class="mono" data-testid="share-digest">{link.digest}</dd>
      {/if}
    </Facts>
    {#if link.secret_values}{#await import('./SharedSecrets.svelte') then { default: SharedSecrets }}<SharedSecrets count={link.secret_values} firstNs={link.first_secret_ns} bind:includes />{/await}{/if}
    <div class="toolbar">
      {#if link.code}
        <input class="mono grow" readonly value={isStale ? '' : linkOf(location, link.code)} aria-label={t('share.link')} data-testid="share-link" onfocus={(event) => event.currentTarget.select()} />
        <button class="button primary" disabled={isStale} onclick={copy}><Icon name={copied ? 'tick' : 'share'} size={1.1} /><span aria-live="polite">{t(copied ? 'share.copied' : 'share.copy')}</span></button>
      {:else}
        <p class="leading-wide grow">{t('share.long', { count: link.inputs })}</p>
      {/if}
      <a class="button" href={currentBranch.path(`/api/run/file${includes ? '?secrets=include' : ''}`)} download onclick={saveLinked} data-testid="share-file">{t('share.file')}</a>
    </div>
    <div class="toolbar">
      <p class="muted leading-wide grow">{t(needsBranch ? 'share.needsBranch' : 'saved.hint')}</p>
      <button class="button" disabled={needsBranch} data-testid="share-page" onclick={() => saveAsPage(link!)}><Icon name="save" size={1.1} />{t('saved.save')}</button>
      {#if teaching.playing}<button class="button" data-need="present" data-testid="share-lesson" onclick={() => saveAsPage(link!, teaching.playing?.lesson)}>{t('saved.wholeLesson')}</button>{/if}
    </div>
  {/if}
  <h3 data-need="branch">{t('share.open')}</h3>
  <p class="muted leading-wide" data-need="branch" id="share-open-hint">{t('share.openHint')}</p>
  <textarea data-need="branch" class="mono" bind:value={text} readonly={busy} spellcheck="false" aria-label={t('share.paste')} aria-describedby="share-open-hint" data-testid="share-text"></textarea>
  {#if wrong}<p class="notice red leading-wide" role="alert" data-testid="share-error">{wrong}</p>{/if}
  {#snippet actions()}
    {#if busy}<span class="muted">{t('share.making')}</span>{/if}
    <label class="button" data-need="branch">
      {t('share.choose')}
      <input class="sr" type="file" accept=".json,application/json" onchange={(event) => choose(event.currentTarget.files)} />
    </label>
    <button class="button" onclick={() => (open = false)}>{t('share.close')}</button>
    <button class="button primary" disabled={busy || text.trim() === ''} onclick={go} data-need="branch" data-testid="share-go">{t('share.go')}</button>
  {/snippet}
</Dialog>

<style>
  h3 {
    margin-top: var(--space-24);
  }

  p {
    margin: var(--space-4) 0 var(--space-12);
  }

  .toolbar {
    margin-top: var(--space-12);
  }

  .toolbar p {
    margin: 0;
  }

  input[readonly] {
    text-overflow: ellipsis;
  }

  label:focus-within {
    outline: var(--stroke-strong) solid var(--brass);
  }

  textarea {
    height: 7rem;
  }
</style>
