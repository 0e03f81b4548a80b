<script lang="ts">
  import { RUNTIMES } from '../../../parts/runtimes';
  import Icon from '../../../parts/Icon.svelte';
  import LongName from '../../../parts/LongName.svelte';
  import { route } from '../../../state/route.svelte';
  import { store } from '../../../state/store.svelte';
  import { durationText, secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import { open } from '../opened.svelte';
  import PodMismatch from '../PodMismatch.svelte';
  import ContainerCard from './ContainerCard.svelte';
  import { chooseObject } from './goto';
  import { Items, processesOf } from './items';
  import LoopCard from './LoopCard.svelte';
  import { loopsOf } from './loops';
  import PodActivity from './PodActivity.svelte';
  import Section from './Section.svelte';

  const { id }: { id: string } = $props();
  const pod = $derived(store.table('pod').get(`pod/${id}`));
  const node = $derived(pod?.node ?? '');
  const interior = $derived(store.table('interior'));
  const detail = $derived(new Items(interior.values(), `pod/${id}`).one('pod-detail'));
  const runtime = $derived(new Items(interior.values(), `${node}/${RUNTIMES.find((name) => store.table('component').has(`${node}/${name}`)) ?? ''}`));
  const worker = $derived(new Items(interior.values(), `${node}/kubelet`).parts('pod-worker').find((part) => part.uid === id));
  const sandboxes = $derived(runtime.parts('sandbox').filter((part) => part.uid === id));
  const sandbox = $derived(sandboxes.find((part) => part.state === 'ready') ?? sandboxes.at(-1));
  const images = $derived(new Map(runtime.parts('image').map((image) => [image.image, image])));
  const loops = $derived((pod ? processesOf(pod) : []).flatMap((process) => loopsOf(new Items(interior.values(), process))));
  const ORDER = ['PodScheduled', 'PodReadyToStartContainers', 'Initialized', 'ContainersReady', 'Ready'];
  const place = (type: string) => (ORDER.indexOf(type) + 100) % 100;
  const conditions = $derived(Object.entries(detail?.conditions ?? {}).sort(([a], [b]) => place(a) - place(b)));
  const reasons = $derived.by(() => {
    const found = new Map<string, string[]>();
    for (const [type, status] of conditions) {
      const reason = detail?.reasons[type];
      if (status !== 'True' && reason) found.set(reason, [...(found.get(reason) ?? []), type]);
    }
    return [...found];
  });
  const ago = (ns: number) => t('node.ago', { time: secondsText(store.second * 1e9 - ns) });
  const owner = $derived(pod?.owner?.split('/') ?? []);
  const resourceOf = (kind: string) => `${kind.toLowerCase()}s`;
</script>

{#if pod}
  <div class="stacked">
    <PodMismatch {pod} />
    {#if pod.message && !reasons.some(([reason]) => reason.includes(pod.message.slice(0, 60)))}<p class="notice">{pod.message}</p>{/if}
    <ul class="toolbar" aria-label={t('inside.conditions')}>
      {#each conditions as [type, status] (type)}
        <li class={['tag', { yes: status === 'True' }]} title={detail?.reasons[type] ?? ''}>
          <Icon name={status === 'True' ? 'tick' : 'arc'} size={1.1} /><b class="mono">{type}</b><span class="sr">{status}</span>
        </li>
      {/each}
    </ul>
    {#each reasons as [reason, types] (reason)}<p class="notice"><b class="mono">{types.join(', ')}</b> {reason}</p>{/each}

    <dl class="facts grid">
      <div><dt class="muted">{t('inspect.node')}</dt><dd class="break-anywhere">{#if node}<button class="link mono" onclick={() => open({ kind: 'host', id: node })}>{node}</button>{:else}{t('inside.noNode')}{/if}</dd></div>
      <div><dt class="muted">{t('inspect.owner')}</dt><dd class="break-anywhere">{#if pod.owner}<button class="link mono" onclick={() => chooseObject(resourceOf(owner[0]!), `${pod.namespace}/${owner[1]}`)}>{pod.owner}</button>{:else}–{/if}</dd></div>
      <div><dt class="muted">{t('inspect.decision')}</dt><dd class="break-anywhere">{#if pod.decision}<button class="link" onclick={() => route.choose({ kind: 'decision', id: pod.decision! })}>{t('inspect.openDecision')}</button>{:else}–{/if}</dd></div>
      <div><dt class="muted">{t('inside.worker')}</dt><dd class="break-anywhere">{#if worker}<span class="mono">{worker.state}</span> <span class="muted">{ago(worker.since_ns)}</span>{:else}{t('inside.noWorker')}{/if}</dd></div>
      {#if detail}
        <div><dt class="muted">{t('inside.qos')}</dt><dd class="mono break-anywhere">{detail.qos || '–'}</dd></div>
        <div><dt class="muted">{t('inside.restartPolicy')}</dt><dd class="mono break-anywhere">{detail.restart_policy}</dd></div>
        <div><dt class="muted">{t('inside.grace')}</dt><dd class="break-anywhere">{secondsText(detail.grace_s * 1e9)}</dd></div>
        <div><dt class="muted">{t('inside.serviceAccount')}</dt><dd class="mono break-anywhere">{detail.service_account || '–'}</dd></div>
      {/if}
    </dl>

    <PodActivity {pod} />
    {#if loops.length > 0}
      <Section title={t('inside.loops')} note={loops.length} hue="green">{#each loops as loop, i (i)}<LoopCard {loop} />{/each}</Section>
    {/if}

    <div class={['card sandbox grid gap-16', { none: !sandbox, stopped: sandbox && sandbox.state !== 'ready' }]} data-testid="sandbox">
      <div class="title flex wrapping items-baseline">
        <h3>{t('inside.sandbox')}</h3>
        {#if sandbox}
          <b class="mono ip text-18" data-part="network">{sandbox.ip || pod.ip || '–'}</b>
          <span class="mono muted">{sandbox.sandbox}</span>
          <span>{t(`inside.sandbox.${sandbox.state === 'ready' ? 'ready' : 'stopped'}`)} <span class="muted">{ago(sandbox.since_ns)}</span></span>
          {#if sandbox.handler}<span data-part="handler">{t('inside.handler')} <b class="mono">{sandbox.handler}</b></span>{/if}
          {#if sandbox.network_ns !== null}<span class="muted">{t('inside.cni', { time: durationText(sandbox.network_ns) })}</span>{/if}
        {:else}<span class="muted">{t('inside.noSandbox')}</span>{/if}
      </div>
      <div class="containers grid gap-16">
        {#each pod.containers as container (container.name)}
          {const own = $derived(sandbox?.containers.filter((each) => each.name === container.name).sort((a, b) => b.attempt - a.attempt)[0])}
          <ContainerCard
            {container}
            runtime={own}
            image={own ? images.get(own.image) : undefined}
            asks={detail?.requests[container.name] ?? ''}
            limits={detail?.limits?.[container.name] ?? ''}
            uses={detail?.uses?.[container.name] ?? ''}
            specs={detail?.probes.filter((probe) => probe.container === container.name) ?? []}
            found={worker?.probes.filter((probe) => probe.container === container.name) ?? []}
            mounts={detail?.volumes.flatMap((volume) => volume.mounts.filter((mount) => mount.startsWith(`${container.name}:`)).map((mount) => ({ volume: volume.name, path: mount.slice(container.name.length + 1) }))) ?? []}
          />
        {/each}
      </div>
    </div>

    {#if detail && detail.volumes.length > 0}
      <Section title={t('inside.volumes')} note={detail.volumes.length} hue="green" part="volumes">
        <ul class="volumes">
          {#each detail.volumes as volume (volume.name)}<li class="grid break-anywhere pad-4-0"><b class="mono">{volume.name}</b><span class="mono">{volume.source}</span><span class="muted mono"><LongName text={volume.mounts.join(', ') || t('inside.notMounted')} /></span>{#if volume.state}<span class={['state text-amber from-second', { whole: volume.state === 'published' }]} data-testid="volume-state">{t(`inside.volume.${volume.state}`)}</span>{/if}</li>{/each}
        </ul>
      </Section>
    {/if}
  </div>
{/if}

<style>
  .toolbar li {
    border: var(--stroke) dashed var(--amber);
    color: var(--amber);
  }

  .toolbar .yes {
    border: var(--stroke) solid var(--ok);
    color: var(--ok);
  }

  .facts {
    grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr));
    gap: var(--space-12) var(--space-24);
  }

  .sandbox {
    border: var(--stroke-strong) solid var(--orange);
    background: color-mix(in srgb, var(--orange) 6%, var(--card));
  }

  .none {
    border: var(--stroke-strong) dotted var(--amber);
    background: none;
  }

  .stopped {
    border: var(--stroke-strong) dashed var(--grey);
    background: none;
  }

  .title {
    gap: var(--space-4) var(--space-24);
  }

  .ip {
    color: var(--orange);
  }

  .containers {
    grid-template-columns: repeat(auto-fit, minmax(24rem, 1fr));
  }

  .volumes .whole {
    color: var(--ok);
  }

  .volumes li {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) minmax(0, 1.4fr);
    column-gap: var(--space-16);
  }
</style>
