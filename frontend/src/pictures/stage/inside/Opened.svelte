<script lang="ts">
  import { filled } from './fill';
  import Handshakes from './Handshakes.svelte';
  import Head from './Head.svelte';
  import HostInside from './HostInside.svelte';
  import PodInside from './PodInside.svelte';
  import { insideOf } from './registry';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';

  const { kind, id }: { kind: 'component' | 'host' | 'pod'; id: string } = $props();
  const Body = $derived(kind === 'component' ? insideOf(store.table('component').get(id)?.name ?? '') : kind === 'host' ? HostInside : PodInside);
  let zoom = $state(1);
  const fill = filled((value) => (zoom = value));
</script>

<article class="inside grid h-full" data-testid="inside" data-kind={kind} data-of={id}>
  <Head {kind} {id} />
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body scroll page" tabindex="0" role="region" aria-label={t('inside.contents')} {@attach fill}>
    <div class="content" style:zoom>
      <Body {id} />
      <!-- An API server places them itself. -->
      {#if kind === 'component' && !id.endsWith('/kube-apiserver')}<div class="handshakes"><Handshakes of={id} /></div>{/if}
    </div>
  </div>
</article>

<style>
  .inside {
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }

  .handshakes:has(> :global(*)) {
    margin-top: var(--space-16);
  }

  .body {
    container-type: size;
  }

  .content {
    container: inside / inline-size;
  }
</style>
