<!-- What the cloud has: machines, load balancers and routes. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import { Items } from './items';
  import Section from './Section.svelte';

  const { id }: { id: string } = $props();
  const items = $derived(new Items(store.table('interior').values(), id));
  const inOrder = new Intl.Collator('en', { numeric: true }).compare;
  const machines = $derived(items.parts('cloud-machine').sort((a, b) => inOrder(a.name, b.name)));
  const balancers = $derived(items.all('cloud-balancer').sort((a, b) => inOrder(a.part.service, b.part.service)));
  const routes = $derived(items.parts('cloud-route').sort((a, b) => inOrder(a.cidr, b.cidr)));
</script>

<div class="parts grid items-start gap-16">
  <div class="wide">
    <Section title={t('inside.cloud.balancers')} hue="blue" note={balancers.length}>
      {#if balancers.length === 0}<p class="muted">{t('inside.cloud.noBalancers')}</p>
      {:else}
        <table class="table" data-testid="cloud-balancers">
          <thead><tr><th>{t('inside.cloud.service')}</th><th>{t('inside.cloud.address')}</th><th>{t('inside.cloud.ports')}</th><th>{t('inside.cloud.nodes')}</th></tr></thead>
          <tbody class="mono">
            {#each balancers as { id: key, part } (key)}
              <tr><td class="break-anywhere">{part.service}</td><td>{part.ips.join(', ')}</td><td>{part.ports.join(', ')}</td><td title={part.nodes.join(', ')}>{part.nodes.length}</td></tr>
            {/each}
          </tbody>
        </table>
      {/if}
    </Section>
  </div>
  <Section title={t('inside.cloud.machines')} hue="blue" note={machines.length}>
    <table class="table nowrap" data-testid="cloud-machines">
      <thead><tr><th>{t('inside.cloud.machine')}</th><th>{t('inspect.state')}</th><th>{t('inside.zone')}</th><th>{t('inside.cloud.type')}</th><th>{t('inside.cloud.internal')}</th><th>{t('inside.cloud.external')}</th></tr></thead>
      <tbody>
        {#each machines as machine (machine.name)}
          {const up = $derived(store.table('host').get(`host/${machine.name}`)?.up)}
          <tr>
            <td class="mono">{machine.name}</td>
            <td class={{ 'text-ok': up, 'text-red': !up }}>{t(up ? 'state.up' : 'state.down')}</td>
            <td class="mono">{machine.zone}</td>
            <td class="mono">{machine.machine_type}</td>
            <td class="mono">{machine.ip}</td>
            <td class="mono">{machine.external_ip}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </Section>
  <Section title={t('inside.cloud.routes')} hue="blue" note={routes.length}>
    {#if routes.length === 0}<p class="muted">{t('inside.none')}</p>
    {:else}
      <table class="table nowrap" data-testid="cloud-routes">
        <thead><tr><th>{t('inside.cloud.pods')}</th><th>{t('inside.cloud.machine')}</th></tr></thead>
        <tbody class="mono">
          {#each routes as route (route.cidr)}<tr><td>{route.cidr}</td><td>{route.node}</td></tr>{/each}
        </tbody>
      </table>
    {/if}
  </Section>
</div>

<style>
  .parts {
    grid-template-columns: minmax(0, 5fr) minmax(0, 2fr);
  }

  .wide {
    grid-column: 1 / -1;
  }

  @container inside (max-width: 90rem) {
    .parts {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
