<script lang="ts">
  import Name from '../../../parts/Name.svelte';
  import { route } from '../../../state/route.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import { chances, choiceOf, fractionOf } from './chances';
  import CostChart from './CostChart.svelte';
  import { chooseObject } from './goto';
  import { Items } from './items';
  import Section from './Section.svelte';

  const { id }: { id: string } = $props();
  const items = $derived(new Items(store.table('interior').values(), id));
  const proxy = $derived(items.one('proxy'));
  const rules = $derived(items.parts('service-rules').sort((a, b) => (a.service < b.service ? -1 : 1)));
  const pods = $derived(new Map([...store.table('pod').values()].filter((pod) => pod.ip !== null).map((pod) => [pod.ip!, pod])));
  const hosts = $derived(new Map([...store.table('host').values()].map((host) => [host.ip, host.name])));
  /** The Pod at an address, or the host: Pods with hostNetwork share its address. */
  function behind(endpoint: string): { kind: 'host' | 'pod'; id: string; name: string } | null {
    const ip = endpoint.replace(/:\d+$/, '');
    const host = hosts.get(ip);
    if (host) return { kind: 'host', id: host, name: host };
    const pod = pods.get(ip);
    return pod ? { kind: 'pod', id: pod.uid, name: pod.name } : null;
  }
  const HINTS = {
    rules: 'inside.rulesHint', even: 'inside.rulesHintOther', userspace: 'inside.rulesHintUserspace',
    turns: 'apps.rulesInTurn', least: 'inside.rulesHintLeast', hash: 'inside.rulesHintHash',
  } as const;
  const choice = $derived(choiceOf(proxy?.mode ?? 'iptables', rules.find((service) => service.count > 0)?.chain ?? ''));
  // Only the rules of iptables are tried one after the other.
  const inOrder = $derived(choice === 'rules');
  const hasOdds = $derived(choice === 'rules' || choice === 'even');
  const oddsOf = (service: (typeof rules)[number]) => (inOrder ? chances(service.endpoints.map((endpoint) => endpoint.probability)) : service.endpoints.map(() => 1 / service.count));
  const percent = (chance: number) => `${Math.round(100 * chance)} %`;
</script>

<div class="stacked">
<Section title={t('inside.rules')} hue="pink" note={proxy ? t('inside.rulesWritten', { time: secondsText(store.second * 1e9 - proxy.synced_ns) }) : ''}>
  {#if proxy}<p class="muted">{t(HINTS[choice], { mode: proxy.mode })}</p>{/if}
  {#each rules as service (service.service)}
    {const odds = $derived(oddsOf(service))}
    <div class="service grid items-center gap-16" data-testid="rules-{service.service}">
      <div class="card grid">
        <button class="link name break-anywhere" onclick={() => chooseObject('services', service.service.replace(/:[^/]*$/, ''))}>{service.service}</button>
        {#each service.destinations as destination (destination)}<span class="mono break-anywhere">{destination}</span>{/each}
        {#if service.node_port}<span class="mono break-anywhere">{t('inside.nodePort', { port: service.node_port })}</span>{/if}
        {#if service.affinity_s}<span class="mono break-anywhere" data-part="affinity">{t('inside.affinity', { time: secondsText(service.affinity_s * 1e9) })}</span>{/if}
      </div>
      <span class="chain mono relative break-anywhere muted leading-tight" title={service.chain}>{service.chain}</span>
      {#if service.count === 0}
        <p class="refuse text-red weight-600">{t('inside.refused')}</p>
      {:else}
        <ul>
          {#each service.endpoints as endpoint, i (endpoint.endpoint)}
            {const there = $derived(behind(endpoint.endpoint))}
            <li class="grid items-center gap-16">
              {#if hasOdds}
                <span class="mono muted">{inOrder ? fractionOf(endpoint.probability) : `1/${service.count}`}</span>
                <span class="bar relative rounded-small" style:--share="{100 * (odds[i] ?? 0)}%"><b class="mono">{percent(odds[i] ?? 0)}</b></span>
              {:else}
                <span></span><span></span>
              {/if}
              <span class="mono">{endpoint.endpoint}</span>
              {#if there}<button class="link mono clip" title={there.name} onclick={() => route.choose({ kind: there.kind, id: there.id })}><Name text={there.name} /></button>{:else}<span class="muted">–</span>{/if}
              <span class="muted clip">{endpoint.node}</span>
            </li>
          {/each}
          {#if service.count > service.endpoints.length}<li class="muted grid items-center gap-16">{t('node.more', { count: service.count - service.endpoints.length })}</li>{/if}
        </ul>
      {/if}
    </div>
  {:else}
    <p class="muted">{t('inside.noRules')}</p>
  {/each}
</Section>

{#if proxy && proxy.costs.length > 0}
  <Section title={t('inside.lookup')} hue="pink" note={t('inside.lookupNote')}>
    <CostChart {proxy} />
  </Section>
{/if}
</div>

<style>
  .service {
    grid-template-columns: minmax(15rem, 1.2fr) minmax(9rem, 0.7fr) minmax(0, 3fr);
    padding: var(--space-12) 0;
    border-top: var(--stroke) solid color-mix(in srgb, var(--line) 55%, transparent);
  }

  .card {
    border: var(--stroke) solid var(--pink);
    background: color-mix(in srgb, var(--pink) 9%, var(--card));
  }

  .name {
    color: var(--ink);
    font-weight: 650;
  }

  .chain::before {
    content: '';
    display: block;
    height: var(--stroke-strong);
    margin-bottom: var(--space-4);
    background: var(--pink);
  }

  li {
    grid-template-columns: 2.5rem 9rem 11rem minmax(0, 1fr) auto;
    min-height: 2.1rem;
  }

  .bar {
    padding: var(--space-2) var(--space-8);
    background: linear-gradient(to right, color-mix(in srgb, var(--pink) 40%, var(--card)) var(--share), var(--chip) var(--share));
  }

  @container inside (max-width: 66rem) {
    .service {
      grid-template-columns: minmax(14.5rem, 1.2fr) minmax(0, 2.6fr);
    }

    .chain {
      grid-column: 1;
      grid-row: 2;
    }

    ul,
    .refuse {
      grid-row: 1 / 3;
      grid-column: 2;
    }

    li {
      grid-template-columns: 2rem 5rem 10.5rem minmax(0, 1fr);
      gap: var(--space-12);
    }

    li > :nth-child(5) {
      display: none;
    }
  }
</style>
