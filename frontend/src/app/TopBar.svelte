<script lang="ts">
  import { access } from '../state/access.svelte';
  import AccessTools from './access/AccessTools.svelte';
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { saveLinked } from '../actions/serverFile';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { faultPanel } from '../state/panel.svelte';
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
  import Places from './Places.svelte';
  import ViewSwitch from './ViewSwitch.svelte';

  const MENU: CommandId[] = ['paste-yaml', 'add-shop', 'start-over', 'share', 'save-svg', 'save-png', 'export-clip', 'record', 'terminal-toggle', 'panel-toggle', 'beside', 'theme', 'keys', 'manual'];
  const PHONE_MENU: CommandId[] = ['run-deployment', 'cluster-menu', 'create-pod', 'faults', 'paste-yaml', 'add-shop', 'start-over', 'share', 'panel-toggle', 'present', 'theme', 'manual'];
  let busy = $state(false);
  const { phone } = $derived(settings);
  const narrow = $derived(settings.units < 1320);

  /** A double click creates one. */
  function create(id: CommandId, event?: MouseEvent): void {
    busy = true;
    setTimeout(() => (busy = false), 1500);
    COMMANDS[id].run(event);
  }
</script>

<header class={['grid items-center line-bottom on-bar', { phone }]}>
  <div class="aligned h-full min-w-0 gap-8">
    {#if !settings.upright}<Logo />{/if}
    <h1 class={['weight-650 tight text-20', { sr: phone || narrow }]}>{t('app.name')}</h1>
    <Places />
    {#if !backend.isLive}<button class="button small" title={t('saved.about')} data-testid="saved-badge" onclick={COMMANDS.share.run}><Icon name="file" size={1} />{t('saved.badge')}</button>
    {:else if !store.inExam}<Branches />{/if}
  </div>
  <div>{#if phone && !settings.upright}<ViewSwitch />{/if}</div>
  <div class="tools flex nowrap" data-keeps-following>
    <AccessTools {narrow} />
    {#if access.may('faults') && !phone && !route.isExercises}
      <button class="button" data-testid="create-pod" disabled={busy || store.restoring} title={t('lesson.hint')} onclick={() => create('create-pod')}><Icon name="sequence" size={1.2} /><span class={{ sr: narrow }}>{t('lesson.start')}</span></button>
      <div class="joined gap-2">
        <button class="button primary" data-testid="run-deployment" disabled={busy || store.restoring} title={t('top.deploy')} onclick={(event) => create('run-deployment', event)}>
          <Icon name="rocket" /><span class={{ sr: narrow }}>{t('top.deploy')}</span>
        </button>
        <button class="button primary" aria-haspopup="menu" aria-label={t('act.clusterMenu')} title={t('act.clusterMenu')} data-testid="cluster-menu" onclick={COMMANDS['cluster-menu'].run}><Icon name="chevron" size={1} /></button>
      </div>
      <button class={['button', { danger: faultPanel.open }]} aria-expanded={faultPanel.open} title={t('faults.title')} data-testid="faults" onclick={() => faultPanel.toggle()}><Icon name="bolt" size={1.1} />{t('faults.break')}</button>
    {/if}
    <button class="button" data-testid="find" aria-label={t('find.title')} title={t('find.button')} onclick={() => (dialogs.finder = true)}><Icon name="search" /></button>
    {#if !phone}<button class="button" data-testid="present" aria-label={t('top.present')} title={t('top.present')} onclick={COMMANDS.present.run}><Icon name="projector" /></button>{/if}
    <LanguageButton />
    <Dropdown class="button" label={t('top.menu')} testid="tools" opens="below-end">
      {#snippet face()}<Icon name="menu" />{/snippet}
      {#each phone ? PHONE_MENU : MENU as id (id)}
        {const { word, icon, need, run, isOn } = $derived(COMMANDS[id])}
        <button class="list-row" data-testid={id} data-need={need} aria-pressed={isOn?.()} onclick={run}><Icon name={icon} />{t(word)}</button>
      {/each}
      {#if inClass}{#await import('../views/exercises/MoveButton.svelte') then { default: MoveButton }}<MoveButton look="list-row" />{/await}{/if}
      {#if access.view.is_class && !backend.runsHere(currentBranch.id)}
        <a class="list-row text-ink" href={currentBranch.path('/api/kubeconfig')} download="orrery.kubeconfig" onclick={saveLinked} data-need="act" data-testid="kubeconfig"><Icon name="save" />{t('access.kubeconfig')}</a>
      {/if}
      {#if store.run}
        <p class="muted line-top pad-6-8" title={t('clock.digest', { digest: store.run.digest })} data-testid="run-info">{store.run.cluster} · {t('clock.seed', { seed: store.run.seed })} · {store.run.digest.slice(0, 6)}</p>
      {/if}
    </Dropdown>
  </div>
</header>

<style>
  header {
    grid-area: top;
    grid-template-columns: minmax(9rem, auto) minmax(0, 1fr) auto;
    gap: var(--space-8);
    padding: 0 var(--space-16);
  }

  .phone {
    grid-template-columns: minmax(0, auto) 1fr auto;
    gap: var(--space-4);
    padding: 0 var(--space-8);
  }

  .tools {
    gap: var(--space-6);
  }

  .tools > :global(.button) {
    min-width: 2.5rem;
    padding: 0 var(--space-8);
  }

  .joined > .button {
    padding: 0 var(--space-8);
  }

  a {
    text-decoration: none;
  }
</style>
