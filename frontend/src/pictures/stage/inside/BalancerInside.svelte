<script lang="ts">
  import Meter from '../../../parts/Meter.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import { fullName } from '../../../parts/names';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { localize, t } from '../../../text/index.svelte';
  import { open } from '../opened.svelte';
  import { Items } from './items';
  import Section from './Section.svelte';

  const { id }: { id: string } = $props();
  const items = $derived(new Items(store.table('interior').values(), id));
  const backends = $derived(items.parts('backend').sort((a, b) => (a.backend < b.backend ? -1 : 1)));
  const settings = $derived(store.table('settings').get('settings'));
  const servers = $derived(store.table('component'));
  const most = $derived(Math.max(1, ...backends.map((backend) => servers.get(backend.backend)?.requests ?? 0)));
</script>

<Section title={t('inside.backends')} hue="blue" note={backends.length === 0 ? '' : t('inside.backendsNote', { up: backends.filter((backend) => backend.up).length, all: backends.length })}>
  {#if settings}<p class="muted">{t('inside.backendsHint', { every: secondsText(settings.check_every_ns), fall: settings.check_fall, rise: settings.check_rise })}</p>{/if}
  <ul class="grid gap-16">
    {#each backends as backend (backend.backend)}
      {const requests = $derived(servers.get(backend.backend)?.requests ?? 0)}
      <li class={['grid items-center', { down: !backend.up }]} style:--hue="var(--{backend.up ? 'ok' : 'red-ink'})" data-testid="backend-{backend.backend}">
        <span class="wire centered h-full relative hue" aria-hidden="true"><Icon name={backend.up ? 'tick' : 'cross'} size={1.2} /></span>
        <button class="card grid items-center edged hoverable" onclick={() => open({ kind: 'component', id: backend.backend })}>
          <Icon name="kube-apiserver" size={1.8} />
          <b class="nowrap text-18">{fullName(backend.backend)}</b>
          <span class="weight-650 hue">{t(backend.up ? 'state.up' : 'inside.backendDown')} <span class="muted weight-400">{t('node.ago', { time: secondsText(store.second * 1e9 - backend.since_ns) })}</span></span>
          <span class="muted">{localize(backend.reason)}</span>
          <span class="bar"><Meter share={requests / most} /></span>
          <span class="mono">{t('inside.requestsOf', { count: requests })}</span>
        </button>
      </li>
    {:else}<li class="muted">{t('inside.none')}</li>{/each}
  </ul>
</Section>

<style>
  li {
    grid-template-columns: 8rem minmax(0, 1fr);
  }

  .wire::before {
    content: '';
    position: absolute;
    inset: calc(50% - 0.1rem) 0 auto 0;
    border-top: var(--stroke-strong) solid var(--blue);
  }

  .down .wire::before {
    border-top: var(--stroke-strong) dashed var(--red);
  }

  .wire :global(svg) {
    z-index: 1;
    padding: var(--space-2);
    background: var(--card);
  }

  @container inside (max-width: 60rem) {
    li {
      grid-template-columns: 4rem minmax(0, 1fr);
    }
  }

  .card {
    grid-template-columns: 2.4rem auto minmax(8rem, 1fr) minmax(0, 1.4fr);
    gap: var(--space-6) var(--space-16);
  }

  .bar {
    grid-column: 2 / 4;
  }
</style>
