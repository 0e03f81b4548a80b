<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { attempt } from '../../actions/actions';
  import { pressed } from '../../model/pressed';
  import { toasts } from '../../state/toasts.svelte';
  import { api, ApiError } from '../../state/api';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { ObjectReply, TryResult } from '../../wire';
  import Diff from './Diff.svelte';
  import { draftKey, draftOf, keepDraft, type Draft } from './drafts';
  import type { Complaint, YamlEditor } from './editor';
  import { problemsIn } from './refusals';
  import { schemasOf } from './schemas';

  const { id, view }: { id: string; view: ObjectReply | null } = $props();
  const key = $derived(draftKey(store.run?.id ?? '', currentBranch.id, id));
  let draft = $state.raw<Draft | null>(untrack(() => draftOf(key)));
  let place = $state<HTMLElement>();
  let editor = $state.raw<YamlEditor>();
  let failed = $state(false);
  let busy = $state(false);
  let review = $state.raw<{ before: string; after: string; asked: boolean } | null>(null);
  let split = $state(true);
  let wrong = $state.raw<Complaint[]>([]);
  let note = $state('');
  const shown = $derived(store.live && draft ? draft.text : (view?.text ?? ''));
  const newer = $derived(draft !== null && view !== null && store.live && view.revision !== draft.revision);

  onMount(() => {
    let gone = false;
    import('./editor').then(
      ({ YamlEditor: Editor }) => {
        if (!gone && place) editor = new Editor(place, shown, { typed, save, label: t('objects.yamlOf', { name: id.split('/').at(-1) ?? '' }) });
      },
      () => (failed = true),
    );
    return () => {
      gone = true;
      editor?.destroy();
    };
  });
  $effect(() => {
    const text = shown;
    if (text && editor && untrack(() => editor!.text()) !== text) editor.show(text);
  });
  $effect(() => editor?.lock(!store.live || !access.actsHere));
  $effect(() => {
    const version = String(view?.object['apiVersion'] ?? '');
    const kind = String(view?.object['kind'] ?? '');
    if (editor && kind) void schemasOf(version, kind).then((schemas) => editor?.know(schemas));
  });

  function typed(text: string): void {
    const base = draft ?? { text, revision: view?.revision ?? 0, base: view?.text ?? '' };
    put(text === base.base ? null : { ...base, text });
    review = null;
    wrong = wrong.filter((one) => one.severity === 'warning');
  }

  function put(next: Draft | null): void {
    draft = next;
    keepDraft(key, next);
  }

  const lineOf = (one: Complaint) => one.line ?? editor?.lineOf(one.path) ?? 1;

  function complain(complaints: Complaint[]): void {
    wrong = complaints;
    editor?.complain(complaints);
    const first = complaints[0];
    if (first && editor) editor.goTo(lineOf(first));
  }

  /** The text to send, without the fields that only the server sets. */
  async function ours(text: string, keepLines = false): Promise<string> {
    const { withoutServersOwn } = await import('./yamlpath');
    return withoutServersOwn(text, keepLines);
  }

  function save(): void {
    if (review) void apply();
    else void look();
  }

  /** Shows what an apply would change, by a dry run. */
  async function look(): Promise<void> {
    if (!draft || busy) return;
    busy = true;
    note = '';
    try {
      const text = await ours(draft.text, true);
      const { results } = await api.tryApply(text, draft.revision || null, await ours(draft.base));
      const result = results[0];
      if (!result) review = { before: await ours(draft.base), after: await ours(draft.text), asked: false };
      else if (result.conflicts.length > 0 || result.merged) await merge(result);
      else if (result.verb === 'failed') complain(problemsIn(result.message).map((problem) => ({ ...problem, severity: 'error' })));
      else {
        review = { before: await ours(result.before), after: await ours(result.after), asked: true };
        complain([]);
      }
    } catch (error) {
      const text = error instanceof ApiError && error.message ? error.message : t('app.failed');
      const line = /line (\d+)/.exec(text)?.[1];
      complain([{ path: '', text: text.replace(/^line \d+: /, ''), severity: 'error', ...(line ? { line: Number(line) } : {}) }]);
    } finally {
      busy = false;
    }
  }

  /** If the object has changed on the server meanwhile: merges changes of different fields, and shows conflicts. */
  async function merge(result: TryResult): Promise<void> {
    const [, resource = '', namespace = '', name = ''] = id.split('/');
    const newest = await api.object(resource, namespace, name);
    put({ text: result.merged || draft!.text, revision: newest.revision, base: newest.text });
    note = t(result.merged ? 'objects.merged' : 'objects.conflict', { revision: newest.revision });
    editor?.show(draft!.text);
    complain(result.conflicts.map(({ path, theirs, by, revision }) => ({ path, text: t('objects.both', { by, value: theirs, revision }), severity: 'warning', instead: theirs })));
  }

  async function apply(): Promise<void> {
    if (!draft || busy) return;
    busy = true;
    const say = (text: string) => complain(problemsIn(text).map((problem) => ({ ...problem, severity: 'error' })));
    const [text, before] = await Promise.all([ours(draft.text, true), ours(draft.base)]);
    const reply = await attempt(api.apply(text, before), say);
    busy = false;
    review = null;
    const result = reply?.results[0];
    if (!reply) return;
    if (!result) toasts.say(t('objects.waits'), false);
    else if (result.verb === 'failed') say(result.message);
    else {
      toasts.say(t(`deploy.${result.verb}`, { object: result.object, message: result.message }), false);
      put(null);
      note = '';
      wrong = [];
      editor?.complain([]);
    }
  }

  /** Ctrl-S applies the text wherever the focus is, instead of saving the page. */
  function windowKeys(event: KeyboardEvent): void {
    if (pressed(event) !== 's' || !(event.ctrlKey || event.metaKey) || event.defaultPrevented) return;
    event.preventDefault();
    if (draft && store.live) save();
  }

  function keys(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey) return;
    event.stopPropagation();
    if (event.key === 'Escape' && review) editOn();
  }

  function editOn(): void {
    review = null;
    void tick().then(() => editor?.view.focus());
  }

  function discard(): void {
    put(null);
    review = null;
    note = '';
    complain([]);
  }
</script>

<svelte:window onkeydown={windowKeys} />

<!-- Keys typed here are text, not shortcuts. -->
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="yaml column min-h-0 h-full" onkeydown={keys}>
  <div class="toolbar">
    {#if !store.live}<span class="muted">{t('objects.past')}</span>
    {:else if draft}
      <span class="check text-brass"><Icon name="yaml" size={1} />{t('objects.edited', { revision: draft.revision })}</span>
      {#if newer}<span class="text-amber">{t('objects.newer', { revision: view!.revision })}</span>{/if}
    {:else}<span class="muted" data-need="act">{t('objects.editHint')}</span>{/if}
    <span class="spacer"></span>
    {#if review}<button class="button" aria-pressed={split} onclick={() => (split = !split)}><Icon name="compare" size={1} />{t('objects.split')}</button>{/if}
    {#if draft && store.live && access.actsHere}
      <button class="button" onclick={discard} data-testid="yaml-discard">{t('objects.discard')}</button>
      {#if review}
        <button class="button" onclick={editOn} data-testid="yaml-back">{t('objects.editOn')}</button>
        <button class="button primary" disabled={busy} onclick={apply} {@attach (button) => button.focus()} data-testid="object-apply"><Icon name="play" fill size={1} />{t('deploy.apply')}</button>
      {:else}
        <button class="button primary" disabled={busy} onclick={look} data-testid="object-try"><Icon name="eye" size={1} />{t('objects.look')}</button>
      {/if}
    {/if}
  </div>
  {#if note}<p class="note text-amber rigid" role="status">{note}</p>{/if}
  {#if wrong.length > 0}
    <ul class="wrong scroll rigid on-card" role="alert" data-testid="object-wrong">
      {#each wrong as one, i (i)}
        <li class={one.severity}><button class="w-full break-anywhere text-start pad-4-16" onclick={() => editor?.goTo(lineOf(one))}><span class="mono muted">{t('objects.line', { line: lineOf(one) })}</span> {one.path ? `${one.path}: ` : ''}{one.text}</button></li>
      {/each}
    </ul>
  {/if}
  {#if review}
    <p class="reviewing muted rigid">{t(review.before === review.after ? 'objects.nothingChanges' : review.asked ? 'objects.would' : 'objects.unasked')}</p>
  {/if}
  <div class="place grow min-h-0 relative line-top">
    {#if failed}<p class="muted pad-16">{t('app.failed')}</p>{:else if !editor}<p class="muted pad-16">{t('inspect.loading')}</p>{/if}
    <div class={['cover', { hidden: review !== null }]} bind:this={place}></div>
    {#if review}<div class="diff cover"><Diff before={review.before} after={review.after} {split} label={t('objects.diff')} /></div>{/if}
  </div>
</div>

<style>
  .toolbar {
    min-height: 3.25rem;
    padding: var(--space-6) var(--space-16);
  }

  .note {
    padding: 0 var(--space-16) var(--space-8);
  }

  .wrong {
    max-height: 8.5rem;
    border-block: var(--stroke) solid var(--line);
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

  .reviewing {
    padding: 0 var(--space-16) var(--space-8);
  }

  .hidden {
    visibility: hidden;
  }
</style>
