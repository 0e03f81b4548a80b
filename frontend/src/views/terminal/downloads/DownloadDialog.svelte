<!-- Offers to fetch the file that a command names. If that fails, the person pastes or drops it. -->
<script lang="ts" module>
  const KEPT = 10;
  /** By address, the texts that were given by hand, so that a second command needs no second paste. */
  let given: [url: string, text: string][] = [];
</script>

<script lang="ts">
  import { onDestroy } from 'svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import { t } from '../../../text/index.svelte';
  import { type Failure, fetched, textOf, type Wanted } from './fetching';

  /** `answer`: the status, the text, and the line for the terminal. */
  const { wanted, answer }: { wanted: Wanted; answer: (status: number, text: string, note: string) => void } = $props();
  const stop = new AbortController();
  const earlier = $derived(given.find(([url]) => url === wanted.url)?.[1]);
  let picker = $state<HTMLInputElement>();
  let asked = $state(0);
  let isFetching = $state(false);
  let isByHand = $state(false);
  let failure = $state.raw<Failure | null>(null);
  let text = $derived(earlier ?? '');
  const source = $derived(wanted.sources[asked]);
  const takesText = $derived(isByHand || !source || earlier !== undefined);
  onDestroy(() => stop.abort());

  async function fetchIt(): Promise<void> {
    if (isFetching) return;
    [isFetching, failure] = [true, null];
    for (const [at, each] of wanted.sources.entries()) {
      asked = at;
      const outcome = await fetched(each, wanted.most_bytes, stop.signal);
      if (stop.signal.aborted) return;
      if ('text' in outcome) return answer(200, outcome.text, t('download.fetched', { address: each }));
      failure = outcome;
      if (outcome.status !== 404) break;
    }
    [isFetching, isByHand] = [false, true];
  }

  async function take(file: Blob | undefined): Promise<void> {
    const outcome = file && (await textOf(file, wanted.most_bytes));
    if (!outcome || !('text' in outcome)) return void (failure = outcome ?? failure);
    given = [[wanted.url, outcome.text] as [string, string], ...given.filter(([url]) => url !== wanted.url)].slice(0, KEPT);
    answer(200, outcome.text, t('download.given', { address: wanted.url }));
  }

  function drop(event: DragEvent): void {
    if (!event.dataTransfer?.files[0]) return;
    event.preventDefault();
    void take(event.dataTransfer.files[0]);
  }

  const takeText = () => take(new Blob([text.endsWith('\n') ? text : `${text}\n`]));
  const cancel = () => answer(failure?.status ?? 0, '', t('download.declined', { address: wanted.url }));
  const focused = (element: HTMLElement) => void requestAnimationFrame(() => element.focus());
</script>

<svelte:document ondrop={drop} />

<Dialog bind:open={() => true, cancel} title={t('download.title')} width={46} testid="download">
  <p>{t('download.named')}<br /><span class="mono">{wanted.url}</span></p>
  {#if source && source !== wanted.url}<p>{t('download.asked')}<br /><span class="mono" data-testid="download-source">{source}</span></p>{/if}
  {#if failure && !isFetching}
    <p class="notice red" role="alert" data-testid="download-problem">{t(`download.${failure.problem}`, { status: failure.status ?? '', size: wanted.most_bytes >> 10 })}</p>
  {:else}
    <p class="muted">{t(source ? 'download.hint' : 'download.closed')}</p>
  {/if}
  {#if takesText}
    <p><a class="text-ink" href={wanted.url} target="_blank" rel="noreferrer">{t('download.open')}</a> {t('download.paste')}</p>
    <textarea class="mono" bind:value={text} use:focused spellcheck="false" aria-label={t('download.text')} data-testid="download-text" onkeydown={(event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && takeText()}></textarea>
    <button class="button" onclick={() => picker?.click()}>{t('download.file')}</button>
    <input type="file" hidden bind:this={picker} data-testid="download-file" onchange={(event) => take(event.currentTarget.files?.[0])} />
  {/if}
  {#snippet actions()}
    <button class="button" data-testid="download-cancel" onclick={cancel}>{t('deploy.cancel')}</button>
    {#if !takesText}<button class="button" data-testid="download-by-hand" onclick={() => (isByHand = true)}>{t('download.byHand')}</button>{/if}
    {#if takesText}
      {#if source}<button class="button" aria-disabled={isFetching} data-testid="download-fetch" onclick={fetchIt}>{t(isFetching ? 'download.fetching' : 'download.fetch')}</button>{/if}
      <button class="button primary" disabled={text.trim() === ''} data-testid="download-continue" onclick={takeText}>{t('download.continue')}</button>
    {:else}
      <button class="button primary" aria-disabled={isFetching} use:focused data-testid="download-fetch" onclick={fetchIt}>{t(isFetching ? 'download.fetching' : 'download.fetch')}</button>
    {/if}
  {/snippet}
</Dialog>

<style>
  p {
    margin-block: var(--space-8);
    overflow-wrap: anywhere;
  }

  textarea {
    height: min(12rem, 22dvh);
    margin-bottom: var(--space-8);
  }
</style>
