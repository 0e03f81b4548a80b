<!-- What NetworkPolicies decided about a Pod's connections, and which rule did it. -->
<script lang="ts">
  import { shortObject } from '../../../parts/names';
  import { localize, t } from '../../../text/index.svelte';
  import Finding from './Finding.svelte';
  import { chooseObject, findObject } from './goto';
  import type { PartOf } from './items';
  import Section from './Section.svelte';

  const { decisions }: { decisions: PartOf<'policy-decisions'>['decisions'] } = $props();
</script>

<Section title={t('inside.policies')} hue="pink" part="policies">
  {#each decisions as decision (`${decision.direction} ${decision.other} ${decision.destination}`)}
    <Finding
      tone={decision.allowed ? 'ok' : 'red-ink'}
      title={t(decision.direction === 'Ingress' ? 'inside.policyFrom' : 'inside.policyTo', { other: shortObject(decision.other), port: decision.destination.split(':').at(-1) ?? '' })}
      note={t(decision.allowed ? 'inside.policyAllowed' : 'inside.policyDropped')}
      ns={decision.t_ns}
    >
      <p>{localize(decision.reason)}</p>
      <p class="flex wrapping gap-0-8">
        {#each decision.policies ?? [] as policy (policy)}
          {#if findObject('networkpolicies', policy)}
            <button class="link mono text-start" onclick={() => chooseObject('networkpolicies', policy)}>{shortObject(policy)}</button>
          {:else}<span class="muted">{t('inside.policyDeleted', { policy: shortObject(policy) })}</span>{/if}
        {/each}
      </p>
    </Finding>
  {/each}
</Section>
