<script lang="ts">
  import { access } from '../access/access.svelte';
  import AccessTools from '../access/AccessTools.svelte';
  import Icon from '../parts/Icon.svelte';
  import { settings } from '../state/settings.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { drawer } from '../views/terminal/drawer.svelte';
  import { apply, freshName, sampleDeployment } from './actions';
  import { presentation } from './presentation.svelte';
  import CreatePod from '../views/sequence/CreatePod.svelte';
  import Branches from './Branches.svelte';
  import Logo from './Logo.svelte';
  import Narration from './Narration.svelte';
  import { side } from './side.svelte';

  const { onpaste, onshare }: { onpaste: () => void; onshare: () => void } = $props();
  let busy = $state(false);
  const dark = $derived(settings.theme === 'dark');
  const narrow = $derived((settings.width / settings.rem) * 16 < 1320);

  async function run(): Promise<void> {
    busy = true;
    setTimeout(() => (busy = false), 1500);
    await apply(sampleDeployment(freshName()));
  }
</script>

<header class="grid items-center gap-24 line-bottom on-bar pad-0-16">
  <div class="brand aligned min-w-0 gap-8">
    <Logo />
    <h1 class="weight-650 tight text-20">{t('app.name')}</h1>
    {#if store.run}<span class="cluster muted clip" data-testid="cluster">/ {store.run.cluster}</span>{/if}
    <Branches />
  </div>
  <Narration />
  <div class="tools flex gap-8">
    <AccessTools {narrow} />
    {#if access.actsHere}
      <CreatePod />
      <button class="button primary" data-testid="run-deployment" disabled={busy || store.restoring} title={t('top.deploy')} onclick={run}>
        <Icon name="rocket" /><span class:gone={narrow}>{t('top.deploy')}</span>
      </button>
    {/if}
    <button class="button" data-testid="paste-yaml" aria-label={t('top.yaml')} title={t('top.yaml')} onclick={onpaste}><Icon name="yaml" /></button>
    <button class="button" data-testid="share" aria-label={t('share.title')} title={t('share.title')} onclick={onshare}><Icon name="share" /></button>
    <button
      class="button"
      data-testid="terminal-toggle"
      aria-pressed={drawer.open}
      aria-label={t('terminal.toggle')}
      title={t('terminal.toggle')}
      onclick={() => (drawer.open = !drawer.open)}
    >
      <Icon name="terminal" />
    </button>
    <button
      class="button"
      data-testid="language"
      title={t('top.language')}
      onclick={() => (settings.language = settings.language === 'ko' ? 'en' : 'ko')}
    >
      <span class:on={settings.language === 'ko'} class="tongue muted weight-600" lang="ko">{'한'}</span>
      <span class:on={settings.language === 'en'} class="tongue muted weight-600" lang="en">{'EN'}</span>
    </button>
    <button
      class="button"
      data-testid="theme"
      aria-label={t(dark ? 'top.theme.light' : 'top.theme.dark')}
      title={t(dark ? 'top.theme.light' : 'top.theme.dark')}
      onclick={() => (settings.theme = dark ? 'light' : 'dark')}
    >
      <Icon name={dark ? 'sun' : 'moon'} />
    </button>
    <button class="button" data-testid="keys" aria-label={t('top.keys')} title={t('top.keys')} onclick={() => (presentation.help = true)}><Icon name="question" /></button>
    <button
      class="button"
      data-testid="present"
      aria-label={t('top.present')}
      title={t('top.present')}
      onclick={() => presentation.set(true)}
    >
      <Icon name="projector" />
    </button>
    <button
      class="button"
      data-testid="panel-toggle"
      aria-pressed={side.panel}
      disabled={side.isInView}
      aria-label={t('top.panel')}
      title={t('top.panel')}
      onclick={() => side.toggle()}
    >
      <Icon name="panel" />
    </button>
  </div>
</header>

<style>
  header {
    grid-area: top;
    grid-template-columns: minmax(9rem, auto) minmax(0, 1fr) auto;
  }

  .brand {
    max-width: 26rem;
  }

  .tools .button {
    min-width: 2.5rem;
    padding: 0 var(--space-8);
  }

  .tongue.on {
    color: var(--ink);
    text-decoration: underline;
    text-decoration-color: var(--brass);
    text-decoration-thickness: 0.14rem;
    text-underline-offset: 0.3rem;
  }

  @media (max-width: 1100px) {
    .cluster {
      display: none;
    }
  }

  .gone {
    display: none;
  }
</style>
