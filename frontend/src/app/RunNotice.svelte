<!-- Above the view: what happens to the run on the screen, and the branches that this page is creating. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { store } from '../state/store.svelte';
  import { projector } from '../actions/projector.svelte';
  import { teaching } from '../actions/teaching.svelte';
  import { localize, t } from '../text/index.svelte';
  import { exercise } from '../state/exercise.svelte';
  import { attempt } from '../actions/actions';
  import { branchName, openStored } from '../actions/branches';
  import { newBranches } from '../actions/newBranches.svelte';
  import { access } from '../state/access.svelte';
  import type { BranchView } from '../wire';
  import { readingMs } from '../model/reading';

  const STAYS_MS = 12_000;
  const restoring = $derived(store.branch?.state === 'making' ? store.branch : undefined);
  const making = $derived(store.branches.filter((branch) => branch.state === 'making' && branch !== restoring && (newBranches.awaited.includes(branch.id) || isNextAttempt(branch))));
  const offered = $derived(store.branches.find((branch) => branch.id === newBranches.offered?.id && branch.id !== store.run?.branch));
  const problem = $derived(restoring || !store.branch?.message ? '' : localize(store.branch.message));
  const happened = $derived(restoring ? '' : sentence());
  let read = $state('');
  /** The earlier run, if another one has taken its place. */
  const earlier = $derived(store.change?.kind === 'replaced' && !teaching.playing ? store.change.earlier : undefined);

  /** Whether this page is waiting for the branch, because its student has opened an exercise or gone back in one. */
  function isNextAttempt(branch: BranchView): boolean {
    return exercise.moving && branch.is_private && branch.owner === (access.view.role === 'presenter' ? '' : access.view.person);
  }

  function sentence(): string {
    if (!store.change || exercise.moving || projector.shown) return '';
    const { kind, restarted } = store.change;
    if (kind !== 'continued' && teaching.playing) return ''; // a lesson replaces its branches
    if (kind === 'continued') return problem ? '' : t(restarted ? 'run.restored' : 'run.continued');
    return t(kind === 'replaced' && restarted ? 'run.restarted' : `run.${kind}`);
  }

  $effect(() => {
    if (!happened) return;
    const timer = setTimeout(() => (store.change = null), STAYS_MS + readingMs(happened));
    return () => clearTimeout(timer);
  });

  function look(id: string): void {
    newBranches.offered = null;
    store.goTo(id);
  }

  async function goBack(run: string): Promise<void> {
    store.change = null;
    await attempt(openStored(run));
  }
</script>

{#snippet closing(close: () => void)}
  <button class="touch centered rigid muted pad-4-8" aria-label={t('toast.close')} title={t('toast.close')} onclick={close}><Icon name="cross" size={0.9} /></button>
{/snippet}

<div class="notices grid absolute justify-center gap-8">
  {#if store.connection === 'lost'}
    <p class="lost aligned pad-6-16" role="alert" data-testid="connection-lost">{t('app.lost')}</p>
  {:else if store.silent.includes(currentBranch.id)}
    <p class="aligned pad-6-16" role="alert" data-testid="run-silent">{t('run.silent')}</p>
  {:else if restoring}
    <p class="aligned gap-12 pad-6-16" role="status" data-testid="run-restoring">
      <span>{t('run.restoring', { percent: Math.floor(restoring.progress * 100) })}{restoring.left_s ? ` ${t('run.timeLeft', { seconds: restoring.left_s })}` : ''}</span>
      <progress value={restoring.progress} aria-hidden="true"></progress>
    </p>
  {/if}
  {#each making as branch (branch.id)}
    <p class="aligned wrapping gap-8 pad-6-16" role="status" data-testid="branch-progress">
      <span>{isNextAttempt(branch) ? t('exercise.starting') : t('branch.creating', { name: branchName(branch) })}</span>
      {#if branch.progress > 0}<progress value={branch.progress} aria-label={t('branch.making', { percent: Math.floor(branch.progress * 100) })}></progress>
      {:else}<progress aria-hidden="true"></progress>{/if}
      {#if branch.left_s}<span>{t('run.timeLeft', { seconds: branch.left_s })}</span>{/if}
    </p>
  {/each}
  {#if offered}
    <p class="aligned gap-12 pad-6-16" role="status" data-testid="branch-offer">
      <span>{t('branch.ready', { name: branchName(offered) })}</span>
      <button class="button small" data-testid="branch-show" onclick={() => look(offered.id)}>{t('branch.show')}</button>
      {@render closing(() => (newBranches.offered = null))}
    </p>
  {/if}
  {#if happened}
    <p class="aligned gap-12 pad-6-16" role="status" data-testid="run-change">
      <span>{happened}</span>
      {#if earlier}<button class="button small" data-need="present" data-testid="run-earlier" onclick={() => goBack(earlier)}>{t('run.earlier')}</button>{/if}
      {@render closing(() => (store.change = null))}
    </p>
  {/if}
  {#if problem && problem !== read}
    <p class="aligned gap-12 pad-6-16" role="status" data-testid="run-problem">
      <span>{problem}</span>
      {@render closing(() => (read = problem))}
    </p>
  {/if}
</div>

<style>
  .notices {
    z-index: 30;
    left: 50%;
    top: 0.6rem;
    width: max-content;
    max-width: 90%;
    translate: -50% 0;
    pointer-events: none;
  }

  p {
    border: var(--stroke) solid var(--brass);
    border-radius: var(--radius-card);
    background: var(--card-high);
    box-shadow: var(--shadow);
    font-weight: 600;
    pointer-events: auto;
  }

  p:has(progress) {
    pointer-events: none;
  }

  .lost {
    border-color: transparent;
    background: var(--red);
    color: var(--on-red);
    pointer-events: none;
  }

  progress {
    flex: none;
    width: 8rem;
    height: 0.5rem;
    accent-color: var(--brass);
  }
</style>
