<!-- The ways to begin; for those who explore, three things to try. Each is offered until it was tried, or until the offer is dismissed. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import IconButton from '../parts/IconButton.svelte';
  import { settings } from '../settings/settings.svelte';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { playScene } from '../teaching/scenes/playing';
  import { fault } from '../actions/actions';
  import { ADDON_NAMESPACES } from '../parts/namespaces';
  import { kubectl } from '../actions/nodes';
  import { startPod } from './commands';
  import WaysIn from './WaysIn.svelte';

  /** Where the crash shows most: at the only Pod of a Service. Without one, a scene brings its own application. */
  function crash(): unknown {
    const lone = [...store.table('app').values()].find(({ role, namespace, endpoints }) => role === 'service' && endpoints.length === 1 && !ADDON_NAMESPACES.test(namespace) && store.table('pod').has(`pod/${endpoints[0]}`));
    const host = store.table('pod').get(`pod/${lone?.endpoints[0]}`)?.node;
    return host ? fault({ fault: 'crash-host', host }) : playScene('worker-crash', t('first.crash'), false);
  }

  const OFFERS = [
    { id: 'pod', icon: 'sequence', run: startPod },
    { id: 'crash', icon: 'bolt', run: crash },
    { id: 'kubectl', icon: 'terminal', run: () => kubectl('get pods -A') },
  ] as const;
  const left = $derived(OFFERS.filter(({ id }) => !settings.tried.includes(id)));
  const isNew = $derived(settings.tried.length === 0);
</script>

{#if left.length > 0 && store.run}
  <section class="aligned grow min-w-0 gap-4-8" class:upright={settings.upright} aria-label={t('first.title')} data-need="act" data-testid="first-visit">
    <b class="text-brass">{t(isNew ? 'first.ways' : 'first.title')}</b>
    {#if isNew}<WaysIn />{/if}
    {#each isNew ? [] : left as { id, icon, run } (id)}
      <button class="button" data-testid="first-{id}" disabled={store.restoring} onclick={() => { run(); settings.tried = [...settings.tried, id]; }}><Icon name={icon} size={1.1} tone="brass" />{t(`first.${id}`)}</button>
    {/each}
    <IconButton icon="cross" label={t('first.dismiss')} data-testid="first-dismiss" onclick={() => (settings.tried = OFFERS.map(({ id }) => id))} />
  </section>
{/if}

<style>
  section {
    container-type: inline-size;
    justify-content: flex-end;
    line-height: 1.1;
  }

  section :global(.button) {
    height: auto;
    min-height: 2.5rem;
    white-space: normal;
    text-align: start;
  }

  .upright {
    display: grid;
    flex-basis: 100%;
    grid-template-columns: 1fr 1fr 1fr;
    gap: 0 var(--space-4);
  }

  .upright > b {
    grid-area: 1 / 1 / 2 / 3;
  }

  .upright > :global(:last-child) {
    grid-area: 1 / 3;
    justify-self: end;
  }

  .upright :global(.button) {
    height: 100%;
    padding: var(--space-4);
    text-align: center;
  }

  @container (max-width: 50rem) {
    section :global(.button svg) {
      display: none;
    }

    section:not(.upright) > b {
      display: none;
    }
  }
</style>
