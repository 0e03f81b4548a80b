<script lang="ts">
  import '../../text/later';
  import { untrack } from 'svelte';
  import LongName from '../../parts/LongName.svelte';
  import { api } from '../../state/api';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { Subject } from '../../wire';
  import { draft } from './draft.svelte';
  import Permissions from './Permissions.svelte';
  import QuestionForm from './QuestionForm.svelte';
  import { findSubjects, idOf, somebodyNew, withGroups } from './rights';

  let subjects = $state.raw<Subject[] | null>(null);
  let failed = $state(false);
  let width = $state(1600);
  const narrow = $derived(width / settings.rem < 64);

  const KINDS = ['roles', 'rolebindings', 'clusterroles', 'clusterrolebindings', 'serviceaccounts', 'namespaces'];
  /** What decides which objects a kubelet may read. */
  const OF_NODES = ['pods', 'persistentvolumes', 'volumeattachments', 'resourceslices'];
  /** Changes when an object of these kinds is made, changed or deleted. */
  const versionOf = (kinds: string[]) => [...store.table('object').values()].reduce((sum, item) => sum + (kinds.includes(item.resource) ? item.resource_version : 0), 0);
  const version = $derived(versionOf(KINDS));
  const namespaces = $derived([...store.table('object').values()].filter((item) => item.resource === 'namespaces').map((item) => item.name).sort());
  const found = $derived(findSubjects(subjects ?? [], draft.search));
  const typed = $derived(draft.search.trim());
  const shown = $derived(subjects && typed && !found.some(({ name }) => name === typed) ? [...found, somebodyNew(typed)] : found);
  const subject = $derived(shown.find((item) => idOf(item) === draft.chosen) ?? subjects?.find((item) => idOf(item) === draft.chosen) ?? shown[0]);

  async function load(): Promise<void> {
    try {
      subjects = await api.subjects();
      failed = false;
    } catch {
      failed = true;
    }
  }

  $effect(() => {
    if (draft.namespace && namespaces.length > 0 && !namespaces.includes(draft.namespace)) draft.namespace = 'default';
  });

  $effect(() => {
    void [version, currentBranch.id, store.run?.id];
    untrack(() => void load());
  });
</script>

<section class={['view grid h-full', { narrow }]} bind:clientWidth={width} aria-label={t('view.access')} data-testid="access-view">
  <nav class="column min-h-0 line-right" aria-label={t('rights.who')}>
    <label class="pad-8-16"><span class="sr">{t('rights.search')}</span><input class="w-full" type="search" bind:value={draft.search} placeholder={t('rights.search')} maxlength="200" data-testid="rights-search" /></label>
    <div class="scroll grow relative min-h-0">
      {#each shown as item (idOf(item))}
        <button class="list-row between wrapping subject" aria-pressed={item === subject} data-testid="subject-{item.name}" onclick={() => ([draft.chosen, draft.groups] = [idOf(item), ''])}>
          <span class="min-w-0 mono break-anywhere text-start"><LongName text={item.namespace ? `${item.namespace}/${item.name}` : item.name} /></span><span class="muted nowrap">{t(found.includes(item) ? `rights.kind.${item.kind}` : 'rights.newUser')}</span>
        </button>
      {:else}
        <p class="empty muted" role="status">{failed ? t('app.failed') : t(subjects ? 'rights.nobody' : 'inspect.loading')}</p>
      {/each}
    </div>
  </nav>
  <div class="scroll column relative gap-16 min-w-0 pad-16">
    {#if subject}
      {const member = $derived(withGroups(subject, draft.groups))}
      <QuestionForm subject={member} {namespaces} version={version + (member.groups.includes('system:nodes') ? versionOf(OF_NODES) : 0)} />
      <Permissions subject={member} namespace={draft.namespace} {version} />
    {/if}
  </div>
</section>

<style>
  .view {
    grid-template-columns: 20rem minmax(0, 1fr);
    grid-template-rows: minmax(0, 1fr);
  }

  .subject {
    row-gap: 0;
  }

  .narrow {
    grid-template-columns: 18rem minmax(0, 1fr);
  }

  :global([data-upright]) .view {
    grid-template: 11rem minmax(0, 1fr) / minmax(0, 1fr);
  }

  :global([data-upright]) nav {
    border-bottom: var(--stroke) solid var(--line);
  }
</style>
