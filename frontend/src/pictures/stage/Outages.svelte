<script lang="ts">
  import { access } from '../../state/access.svelte';
  import { faultPanel } from '../../state/panel.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { localize } from '../../text/index.svelte';

  /** Lists what the cluster cannot do at present. `why`: with reasons, in the panel; otherwise above the stage, if the panel shows something else. */
  const { why = false }: { why?: boolean } = $props();
  const found = $derived([...store.table('outage').values()]);
</script>

{#if found.length > 0 && access.may('why') && (why || !settings.panel || faultPanel.open || route.choice)}
  <ul class={['grid gap-8', { brief: !why }]} data-still data-testid={why ? 'outages' : 'outages-brief'}>
    {#each found as outage (outage.id)}
      <li class="notice grid keep-words leading-wide gap-6" data-kind={outage.kind} title={why ? undefined : localize(outage.why)}>
        <Icon name="hang" size={1.1} />
        <span><b class="weight-650">{localize(outage.what)}</b>{#if why}{' '}{localize(outage.why)}{/if}</span>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    grid-template-columns: 1.3rem minmax(0, 1fr);
  }

  li :global(svg) {
    margin-top: var(--space-2);
    color: var(--amber);
  }

  .brief {
    position: absolute;
    z-index: 3;
    right: 8.5rem;
    top: 0.2rem;
    width: max-content;
    max-width: max(60%, 100% - 31rem);
    gap: var(--space-4);
  }

  .brief li {
    padding: var(--space-2) var(--space-12);
  }

  .brief span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
