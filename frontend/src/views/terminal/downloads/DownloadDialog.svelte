<!-- Offers to fetch the file that a command names. If that fails, the person pastes or drops it. -->
<script lang="ts" module>
  const [KEPT, MOST_UNASKED] = [10, 50];
  /** By repository or folder, how many more files may be fetched without a question. */
  const allowed: Record<string, number> = {};
  /** By address, the texts that were given by hand, so that a second command needs no second paste. */
  let given: [url: string, text: string][] = [];
</script>

<script lang="ts">
  import { onDestroy, onMount } from 'svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import { t } from '../../../text/index.svelte';
  import { type Failure, fetched, textOf, type Wanted } from './fetching';

  /** `answer`: the status, the text, and the line for the terminal. `type`: keys that are meant for the terminal. */
  const {
    wanted,
    answer,
    type,
  }: { wanted: Wanted; answer: (status: number, text: string, note: string) => void; type: (keys: string) => void } =
    $props();
  const CTRL_C = '\x03';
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
  /** Its repository or folder; none if `..` could lead out of that. */
  const place = $derived(
    source && !/\/(\.|%2e){2}|\\/i.test(source) ? source.split('/').slice(0, -1).slice(0, 5).join('/') : '',
  );
  let allowsMore = $state(false);
  onMount(() => {
    if (!allowed[place]) return;
    allowed[place]! -= 1;
    void fetchIt();
  });
  onDestroy(() => stop.abort());

  async function fetchIt(): Promise<void> {
    if (isFetching) return;
    if (allowsMore) allowed[place] = MOST_UNASKED;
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
    given = [[wanted.url, outcome.text] as [string, string], ...given.filter(([url]) => url !== wanted.url)].slice(
      0,
      KEPT,
    );
    answer(200, outcome.text, t('download.given', { address: wanted.url }));
  }

  function drop(event: DragEvent): void {
    if (!event.dataTransfer?.files[0]) return;
    event.preventDefault();
    void take(event.dataTransfer.files[0]);
  }

  const takeText = () => take(new Blob([text.endsWith('\n') ? text : `${text}\n`]));
  /** After a failure, the command fails as it would on a real machine. Otherwise it is interrupted, with the lines that wait. */
  const cancel = () =>
    failure
      ? answer(
          failure.status ?? 0,
          '',
          t('download.declined', { address: wanted.url }) + (failure.status ? ` (${failure.status})` : ''),
        )
      : type(CTRL_C);

  /** The dialog opens while people type on: that is no answer to it. */
  function keys(event: KeyboardEvent): void {
    const isTyping =
      (event.target as HTMLElement).dataset['typesAhead'] !== undefined && !event.ctrlKey && !event.metaKey;
    const hasSelection =
      event.target instanceof HTMLTextAreaElement
        ? event.target.selectionStart !== event.target.selectionEnd
        : !getSelection()?.isCollapsed;
    const key =
      event.ctrlKey && event.code === 'KeyC' && !hasSelection
        ? CTRL_C
        : !isTyping
          ? ''
          : event.key === 'Enter'
            ? '\r'
            : event.key === 'Backspace'
              ? '\x7f'
              : event.key;
    if (key.length !== 1) return;
    event.preventDefault();
    event.stopPropagation();
    type(key);
  }

  const focused = (element: HTMLElement) => queueMicrotask(() => element.focus());
</script>

<svelte:document ondrop={drop} onkeydowncapture={keys} />

<Dialog bind:open={() => true, cancel} title={t('download.title')} width={46} testid="download">
  <!-- svelte-ignore a11y_autofocus -->
  <p tabindex="-1" autofocus data-types-ahead>{t('download.named')}<br /><span class="mono">{wanted.url}</span></p>
  {#if source && source !== wanted.url}<p>
      {t('download.asked')}<br /><span class="mono" data-testid="download-source">{source}</span>
    </p>{/if}
  {#if failure && !isFetching}
    <p class="notice red" role="alert" data-testid="download-problem">
      {t(`download.${failure.problem}`, { status: failure.status ?? '', size: wanted.most_bytes >> 10 })}
    </p>
  {:else}
    <p class="muted">
      {t(source ? 'download.hint' : wanted.url.includes('/blob/') ? 'download.page' : 'download.closed')}
    </p>
  {/if}
  {#if takesText}
    <p>
      <a class="text-ink" href={wanted.url} target="_blank" rel="noreferrer">{t('download.open')}</a>
      {t('download.paste')}
    </p>
    <textarea
      class="mono"
      bind:value={text}
      {@attach focused}
      spellcheck="false"
      aria-label={t('download.text')}
      data-testid="download-text"
      onkeydown={(event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && takeText()}></textarea>
    <button class="button" onclick={() => picker?.click()}>{t('download.file')}</button>
    <input
      type="file"
      hidden
      bind:this={picker}
      data-testid="download-file"
      onchange={(event) => take(event.currentTarget.files?.[0])}
    />
  {:else if place}
    <label class="check">
      <input type="checkbox" bind:checked={allowsMore} data-testid="download-more" /><span>
        {t('download.more', { place: place.replace('https://', '') })}
      </span>
    </label>
  {/if}
  {#snippet actions()}
    <button class="button" data-testid="download-cancel" onclick={cancel}>{t('deploy.cancel')}</button>
    {#if !takesText}<button class="button" data-testid="download-by-hand" onclick={() => (isByHand = true)}>
        {t('download.byHand')}
      </button>{/if}
    {#if source}<button
        class={['button', { primary: !takesText }]}
        aria-disabled={isFetching}
        data-testid="download-fetch"
        onclick={fetchIt}
      >
        {t(isFetching ? 'download.fetching' : 'download.fetch')}
      </button>{/if}
    {#if takesText}<button
        class="button primary"
        disabled={text.trim() === ''}
        data-testid="download-continue"
        onclick={takeText}
      >
        {t('download.continue')}
      </button>{/if}
  {/snippet}
</Dialog>

<style>
  p,
  label {
    margin-block: var(--space-8);
    overflow-wrap: anywhere;
    outline: none;
  }

  label {
    white-space: normal;
  }

  textarea {
    height: min(12rem, 22dvh);
    margin-bottom: var(--space-8);
  }
</style>
