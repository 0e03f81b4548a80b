<!-- Starts a new run, and lists those on the disk: open, rename, delete. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Dialog from '../parts/Dialog.svelte';
  import IconButton from '../parts/IconButton.svelte';
  import { api } from '../state/api';
  import { settings } from '../settings/settings.svelte';
  import { store } from '../state/store.svelte';
  import { bytesText, clockText } from '../text/format';
  import { localize, t } from '../text/index.svelte';
  import type { RunList, StoredRun } from '../wire';
  import { attempt } from '../actions/actions';
  import { openStored } from '../actions/branches';

  let { open = $bindable() }: { open: boolean } = $props();
  let list = $state.raw<RunList>();
  let seed = $state(0);
  let busy = $state(false);
  let wrong = $state('');
  /** Who else uses the server: shown before a new run begins. */
  let others = $state.raw<{ pages: number; branches: number; clients: boolean } | null>(null);
  let naming = $state('');
  let name = $state('');
  let deleting = $state('');
  const date = $derived(new Intl.DateTimeFormat(settings.language, { dateStyle: 'medium', timeStyle: 'short' }));

  $effect(() => {
    if (!open) return;
    wrong = naming = deleting = '';
    others = null;
    seed = untrack(() => store.run?.seed ?? 0);
    void take(api.runs());
  });

  async function take(work: Promise<RunList>): Promise<void> {
    list = (await attempt(work, say)) ?? list;
  }

  function say(sentence: string): void {
    wrong = sentence;
  }

  /** Asks first if others watch or have branches. */
  async function begin(): Promise<void> {
    busy = true;
    wrong = '';
    const branches = others ? [] : ((await attempt(api.branches(), say)) ?? []);
    const pages = branches.reduce((sum, branch) => sum + branch.pages, 0) - 1;
    const clients = branches.some((branch) => branch.id === 'main' && branch.is_used_by_clients);
    if (pages > 0 || branches.length > 1 || clients) others = { pages: Math.max(0, pages), branches: branches.length - 1, clients };
    else if (!wrong && (await attempt(api.newRun(seed), say))) {
      store.goTo('main');
      open = false;
    }
    busy = false;
  }

  async function look(run: StoredRun): Promise<void> {
    open = false;
    if (run.branch) store.goTo(run.branch);
    else await attempt(openStored(run.id));
  }

  /** Called by Enter and by leaving the field, which also happens when the field disappears. */
  async function rename(run: StoredRun): Promise<void> {
    if (naming !== run.id) return;
    naming = '';
    if (name.trim() !== run.name) await take(api.changeRun(run.id, 'rename', name.trim()));
  }

  async function remove(run: StoredRun): Promise<void> {
    if (deleting !== run.id) deleting = run.id;
    else await take(api.changeRun(run.id, 'delete'));
  }
</script>

<Dialog bind:open title={t('runs.title')} width={66} testid="runs-dialog">
  <form class="toolbar" onsubmit={(event) => { event.preventDefault(); void begin(); }}>
    <label class="check">{t('runs.seed')}<input class="seed mono" type="number" min="0" max={Number.MAX_SAFE_INTEGER} required bind:value={seed} data-testid="run-seed" /></label>
    <button class="button primary" disabled={busy} data-testid="run-begin">{t(others ? 'runs.beginAnyway' : 'runs.begin')}</button>
    <span class="muted">{t('runs.beginHint')}</span>
  </form>
  {#if others}<p class="notice" role="alert" data-testid="run-warning">{t('runs.others', { pages: others.pages, branches: others.branches })} {#if others.clients}{t('runs.clients')}{/if}</p>{/if}
  {#if wrong}<p class="notice red" role="alert">{wrong}</p>{/if}
  <h3>{t('runs.earlier')}</h3>
  <div class="scroll">
    <table class="table">
      <thead>
        <tr>
          <th>{t('runs.name')}</th><th>{t('runs.created')}</th><th>{t('runs.cluster')}</th><th>{t('runs.length')}</th><th>{t('runs.size')}</th>
          <th><span class="sr">{t('runs.tools')}</span></th>
        </tr>
      </thead>
      <tbody>
        {#each list?.runs ?? [] as run (run.id)}
          <tr data-testid="stored-run" data-run={run.id}>
            <td class="name">
              {#if naming === run.id}
                <input class="w-full"
                  aria-label={t('runs.name')}
                  maxlength="60"
                  {@attach (input) => input.focus()}
                  bind:value={name}
                  onblur={() => rename(run)}
                  onkeydown={(event) => { if (event.key === 'Enter' && !event.isComposing) void rename(run); if (event.key === 'Escape') { naming = ''; event.preventDefault(); } }}
                />
              {:else}
                {#if run.name}<b>{run.name}</b>{:else}<span class="muted">{t('runs.unnamed')}</span>{/if}
                {#if run.branch === store.run?.branch}<span class="tag brass">{t('branch.looking')}</span>{:else if run.branch}<span class="tag">{t('runs.open')}</span>{/if}
                {#if run.message}<p class="muted">{localize(run.message)}</p>{/if}
              {/if}
            </td>
            <td class="nowrap">{date.format(run.created_s * 1000)}</td>
            <td>{run.cluster} <span class="muted nowrap">{t('clock.seed', { seed: run.seed })}</span></td>
            <td class="mono nowrap">{clockText(run.now_ns).slice(0, 8)}</td>
            <td class="mono nowrap">{bytesText(run.bytes)}</td>
            <td><div class="aligned">
              {#if run.busy}<span class="muted">{t('runs.busy')}</span>
              {:else}
                <button class="button small" disabled={run.branch === store.run?.branch} data-testid="run-open" onclick={() => look(run)}>{t(run.branch ? 'branch.show' : 'share.go')}</button>
                <IconButton icon="yaml" label={t('branch.rename')} data-testid="run-rename" onclick={() => { name = run.name; naming = run.id; }} />
                {#if deleting === run.id}
                  <!-- Safari takes the focus from a button on mousedown, which would remove it before its click. -->
                  <button class="button small danger" data-testid="run-delete-sure" onmousedown={(event) => event.preventDefault()} onblur={() => (deleting = '')} onclick={() => remove(run)} {@attach (button) => button.focus()}>{t('runs.sure')}</button>
                {:else}
                  <IconButton icon="trash" label={t('act.delete')} disabled={run.branch !== null} data-testid="run-delete" onclick={() => remove(run)} />
                {/if}
              {/if}
            </div></td>
          </tr>
        {:else}
          <tr><td class="muted" colspan="6">{#if !wrong}{t(list ? 'runs.none' : 'inspect.loading')}{/if}</td></tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#snippet actions()}
    {#if list}<span class="muted grow">{t(list.bytes > list.most_bytes ? 'runs.full' : 'runs.disk', { used: bytesText(list.bytes), most: bytesText(list.most_bytes) })}</span>{/if}
    <button class="button" onclick={() => (open = false)}>{t('share.close')}</button>
  {/snippet}
</Dialog>

<style>
  form,
  .notice {
    margin-top: var(--space-12);
  }

  h3 {
    margin: var(--space-24) 0 var(--space-8);
  }

  .scroll {
    max-height: 50dvh;
  }

  .seed {
    width: 8rem;
  }

  .name {
    width: 36%;
    overflow-wrap: anywhere;
  }

  .aligned {
    justify-content: flex-end;
  }
</style>
