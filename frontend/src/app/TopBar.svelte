<script lang="ts">
  import { access } from '../state/access.svelte';
  import AccessTools from './access/AccessTools.svelte';
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { saveLinked } from '../actions/serverFile';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { route } from '../state/route.svelte';
  import { backend, inClass } from '../backends/current';
  import { settings } from '../settings/settings.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import Branches from './Branches.svelte';
  import { type CommandId, COMMANDS } from './commands';
  import { dialogs } from '../state/dialogs.svelte';
  import LanguageButton from '../parts/LanguageButton.svelte';
  import Logo from './Logo.svelte';
  import Narration from './Narration.svelte';
  import ViewSwitch from './ViewSwitch.svelte';

  const MENU: CommandId[] = ['paste-yaml', 'add-shop', 'share', 'save-svg', 'save-png', 'record', 'terminal-toggle', 'panel-toggle', 'beside', 'theme', 'keys'];
  const PHONE_MENU: CommandId[] = ['run-deployment', 'create-pod', 'paste-yaml', 'add-shop', 'share', 'panel-toggle', 'present', 'theme'];
  let busy = $state(false);
  const { phone } = $derived(settings);
  const narrow = $derived(settings.units < 1320);

  /** A double click creates one. */
  function create(id: CommandId): void {
    busy = true;
    setTimeout(() => (busy = false), 1500);
    COMMANDS[id].run();
  }
</script>

<header class="grid items-center line-bottom on-bar" class:phone>
  <div class="brand aligned min-w-0 gap-8">
    <Logo />
    <h1 class="weight-650 tight text-20" class:sr={phone}>{t('app.name')}</h1>
    {#if store.run && settings.width > 1100}<span class="muted clip" data-testid="cluster">/ {store.run.cluster}</span>{/if}
    {#if !backend.isLive}<button class="button small" title={t('saved.about')} data-testid="saved-badge" onclick={COMMANDS.share.run}><Icon name="file" size={1} />{t('saved.badge')}</button>
    {:else}<Branches />{/if}
  </div>
  {#if !phone && !route.isExercises && access.may('why')}<Narration />{:else}<div>{#if phone && !settings.upright}<ViewSwitch />{/if}</div>{/if}
  <div class="tools flex" data-keeps-following>
    <AccessTools {narrow} />
    {#if access.may('faults') && !phone && !route.isExercises}
      <button class="button create nowrap weight-650" data-testid="create-pod" disabled={busy || store.restoring} title={t('lesson.hint')} onclick={() => create('create-pod')}><Icon name="sequence" size={1.2} />{t('lesson.start')}</button>
      <button class="button primary" data-testid="run-deployment" disabled={busy || store.restoring} title={t('top.deploy')} onclick={() => create('run-deployment')}>
        <Icon name="rocket" /><span class:sr={narrow}>{t('top.deploy')}</span>
      </button>
    {/if}
    <button class="button" data-testid="find" aria-label={t('find.title')} title={t('find.button')} onclick={() => (dialogs.finder = true)}><Icon name="search" /></button>
    {#if !phone}<button class="button" data-testid="present" aria-label={t('top.present')} title={t('top.present')} onclick={COMMANDS.present.run}><Icon name="projector" /></button>{/if}
    <LanguageButton />
    <Dropdown class="button" label={t('top.menu')} testid="tools" opens="below-end">
      {#snippet face()}<Icon name="menu" />{/snippet}
      {#each phone ? PHONE_MENU : MENU as id (id)}
        {@const { word, icon, need, run, isOn } = COMMANDS[id]}
        <button class="list-row" data-testid={id} data-need={need} aria-pressed={isOn?.()} onclick={run}><Icon name={icon} />{t(word)}</button>
      {/each}
      {#if inClass}{#await import('../views/exercises/MoveButton.svelte') then { default: MoveButton }}<MoveButton look="list-row" />{/await}{/if}
      {#if access.view.is_class && !backend.runsHere(currentBranch.id)}
        <a class="list-row text-ink" href={currentBranch.path('/api/kubeconfig')} download="orrery.kubeconfig" onclick={saveLinked} data-need="act" data-testid="kubeconfig"><Icon name="save" />{t('access.kubeconfig')}</a>
      {/if}
    </Dropdown>
  </div>
</header>

<style>
  header {
    grid-area: top;
    grid-template-columns: minmax(9rem, auto) minmax(0, 1fr) auto;
    gap: var(--space-24);
    padding: 0 var(--space-16);
  }

  .phone {
    grid-template-columns: minmax(0, auto) 1fr auto;
    gap: var(--space-4);
    padding: 0 var(--space-8);
  }

  .brand {
    max-width: 26rem;
  }

  .tools {
    gap: var(--space-6);
  }

  .tools > :global(.button) {
    min-width: 2.5rem;
    padding: 0 var(--space-8);
  }

  .create {
    border-color: var(--brass);
  }

  a {
    text-decoration: none;
  }
</style>
