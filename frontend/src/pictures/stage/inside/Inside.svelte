<script lang="ts">
  import '../../../text/later';
  import { t } from '../../../text/index.svelte';
  import type { Box } from '../layout';

  interface Props {
    kind: 'component' | 'host' | 'pod';
    /** A component's id, a host's name, a Pod's uid. */
    id: string;
    /** Its card on the stage in stage units; null if there is none at the moment. */
    box: Box | null;
    /** Pixels per stage unit. */
    scale: number;
  }

  // The frame has a fixed size; the camera only moves the stage behind it.
  const { kind, id }: Props = $props();
  const loading = import('./Opened.svelte');
</script>

{#await loading then { default: Opened }}
  <Opened {kind} {id} />
{:catch}
  <p class="empty muted" role="alert">{t('app.failed')}</p>
{/await}
