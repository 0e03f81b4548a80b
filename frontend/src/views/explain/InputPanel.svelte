<script lang="ts">
  import Tabs from '../../parts/Tabs.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { readTextFile } from '../../model/textFile';
  import { attempt } from '../../actions/actions';
  import { toasts } from '../../state/toasts.svelte';
  import { api } from '../../state/api';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { EXAMPLES, tryPod } from './examples';
  import { explaining, type Problem } from './explaining.svelte';
  import { lineOf, objectsIn, withDocument, type Named } from './manifest';
  import { namedLine } from './problems';
  import Sheet from './Sheet.svelte';
  import Weights from './Weights.svelte';

  const TABS = ['objects', 'config', 'weights'] as const;
  let tab = $state<(typeof TABS)[number]>('objects');
  let over = $state(false);
  let picker = $state<HTMLInputElement>();
  let sheets = $state<Record<'objects' | 'config', Sheet | undefined>>({ objects: undefined, config: undefined });
  const wrong = (which: string) => explaining.problems.filter((one) => one.sheet === which && one.severity === 'error').length;

  function take(id: string): void {
    const found = EXAMPLES.find((one) => one.id === id);
    if (found) explaining.load(found.objects, found.config, id);
  }

  async function live(): Promise<void> {
    const reply = await attempt(api.manifest(Math.round(store.ns)));
    if (reply) explaining.load(reply.text, '');
  }

  /** Dropped or chosen files: a scheduler configuration goes to its own editor, everything else to the cluster's. */
  async function read(files: Iterable<File>): Promise<void> {
    const texts: string[] = [];
    for (const file of files) {
      const text = await readTextFile(file);
      if (text === undefined) toasts.say(t('app.notText', { name: file.name }), true);
      else texts.push(text);
    }
    const isConfig = (text: string) => /^\s*"?kind"?:\s*"?KubeSchedulerConfiguration/m.test(text);
    const objects = texts.filter((text) => !isConfig(text)).map((text) => text.trimEnd()).join('\n---\n');
    const config = texts.find(isConfig);
    if (objects !== '') explaining.load(`${objects}\n`, config);
    else if (config !== undefined) explaining.write(explaining.objects, config);
  }

  function drop(event: DragEvent): void {
    over = false;
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    event.stopPropagation();
    void read([...event.dataTransfer.files]);
  }

  function another(): void {
    const taken = new Set(objectsIn(explaining.objects).map((one) => one.name));
    let number = 1;
    while (taken.has(`try-${number}`)) number += 1;
    explaining.write(withDocument(explaining.objects, tryPod(number)));
  }

  /** Scrolls to an object's text. */
  export function show(object: Named): void {
    const line = lineOf(explaining.objects, object);
    if (line !== undefined) goTo({ sheet: 'objects', line });
  }

  function goTo(problem: Pick<Problem, 'sheet' | 'line'>): void {
    tab = problem.sheet;
    if (problem.line !== undefined) sheets[problem.sheet]?.goTo(problem.line);
  }

  /** Keys typed here are text, not shortcuts. */
  function keys(event: KeyboardEvent): void {
    if (!event.ctrlKey && !event.metaKey && event.target instanceof HTMLElement && event.target.closest('.place')) event.stopPropagation();
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class={['column min-w-0 min-h-0 line-right', { over }]} ondragover={(event) => { event.preventDefault(); over = true; }} ondragleave={() => (over = false)} ondropcapture={drop} onkeydown={keys}>
  <div class="bar flex gap-6 pad-8-12">
    <select class="button min-w-0" aria-label={t('explain.examples')} value={explaining.example} onchange={(event) => take(event.currentTarget.value)} data-testid="explain-example">
      <option value="" disabled>{t('explain.examples')}</option>
      {#each EXAMPLES as one (one.id)}<option value={one.id}>{t(`explain.example.${one.id}` as 'explain.example.scores')}</option>{/each}
    </select>
    <button class="button" onclick={live} data-testid="explain-live"><Icon name="stage" size={1} />{t('explain.live')}</button>
    <button class="button" onclick={() => picker?.click()}><Icon name="yaml" size={1} />{t('explain.files')}</button>
    <input type="file" multiple accept=".yaml,.yml,.json,.txt" hidden data-testid="explain-files" bind:this={picker} onchange={() => picker?.files && void read([...picker.files])} />
  </div>
  <div class="tabs flex gap-2 wrapping between line-bottom">
    <Tabs label={t('explain.sheets')} tabs={TABS} selected={tab} nameOf={(each) => t(`explain.tab.${each}`)} onselect={(each) => (tab = each)} testid="explain-tab" controls="explain-place">
      {#snippet more(each)}{#if wrong(each) > 0}<span class="text-red" title={t('explain.wrong', { count: wrong(each) })}><Icon name="cross" size={0.9} /><span class="sr">{t('explain.wrong', { count: wrong(each) })}</span></span>{/if}{/snippet}
    </Tabs>
    <button class="button small" onclick={another} data-testid="explain-add"><Icon name="plus" size={0.9} />{t('explain.addPod')}</button>
  </div>
  <div class="place grow min-h-0 relative" id="explain-place" role="tabpanel" aria-labelledby="explain-tab-{tab}">
    <Sheet sheet="objects" shown={tab === 'objects'} bind:this={sheets.objects} />
    <Sheet sheet="config" shown={tab === 'config'} bind:this={sheets.config} />
    {#if tab === 'weights'}<Weights />{/if}
    {#if over}<p class="drop centered weight-650 text-20 absolute no-pointer rounded-card">{t('explain.drop')}</p>{/if}
  </div>
  {#if explaining.problems.length > 0}
    <div class="wrong scroll rigid line-top on-card" role="alert" data-testid="explain-problems"><ul>
      {#each explaining.problems as one, i (i)}
        <li class={one.severity}><button class="w-full break-anywhere text-start pad-6-16" onclick={() => goTo(one)}>{#if one.line !== undefined && namedLine(one.text) === undefined}<span class="mono muted">{t('objects.line', { line: one.line })}</span>{' '}{/if}{one.text}</button></li>
      {/each}
    </ul></div>
  {/if}
</div>

<style>
  .bar .button {
    flex: 0 1 auto;
    padding-inline: var(--space-8);
  }

  select {
    flex: 1 1 6rem !important;
    text-overflow: ellipsis;
  }

  .tabs {
    align-items: end;
  }

  .tabs {
    padding: 0 var(--space-12);
  }

  .small {
    margin: 0 0 var(--space-4) auto;
  }

  .drop {
    inset: 0.5rem;
    border: var(--stroke-strong) dashed var(--brass);
    background: color-mix(in srgb, var(--card) 92%, transparent);
  }

  .wrong {
    max-height: 9rem;
  }

  .wrong button {
    border-left: 0.25rem solid var(--red);
  }

  .wrong .warning button {
    border-left-color: var(--amber);
  }

  .wrong button:hover {
    background: var(--card-high);
  }
</style>
