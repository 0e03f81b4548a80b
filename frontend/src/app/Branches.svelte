<script lang="ts">
  import { access } from '../state/access.svelte';
  import IconButton from '../parts/IconButton.svelte';
  import Icon from '../parts/Icon.svelte';
  import { api } from '../state/api';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { store } from '../state/store.svelte';
  import { clockText } from '../text/format';
  import { localize, t } from '../text/index.svelte';
  import { exercise } from '../state/exercise.svelte';
  import type { BranchView } from '../wire';
  import { attempt } from '../actions/actions';
  import { branchName } from '../actions/branches';
  import { dialogs } from '../state/dialogs.svelte';

  let place: HTMLElement | undefined;
  let open = $state(false);
  let naming = $state<string | null>(null);
  let name = $state('');
  const current = $derived(store.branches.find((branch) => branch.id === currentBranch.id));
  const clients = $derived(store.branches.find((branch) => branch.clients));
  const named = (id: string | null) => {
    const branch = store.branches.find((item) => item.id === id);
    return branch ? branchName(branch) : (id ?? '');
  };

  function origin(branch: BranchView): string {
    if (branch.state === 'making') return t('branch.making', { percent: Math.floor(branch.progress * 100) });
    if (branch.state === 'stored') return t('branch.stored');
    if (branch.state === 'failed') return t(branch.now_ns > 0 ? 'branch.stopped' : 'branch.failed', { message: localize(branch.message) });
    if (branch.message) return localize(branch.message);
    if (branch.parent !== null) return t('branch.from', { parent: named(branch.parent), time: clockText(branch.forked_ns ?? 0).slice(0, 8) });
    return t(branch.id === 'main' ? 'branch.first' : 'branch.opened.from', { seed: branch.seed });
  }

  function look(branch: BranchView): void {
    store.goTo(branch.id);
    open = false;
  }

  /** Called by Enter and by leaving the field, which also happens when the field disappears. */
  async function rename(branch: BranchView): Promise<void> {
    if (naming !== branch.id) return;
    naming = null;
    if (name.trim() && name !== branchName(branch)) await attempt(api.changeBranch(branch.id, 'rename', name));
  }
</script>

<svelte:window
  onpointerdown={(event) => { if (!place?.contains(event.target as Node)) open = false; }}
  onkeydown={(event) => { if (event.key === 'Escape') open = false; }}
/>

<div class="min-w-0 relative" bind:this={place}>
  <button class="chip touch aligned nowrap muted gap-4 border rounded-card pad-4-8" aria-expanded={open} aria-haspopup="true" title={t('branch.label')} data-testid="branches" onclick={() => (open = !open)}>
    <Icon name="branch" size={1.05} />
    <span class="clip">{exercise.record ? t(exercise.record.steps ? 'view.course' : 'view.exercise') : store.prepared ? t('saved.badge') : current ? branchName(current) : t('branch.main')}</span>
    {#if access.branches.length > 1 && !exercise.record}<span class="tag brass">{access.branches.length}</span>{/if}
  </button>
  {#if open}
    <div class="popup one-column gap-4" role="group" aria-label={t('branch.label')} data-testid="branch-list">
      {#each access.branches as branch (branch.id)}
        {const shown = $derived(branch.id === currentBranch.id)}
        <div class={['aligned gap-8 rounded', { shown, failed: branch.state === 'failed' }]} data-testid="branch" data-branch={branch.id}>
          {#if naming === branch.id}
            <input class="grow"
              aria-label={t('branch.name')}
              maxlength="60"
              {@attach (input) => input.focus()}
              bind:value={name}
              onblur={() => rename(branch)}
              onkeydown={(event) => { if (event.key === 'Enter' && !event.isComposing) void rename(branch); if (event.key === 'Escape') naming = null; event.stopPropagation(); }}
            />
          {:else}
            <button class="look grid break-anywhere items-center grow min-w-0 text-start rounded gap-0-8 pad-8-12" disabled={(branch.state === 'failed' || branch.state === 'making') && branch.now_ns === 0} aria-current={shown} title={t('branch.look', { name: branchName(branch) })} data-testid="branch-look" onclick={() => look(branch)}>
              <b>{branchName(branch)}</b>
              <span class="muted full-row">{origin(branch)}</span>
              {#if branch.state === 'making'}<progress class="full-row w-full" value={branch.progress} aria-label={origin(branch)}></progress>{/if}
              {#if branch.clients}<span class="tag blue">{t('branch.clients')}</span>{/if}
              {#if shown}<span class="tag brass">{t('branch.looking')}</span>{/if}
            </button>
          {/if}
          <span class="tools flex" data-need={access.mine === branch ? undefined : 'present'}>
            {#if branch.state === 'ready' && !branch.clients}
              <IconButton data-need="present" icon="kubectl" label={t('branch.attach')} data-testid="branch-attach" onclick={() => attempt(api.changeBranch(branch.id, 'attach'))} />
            {/if}
            <IconButton icon="yaml" label={t('branch.rename')} onclick={() => { name = branchName(branch); naming = branch.id; }} />
            {#if branch.id !== 'main'}
              <IconButton icon="cross" label={t('branch.close')} data-testid="branch-close" onclick={() => attempt(api.changeBranch(branch.id, 'close'))} />
            {/if}
          </span>
        </div>
      {/each}
      {#if clients && clients.id !== currentBranch.id}<p class="muted">{t('branch.elsewhere', { name: branchName(clients) })}</p>{/if}
      <button class="list-row" data-need="present" data-testid="runs" onclick={() => { dialogs.runs = true; open = false; }}><Icon name="events" size={1.05} />{t('runs.title')}</button>
    </div>
  {/if}
</div>

<style>
  .chip {
    max-width: min(11rem, 100%);
  }

  /* A narrow phone has room for the name or for the count. */
  @media (max-width: 480px) {
    .chip .tag {
      display: none;
    }
  }

  .chip:hover,
  .chip[aria-expanded='true'] {
    color: var(--ink);
    border-color: var(--line-strong);
  }

  .popup {
    left: 0;
    top: calc(100% + 0.5rem);
    width: 27rem;
    max-width: 90vw;
    max-height: calc(100dvh - 8rem);
    overflow-y: auto;
  }

  .shown {
    background: color-mix(in srgb, var(--brass) 14%, transparent);
  }

  .failed {
    color: var(--red-ink);
  }

  .look {
    grid-template-columns: 1fr auto auto;
  }

  .look:hover:not(:disabled) {
    background: color-mix(in srgb, var(--blue) 14%, transparent);
  }

  .look .muted,
  progress {
    grid-row: 2;
  }

  progress {
    grid-row: 3;
    height: 0.4rem;
    accent-color: var(--brass);
  }

  .tools {
    padding-right: var(--space-4);
  }

  input {
    margin: var(--space-4);
  }

  p {
    padding: var(--space-4) var(--space-12);
  }

  .blue {
    background: color-mix(in srgb, var(--blue) 22%, transparent);
  }

  :global([data-phone]) .popup {
    position: fixed;
    top: 3.5rem;
    left: 5vw;
  }
</style>
