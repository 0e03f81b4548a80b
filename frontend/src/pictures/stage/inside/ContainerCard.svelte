<script lang="ts">
  import Facts from '../../../parts/Facts.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import type { ContainerView } from '../../../wire';
  import ImageBar from './ImageBar.svelte';
  import type { PartOf } from './items';
  import Rights from './Rights.svelte';

  interface Props {
    /** The container's state in the API server. */
    container: ContainerView;
    /** The container's state in the runtime. */
    runtime: PartOf<'sandbox'>['containers'][number] | undefined;
    image: PartOf<'image'> | undefined;
    asks: string;
    limits: string;
    uses: string;
    specs: PartOf<'pod-detail'>['probes'];
    found: PartOf<'pod-worker'>['probes'];
    mounts: { volume: string; path: string }[];
  }

  const { container, runtime, image, asks, limits, uses, specs, found, mounts }: Props = $props();
  /** The container has exited, but the API server does not know it yet. */
  const stale = $derived(container.state === 'running' && runtime?.state === 'exited');
  const tone = $derived(stale ? 'grey' : container.state === 'running' ? (container.ready ? 'ok' : 'amber') : /BackOff|Err|Error/.test(container.reason) ? 'red-ink' : container.state === 'terminated' ? 'grey' : 'amber');
  const ago = (ns: number) => t('node.ago', { time: secondsText(store.second * 1e9 - ns) });
  const resultOf = (probe: string) => found.find((result) => result.probe === probe);
</script>

<section class="card column gap-8 edged" style:--hue="var(--{tone})" data-testid="container-{container.name}">
  <h4 class="aligned gap-8 text-18">
    <Icon name={tone === 'ok' ? 'tick' : tone === 'red-ink' ? 'cross' : 'arc'} size={1.2} {tone} />
    <span class="mono clip">{container.name}</span>
    <span class="hue push-end nowrap text-16">{#if stale}{t('truth.belief')}{' '}{/if}{container.reason || t(`inside.state.${container.state}`)}{#if container.state === 'running'}{' · '}{t(container.ready ? 'inside.ready' : 'inside.notReady')}{/if}</span>
  </h4>
  <Facts>
    <dt>{t('inside.inRuntime')}</dt>
    <dd>{#if runtime}{t(`inside.container.${runtime.state as 'running'}`)} <span class="muted">{ago(runtime.since_ns)}</span>{#if runtime.state === 'exited'}{' · '}<span class="mono">{runtime.reason}{runtime.reason === 'host down' ? '' : ` ${runtime.exit_code}`}</span>{/if}{:else}<span class="muted">{t('inside.notThere')}</span>{/if}</dd>
    <dt>{t('inspect.restarts')}</dt>
    <dd class={['mono', { 'text-amber': container.restarts > 0 }]}>{container.restarts}</dd>
    {#if asks}<dt>{t('inside.asks')}</dt><dd class="mono">{asks}</dd>{/if}
    {#if limits}<dt>{t('inside.limits')}</dt><dd class="mono">{limits}</dd>{/if}
    {#if uses && container.state === 'running'}<dt>{t('inside.uses')}</dt><dd class="mono" data-testid="uses" data-part="usage">{uses}</dd>{/if}
    {#if runtime?.setup}<dt>{t('inside.runsAs')}</dt><dd class="mono" data-part="security"><Rights setup={runtime.setup} /></dd>{/if}
  </Facts>
  {#if image}<ImageBar {image} largest={image.size_bytes} />{:else}<p class="mono muted">{container.image} – {t('inside.imageAbsent')}</p>{/if}
  {#if specs.length > 0}
    <ul class="probes" aria-label={t('inside.probes')}>
      {#each specs as spec (spec.probe)}
        {const result = $derived(resultOf(spec.probe))}
        <li class="grid items-center muted gap-0-8 pad-4-0" style:--hue="var(--{!result ? 'muted' : result.success ? 'ok' : 'red-ink'})">
          <Icon name={!result ? 'dots' : result.success ? 'tick' : 'cross'} size={1.05} tone="hue" />
          <b class="hue">{t(`inside.probe.${spec.probe as 'liveness'}`)}</b>
          <span class="mono break-anywhere text-ink">{spec.how}</span>
          <span class="muted">{t('inside.probeEvery', { time: secondsText(spec.period_s * 1e9), failures: spec.failures })}</span>
          <span class={['break-anywhere from-second', { 'text-red': result && !result.success }]}>{#if result}{result.success ? t('inside.probeSince', { time: secondsText(store.second * 1e9 - result.t_ns) }) : result.output}{:else}{t('inside.probeNone')}{/if}</span>
        </li>
      {/each}
    </ul>
  {/if}
  {#if mounts.length > 0}
    <div class="column gap-8" data-part="mounts">
      {#each mounts as mount (mount.path)}
        {const writable = $derived(runtime?.setup?.mounts[mount.path.replace(/(.)\/+$/, '$1')])}
        <p class="aligned wrapping break-anywhere gap-0-8"><span class="mono">{mount.path}</span><span class="muted"><Icon name="chevron" size={0.9} turn={-90} /></span><b class="mono">{mount.volume}</b>{#if writable !== undefined}<span class="muted nowrap">{t(writable ? 'inside.writable' : 'inside.readOnly')}</span>{/if}</p>
      {/each}
    </div>
  {/if}
</section>

<style>
  .probes li {
    grid-template-columns: 1.2rem auto minmax(0, 1fr) auto;
  }
</style>
