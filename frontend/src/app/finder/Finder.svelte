<!-- The search of Ctrl-K. It is mounted each time it opens. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import { attempt } from '../../actions/actions';
  import { dialogs } from '../../state/dialogs.svelte';
  import { store } from '../../state/store.svelte';
  import { fetchOffers } from '../../actions/menus/groups';
  import { Loader } from '../../inspector/loader.svelte';
  import { actionFindings, allSubjects, subjectsFor } from './actionFindings';
  import { OF_THE_SERVER, ofTheMachines, ofThePage } from './findings';
  import { type Finding, ranked } from './ranking';

  const MOST = 40;
  let all = $state.raw<Finding[]>([]);
  let search = $state('');
  let at = $state(0);
  let pending = $state(OF_THE_SERVER.length);
  let problem = $state('');
  const everySubject = allSubjects();
  const offered = new Loader<Finding[]>();
  const isBusy = $derived(pending > 0 || offered.loading);
  const found = $derived(ranked([...all, ...(offered.value ?? [])], search));
  const shown = $derived(found.slice(0, MOST));

  /** What an exam or an exercise has locked is just not found. */
  const noteProblem = (sentence: string, isFailure: boolean) => isFailure && (problem = sentence);

  /** Collects what can be opened now. Returns a function that drops the answers which are still to come. */
  function collect(isInExam: boolean): () => void {
    let isCurrent = true;
    [all, pending] = [[...ofThePage(), ...ofTheMachines()], OF_THE_SERVER.length];
    OF_THE_SERVER.forEach(async (load) => {
      const more = await attempt(load(), noteProblem);
      if (!isCurrent) return;
      // A static site cannot refuse its files, so what an exam closes is left out here too.
      all = [...all, ...(more ?? []).filter(({ kind }) => !isInExam || kind === 'exercise')];
      pending -= 1;
    });
    return () => (isCurrent = false);
  }

  // An exam can begin or end while the search is open.
  $effect.pre(() => {
    const { inExam } = store;
    return untrack(() => collect(inExam));
  });
  $effect(() => {
    void search;
    untrack(() => {
      const subjects = subjectsFor(everySubject, search);
      const find = async () => actionFindings(subjects, (await attempt(fetchOffers(subjects), noteProblem)) ?? []);
      void offered.ask(JSON.stringify(subjects), find, true);
    });
  });
  $effect(() => document.getElementById(`finding-${at}`)?.scrollIntoView({ block: 'nearest' }));

  async function choose(finding: Finding | undefined): Promise<void> {
    if (!finding) return;
    dialogs.finder = false;
    await tick();
    finding.run();
  }

  function keys(event: KeyboardEvent): void {
    if (event.isComposing) return;
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by) at = (at + by + shown.length) % Math.max(1, shown.length);
    else if (event.key === 'Enter') void choose(shown[at]);
    else return;
    event.preventDefault();
  }
</script>

<Dialog bind:open={dialogs.finder} title={t('find.title')} width={48} testid="finder">
  <input
    class="w-full text-18 above-6 below-8"
    role="combobox"
    aria-label={t('find.title')}
    aria-expanded={shown.length > 0}
    aria-controls="findings"
    aria-activedescendant={shown[at] && `finding-${at}`}
    placeholder={t('find.hint')}
    maxlength="200"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    data-testid="finder-text"
    bind:value={search}
    oninput={() => (at = 0)}
    onkeydown={keys}
  />
  <div class="scroll" id="findings" role="listbox" aria-label={t('find.results')} aria-busy={isBusy}>
    {#each shown as finding, index (finding)}
      <button class="list-row" id="finding-{index}" role="option" tabindex="-1" aria-selected={index === at} data-testid="finding" data-kind={finding.kind} onclick={() => choose(finding)}>
        <Icon name={finding.icon} tone="brass" />
        <span class="grow min-w-0 break-anywhere"><b class="weight-600">{finding.title}</b> <span class="muted">{finding.detail}</span>{#if finding.line}<span class="block clip mono muted">{finding.line}</span>{/if}</span>
        <span class="muted rigid">{t(`find.kind.${finding.kind}`)}</span>
      </button>
    {/each}
  </div>
  {#snippet actions()}
    <p class={['grow', { muted: !problem, 'text-red': problem }]} role="status">{problem || (isBusy ? t('inspect.loading') : t(found.length > MOST ? 'find.many' : 'find.count', { count: found.length }))}</p>
    <button class="button" onclick={() => (dialogs.finder = false)}>{t('share.close')}</button>
  {/snippet}
</Dialog>

<style>
  input {
    height: 2.9rem;
  }

  #findings {
    height: min(30rem, 94dvh - 13rem);
  }

  [aria-selected='true'] {
    border-color: var(--brass);
    background: var(--card-high);
  }
</style>
