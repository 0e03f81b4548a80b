<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { store } from '../../state/store.svelte';
  import { durationText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { HostRecord } from '../../wire';
  import { diskProblems } from './diskProblems';
  import { pressures } from './pressures';

  // Problems of a host that is still up, on the lower edge of its card.
  const { host }: { host: HostRecord } = $props();
  const skew = $derived(host.clock_skew_ns);
  const disk = $derived(diskProblems(host));
  const brokenGpu = $derived(store.table('fault').has(`fault/break-gpu/${host.name}`));
  const conditions = $derived(pressures(store.table('node').get(`node/${host.name}`)?.taints ?? [], host.disk_full));
</script>

{#if skew !== 0 || disk.length > 0 || brokenGpu || conditions.length > 0}
  <span class="ails flex gap-6 absolute">
    {#if skew !== 0}
      <span class="ail inline-aligned nowrap weight-650 gap-6 hue on-ground rounded-card pad-0-8" style:--hue="var(--amber)" data-testid="ail-skew-{host.name}">
        <span class="inline-flex" style:rotate="{skew > 0 ? 22 : -22}deg"><Icon name="clock" size={1.15} /></span>{t('hostProblem.skew', { sign: skew > 0 ? '+' : '−', time: durationText(Math.abs(skew)) })}
      </span>
    {/if}
    {#each disk as ail (ail)}
      <span class="ail inline-aligned nowrap weight-650 gap-6 hue on-ground rounded-card pad-0-8" style:--hue="var(--{ail === 'slow' ? 'amber' : 'red-ink'})" data-testid="ail-{ail}-{host.name}"><Icon name="disk" size={1.1} />{t(`hostProblem.${ail}`, { time: durationText(host.disk_slow_ns) })}</span>
    {/each}
    {#each conditions as condition (condition)}
      <span class="ail inline-aligned nowrap weight-650 gap-6 hue on-ground rounded-card pad-0-8" style:--hue="var(--amber)" data-testid="ail-{condition}-{host.name}">{condition}</span>
    {/each}
    {#if brokenGpu}
      <span class="ail inline-aligned nowrap weight-650 gap-6 hue on-ground rounded-card pad-0-8" style:--hue="var(--red-ink)" data-testid="ail-gpu-{host.name}"><Icon name="cross" size={1.1} />{t('hostProblem.gpu')}</span>
    {/if}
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
