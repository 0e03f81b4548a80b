<script lang="ts">
  /** A cluster's file beside what it has created. Choosing a line shows its things, and choosing a thing its lines. */
  import { access } from '../state/access.svelte';
  import FigureView from '../pictures/figure/FigureView.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import { attempt } from '../actions/actions';
  import { presentation } from '../settings/presentation.svelte';
  import { settings } from '../settings/settings.svelte';
  import { t } from '../text/index.svelte';
  import type { Border, Box, Figure, FileLine } from '../wire';
  import { teaching } from '../actions/teaching.svelte';

  const { file, figure }: { file: readonly FileLine[]; figure: Figure } = $props();
  const stepsChoice = $derived(file.flatMap(({ chosen }, index) => (chosen ? [index] : [])).join());
  let lines = $derived(stepsChoice ? stepsChoice.split(',').map(Number) : []);
  let things = $derived(new Set(lines.flatMap((index) => file[index]?.things ?? [])));
  const shown = $derived({ ...figure, panels: figure.panels.map((panel) => (panel.body.form === 'graph' ? { ...panel, body: { ...panel.body, columns: panel.body.columns.map((column) => column.map((item) => marked(item))) } } : panel)) });
  let listing: HTMLElement;
  let editing = $state(false);
  let text = $state('');
  let mistake = $state('');

  const hasChosen = (item: Box | Border): boolean => things.has(item.id) || (item.type === 'border' && item.items.some(hasChosen));
  /** An upright phone has room only for the chosen groups. */
  const fitting = ({ id, items }: Border) => (id === 'cluster' && settings.width < settings.height && items.some(hasChosen) ? items.filter(hasChosen) : items);

  function marked(item: Box | Border, isWithin = false): Box | Border {
    const isChosen = isWithin || things.has(item.id);
    if (item.type === 'border') return { ...item, tone: isChosen ? 'violet' : 'plain', items: fitting(item).map((each) => marked(each, isChosen && item.id !== 'cluster')) };
    return isChosen ? { ...item, tone: 'violet' } : { ...item, tone: 'plain', lines: [], faint: things.size > 0 };
  }

  /** Lines that only contain others, such as "etcd:", stand for more things than this one. */
  function chooseThing({ target }: Event): void {
    const ids = [];
    for (let at = (target as Element).closest<HTMLElement>('[data-thing]'); at; at = at.parentElement!.closest<HTMLElement>('[data-thing]')) ids.push(at.dataset['thing']!);
    const id = ids.find((each) => file.some((line) => line.things.includes(each)));
    if (!id) return;
    const own = file.flatMap((line, index) => (line.things.includes(id) ? [index] : []));
    lines = own.filter((index) => !file[index]!.text.endsWith(':') || own.length === 1);
    things = new Set([id]);
  }

  $effect(() => {
    const [first, last] = [lines[0], lines.at(-1)].map((index) => listing.children[index ?? 0] as HTMLElement);
    last?.scrollIntoView({ block: 'nearest' });
    first?.scrollIntoView({ block: 'nearest' });
    const height = parseFloat(getComputedStyle(listing).lineHeight) || 1;
    listing.scrollTop = Math.ceil(listing.scrollTop / height) * height;
  });

  function edit(): void {
    [text, mistake, editing] = [text || file.map((line) => line.text).join('\n'), '', true];
  }

  async function boot(): Promise<void> {
    if (await attempt(teaching.request({ action: 'boot', text }).then(() => true), (sentence) => (mistake = sentence))) editing = false;
  }
</script>

<div class="both grid h-full gap-8 pad-8" data-testid="cluster-file" data-keeps-following>
  <div class="relative min-h-0 min-w-0">
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="listing mono scroll on-bar rounded" role="group" aria-label={t('teach.file')} tabindex="0" data-scrolls data-thing="file" bind:this={listing}>
      {#each file as line, index (index)}
        <p class={['relative', { chosen: lines.includes(index), muted: lines.length > 0 && !lines.includes(index) }]} data-testid="line-{index + 1}" data-chosen={lines.includes(index)}>
          {line.text}{#if line.things.length > 0 && presentation.hasControls}<button class="cover" aria-label={line.text} onclick={() => (lines = [index])}></button>{/if}
        </p>
      {/each}
    </div>
    {#if access.may('present') && presentation.hasControls}<button class="button absolute" data-stays data-testid="edit-file" onclick={edit}>{t('teach.edit')}</button>{/if}
  </div>
  <!-- The lines are the way for the keyboard. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <div class="things min-h-0 min-w-0" onclick={chooseThing}><FigureView figure={shown} label={t('view.pictures')} most={1.3} /></div>
</div>
<Dialog bind:open={editing} title={t('teach.edit')} width={52} testid="file-dialog">
  <textarea class="mono" bind:value={text} spellcheck="false" aria-label={t('teach.file')} maxlength="100000" data-testid="file-text"></textarea>
  {#if mistake}<p class="notice red" role="alert" data-testid="file-error">{mistake}</p>{/if}
  {#snippet actions()}
    <button class="button" onclick={() => (editing = false)}>{t('deploy.cancel')}</button>
    <button class="button primary" data-testid="file-boot" onclick={boot}>{t('teach.boot')}</button>
  {/snippet}
</Dialog>

<style>
  .both {
    grid-template: minmax(0, 1fr) / minmax(0, 37.5rem) minmax(0, 1fr);
  }

  :global([data-upright]) .both {
    grid-template: minmax(0, 2fr) minmax(0, 3fr) / minmax(0, 1fr);
  }

  .listing {
    height: 100%;
    height: round(down, 100%, 1.3em);
    line-height: 1.3;
  }

  :global([data-presenting='true']:not([data-phone])) .listing {
    font-size: var(--text-20);
  }

  .listing p {
    min-height: 1.3em;
    padding-left: 4em;
    text-indent: -3.6em;
    white-space: pre-wrap;
  }

  .chosen {
    background: color-mix(in srgb, var(--violet) 30%, transparent);
    font-weight: 650;
  }

  .button.absolute {
    inset: auto var(--space-16) var(--space-16) auto;
  }

  .things :global(.fig-box) {
    padding: 0.3em 0.45em;
    cursor: pointer;
  }

  .things :global(.fig-border .items.grid) {
    gap: 0.35em;
  }

  .things :global([data-thing='control-plane'] > .items.grid) {
    column-gap: 1.8em;
  }

  :global([data-upright]) .things :global([data-thing='control-plane'] > .items > :first-child) {
    margin-bottom: 1.2em;
  }

  .things :global(.fig-title) {
    font-size: 1em;
  }

  .things :global(.figure-content) {
    padding: 0;
  }

  textarea {
    height: 60dvh;
  }
</style>
