<script lang="ts">
  import Glyph from '../../../parts/Glyph.svelte';
  import { shortName } from '../../../parts/names';
  import { route } from '../../../state/route.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import Section from './Section.svelte';

  /** A component without details of its own: its recent flows. */
  const SHOWN = 14;
  const { id }: { id: string } = $props();
  const flows = $derived(
    [...store.table('flow').values()]
      .filter((flow) => flow.subject === id || (flow.kind === 'request' && id.startsWith('client/')))
      .sort((a, b) => b.started_ns - a.started_ns)
      .slice(0, SHOWN),
  );
</script>

<Section title={t('inside.lately', { name: shortName(id) })} hue="blue">
  <ol>
    {#each flows as flow (flow.id)}
      <li><button class="list-row" onclick={() => route.choose({ kind: 'flow', id: flow.flow })}><Glyph protocol="api" /><b class="clip title grow">{flow.title}</b><span class="muted">{t('node.ago', { time: secondsText(store.second * 1e9 - flow.started_ns) })}</span></button></li>
    {:else}<li class="muted">{t('inside.none')}</li>{/each}
  </ol>
</Section>
