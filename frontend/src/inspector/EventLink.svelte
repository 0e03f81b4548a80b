<script lang="ts">
  import Glyph from '../parts/Glyph.svelte';
  import { eventTitle } from '../parts/eventTitle';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import type { EventBrief } from '../wire';

  const { brief }: { brief: EventBrief } = $props();
  const later = $derived(brief.t_ns > store.ns);
</script>

<button class={['brief flex w-full break-anywhere text-start gap-8', { later }]} data-event={brief.event} onclick={() => route.choose({ kind: 'event', id: brief.event })}>
  <span class="glyph min-w-0"><Glyph protocol={brief.protocol} size={0.9} hollow={later} /></span>
  <span class="min-w-0">{eventTitle(brief)}{#if later}{' '}<span class="text-brass min-w-0">{t('inspect.later')}</span>{/if}</span>
</button>

<style>
  .later {
    color: var(--muted);
  }

  .brief:hover {
    color: var(--blue);
  }

  .glyph {
    padding-top: var(--space-4);
  }
</style>
