<script lang="ts">
  import { inThePresent } from '../../actions/branches';
  import { api } from '../../state/api';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { AccessAnswer, ComposedReply, ComposedRequest, Subject } from '../../wire';
  import Authorizers from './Authorizers.svelte';
  import { draft } from './draft.svelte';
  import { canBeSent, hasBody, isComplete, OTHER_VERBS, type Question, requestOf, VERBS } from './rights';

  interface Properties {
    subject: Subject;
    namespaces: string[];
    version: number;
  }
  const { subject, namespaces, version }: Properties = $props();
  let judgement = $state.raw<AccessAnswer | null>(null);
  let problem = $state('');
  let reply = $state.raw<ComposedReply | null>(null);
  let sending = $state(false);

  const question = $derived<Question>({ verb: draft.verb, target: draft.target, namespace: draft.namespace, name: draft.name });
  const asked = $derived(requestOf(subject, question));
  /** The same text while the question is the same, also when the subjects are read again. */
  const key = $derived(JSON.stringify(asked));
  const kinds = $derived(Object.keys(store.run?.kinds ?? {}).sort());

  $effect(() => {
    void version;
    const current = key;
    api.mayDo(JSON.parse(current) as ComposedRequest).then(
      (answer) => {
        if (current === key) [judgement, problem] = [answer, ''];
      },
      (error: Error) => {
        if (current === key) [judgement, problem] = [null, error.message];
      },
    );
  });

  $effect(() => {
    void key;
    reply = null; // it answered another request
    if (!hasBody(question) || !isComplete(question)) return;
    const [current, about] = [key, JSON.stringify(question)];
    if (about === draft.bodyFor && question.verb !== 'update') return; // keeps edits; an update needs the newest version
    api.requestBody(JSON.parse(current) as ComposedRequest).then(
      ({ text }) => {
        if (current === key) [draft.body, draft.bodyFor] = [text, about];
      },
      () => ([draft.body, draft.bodyFor] = ['', '']), // the question says what is wrong
    );
  });

  async function send(): Promise<void> {
    sending = true;
    try {
      reply = await inThePresent((run) => run.request({ ...asked, body: hasBody(question) ? draft.body : '' }));
    } catch (error) {
      problem = (error as Error).message;
    }
    sending = false;
  }

  const watch = ({ server, event }: ComposedReply) => route.set({ view: 'stage', choice: { kind: 'event', id: event }, open: { kind: 'component', id: server } });
</script>

<form class="card column gap-12" onsubmit={(event) => { event.preventDefault(); void send(); }} data-testid="rights-form">
  <div class="toolbar">
    <strong>{t('rights.may', { name: subject.name })}</strong>
    <label><span class="sr">{t('rights.verb')}</span><select class="mono" bind:value={draft.verb} data-testid="rights-verb">{#each VERBS as item (item)}<option>{item}</option>{/each}<hr />{#each OTHER_VERBS as item (item)}<option>{item}</option>{/each}</select></label>
    <label><span class="sr">{t('rights.resource')}</span><input class="mono" list="rights-kinds" bind:value={draft.target} maxlength="200" data-testid="rights-resource" /></label>
    <datalist id="rights-kinds">{#each kinds as item (item)}<option value={item}></option>{/each}</datalist>
    <label><span class="sr">{t('rights.name')}</span><input class="mono" bind:value={draft.name} placeholder={t('rights.name')} maxlength="253" data-testid="rights-name" /></label>
    <label class="inline-aligned gap-6">{t('rights.in')}
      <select class="mono" bind:value={draft.namespace} data-testid="rights-namespace"><option value="">{t('rights.everywhere')}</option>{#each namespaces as item (item)}<option>{item}</option>{/each}</select>
    </label>
    {#if subject.kind === 'User'}
      <label class="inline-aligned gap-6" title={t('rights.groupsNote')}>{t('rights.groups')}<input class="mono" bind:value={draft.groups} placeholder={t('rights.noGroups')} maxlength="200" data-testid="rights-groups" /></label>
    {/if}
    <button class="button" data-need="act" disabled={sending || judgement === null || !canBeSent(question) || !isComplete(question)} title={t(canBeSent(question) ? (isComplete(question) ? 'rights.sendNote' : 'rights.nameNeeded') : 'rights.onlyAsked')} data-testid="rights-send">{t('rights.send')}</button>
    {#if canBeSent(question) && !isComplete(question)}<span class="muted">{t('rights.nameNeeded')}</span>{/if}
  </div>

  {#if problem}
    <p class="text-red" role="alert">{problem}</p>
  {:else if judgement}
    <Authorizers answer={judgement} />
    {#if hasBody(question) && isComplete(question)}
      <label class="column gap-4"><span class="muted">{t('rights.body')}</span>
        <textarea class="mono object" rows="8" spellcheck="false" maxlength="65536" bind:value={draft.body} data-testid="rights-body"></textarea>
      </label>
    {/if}
  {/if}

  {#if reply}
    {const { code, message, path, server } = $derived(reply)}
    <div class="notice" role="status" data-testid="composed-reply" data-code={code}>
      <p class="mono break-anywhere">{path}</p>
      <p>{code === 0 ? t('rights.silent') : `${code} ${message}`}</p>
      {#if server}<button type="button" class="link" onclick={() => reply && watch(reply)} data-testid="rights-watch">{t('rights.watch', { server })}</button>{/if}
    </div>
  {/if}
</form>

<style>
  .object {
    flex: none;
    height: 9.5rem;
  }
</style>
