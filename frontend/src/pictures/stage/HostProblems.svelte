<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { store } from '../../state/store.svelte';
  import type { HostRecord } from '../../wire';
  import { hueOf } from '../figure/tones';
  import { hardwareProblems } from './hardware';
  import { pressures } from './pressures';

  // Problems of a host that is still up, on the lower edge of its card.
  const { host }: { host: HostRecord } = $props();
  const conditions = $derived(pressures(store.table('node').get(`node/${host.name}`)?.taints ?? [], host.disk_full));
  const problems = $derived([
    ...hardwareProblems(host, store.table('fault')),
    ...conditions.map((kind) => ({ kind, text: kind, tone: 'wait', icon: undefined }) as const),
  ]);
</script>

{#if problems.length > 0}
  <span class="ails flex gap-6 absolute">
    {#each problems as { kind, text, tone, icon } (kind)}
      <span class="ail inline-aligned nowrap weight-650 gap-6 hue on-ground rounded-card pad-0-8" style:--hue={hueOf(tone)} data-testid="ail-{kind}-{host.name}">{#if icon}<Icon name={icon} size={1.1} />{/if}{text}</span>
    {/each}
  </span>
{/if}

<style>
  .ails {
    z-index: 1;
    left: 0.6rem;
    bottom: -0.8rem;
  }

  .ail {
    height: 1.75rem;
    border: var(--stroke-strong) solid var(--hue);
  }
</style>
