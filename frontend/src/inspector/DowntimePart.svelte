<!-- A time in which a Service was not up: how long, how many requests failed, and its story. -->
<script lang="ts">
  import Facts from '../parts/Facts.svelte';
  import { serviceName, troubleText } from '../pictures/services/services';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { clockText, durationText } from '../text/format';
  import { t } from '../text/index.svelte';
  import WhyPart from './WhyPart.svelte';

  const { id }: { id: string } = $props();
  /** A fast run records its changes a little after they happen. */
  const SHOWN_AFTER_NS = 2e9;
  const record = $derived(store.table('downtime').get(id));
  const second = (ns: number) => clockText(ns).slice(0, 8);
</script>

{#if record}
  <section>
    <h3 data-testid="inspector-title">{t('service.title', { name: serviceName(record.service, 63) })}</h3>
    <p class="muted">{troubleText(record)}</p>
  </section>
  <Facts>
    <dt>{t('service.when')}</dt>
    <dd class="mono">{second(record.from_ns)} – {record.until_ns === null ? '' : second(record.until_ns)}</dd>
    <dt>{t('service.length')}</dt>
    <dd data-testid="downtime-length">
      {record.until_ns === null
        ? t('story.soFar', { time: durationText(Math.max(0, store.second * 1e9 - record.from_ns)) })
        : durationText(record.until_ns - record.from_ns)}
    </dd>
    {#if record.failed > 0}<dt>{t('service.requests')}</dt>
      <dd>{t('apps.failed', { count: record.failed })}</dd>{/if}
  </Facts>
  <WhyPart address={id.replace('/', ':')} state={record.until_ns} />
  <div class="flex wrapping gap-8">
    {#if record.from_ns >= store.horizonNs}<button
        class="button"
        data-testid="downtime-begin"
        onclick={() =>
          store.scrubTo(
            record.from_ns + Math.min(SHOWN_AFTER_NS, ((record.until_ns ?? Infinity) - record.from_ns) / 2),
          )}
      >
        {t('service.toBeginning')}
      </button>{/if}
    <button class="button" onclick={() => route.choose({ kind: 'object', id: `object/services/${record.service}` })}>
      {t('service.open')}
    </button>
  </div>
{:else}
  <p class="muted">{t('inspect.gone')}</p>
{/if}
