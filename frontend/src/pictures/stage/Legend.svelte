<script lang="ts">
  import Glyph from '../../parts/Glyph.svelte';
  import { t } from '../../text/index.svelte';
  import type { Protocol } from '../../wire';
  import type { Box } from './layout';
  import { rem } from './units';

  const { box }: { box: Box } = $props();
  const ALL: Protocol[] = ['api', 'watch', 'etcd', 'raft', 'cri', 'traffic'];
  const shown = $derived(box.h >= 158 ? ALL : ALL.slice(0, 5));
</script>

<ul class="legend grid muted gap-2 absolute no-pointer" aria-label={t('protocol.legend')} style:left={rem(box.x)} style:top={rem(box.y)} style:width={rem(box.w)}>
  {#each shown as protocol (protocol)}
    <li class="aligned gap-8"><Glyph {protocol} size={1} />{t(protocol === 'cri' ? 'protocol.ofNodes' : `protocol.${protocol}`)}</li>
  {/each}
</ul>

<style>
  .legend {
    padding-left: var(--space-16);
  }
</style>
