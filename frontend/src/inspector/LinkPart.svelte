<script lang="ts">
  import { store } from '../state/store.svelte';
  import { durationText } from '../text/format';
  import { t } from '../text/index.svelte';
  import FaultSliders from './faults/FaultSliders.svelte';
  import Actions from './Actions.svelte';

  const { id }: { id: string } = $props();
  const link = $derived(store.table('link').get(id));
  const [a, b] = $derived(id.replace('link/', '').split('|'));
  const word = $derived.by(() => {
    if (!link || link.cut === 'no') return t('link.whole');
    if (link.cut === 'both') return t('link.cut');
    const [from, to] = link.cut === 'a-to-b' ? [link.a, link.b] : [link.b, link.a];
    return t('link.cutOneWay', { from, to });
  });
</script>

<section>
  <h3 data-testid="inspector-title">{id.replace('link/', '').replace('|', ' – ')}</h3>
  <p class="muted">{t('inspect.link')} · {word}</p>
  {#if link && link.slow_ns > 0}<p>{t('link.slow', { time: durationText(link.slow_ns) })}</p>{/if}
  {#if link && link.drop > 0}<p>{t('link.drop', { percent: Math.round(link.drop * 100) })}</p>{/if}
</section>
{#if a && b}<section><FaultSliders host={a} peer={b} /></section>{/if}
<Actions choice={{ kind: 'link', id }} />
