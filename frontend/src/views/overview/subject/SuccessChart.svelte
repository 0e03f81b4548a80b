<!-- How many of a Service's requests can succeed, since a little before the story began. -->
<script lang="ts">
  import { beginOf } from '../../../model/stories';
  import { hueOf } from '../../../pictures/figure/tones';
  import { serviceName } from '../../../pictures/services/services';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import { useMap } from '../map.svelte';
  import { piecesOf } from './chart';

  const { service, isNamed = false }: { service: string; isNamed?: boolean } = $props();
  const [LEAST_NS, WITHOUT_STORY_NS, LEAD] = [5e9, 120e9, 1.3];
  const map = useMap();
  const record = $derived(store.table('availability').get(`availability/${service}`));
  const pieces = $derived.by(() => {
    if (!record) return [];
    const readings = store.timeline.history(record.id);
    const nowNs = Math.max(store.second * 1e9, readings.find((each) => each.record === record)?.t ?? 0);
    const story = map.focus?.isStory ? store.story : null;
    const lengthNs = story ? Math.max(LEAST_NS, LEAD * (nowNs - beginOf(story.whole))) : WITHOUT_STORY_NS;
    return piecesOf(
      readings.map(({ t, record }) => ({
        t,
        success: record?.type === 'availability' ? (record.success ?? null) : null,
      })),
      nowNs - lengthNs,
      nowNs,
    );
  });
  const success = $derived(record?.success ?? null);
  const toneOf = (value: number | null) => (value === 100 ? 'ok' : value === 0 ? 'bad' : 'wait');
</script>

{#if record}
  <div class="words chart w-full" data-testid="success" data-success={success} title={t('subject.success.whole')}>
    {#if isNamed}<span class="clip">{t('service.title', { name: serviceName(service) })}</span>{/if}
    <svg class="grow" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      {#each pieces as { from, to, success, before }, at (at)}
        <path class="area" d="M{from} 100V{100 - success}H{to}V100z" />
        <path d="M{from} {100 - before}V{100 - success}H{to}" stroke={hueOf(toneOf(success))} />
      {/each}
    </svg>
    <b class="rigid hue weight-650" style:--hue={hueOf(toneOf(success))}>
      {t('subject.success', { share: success ?? '?' })}
    </b>
  </div>
{/if}

<style>
  .chart {
    gap: 0.4em;
  }

  svg {
    width: 2em;
    min-width: 0;
    height: 0.9em;
    overflow: visible;
  }

  path {
    fill: none;
    stroke-width: 0.15em;
    vector-effect: non-scaling-stroke;
  }

  .area {
    fill: color-mix(in srgb, var(--ok) 16%, transparent);
  }
</style>
