<script lang="ts">
  import { openMenu } from '../../../state/menu.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import { iconOf, type IconName } from '../../../parts/icons';
  import { hostUp } from '../../../parts/names';
  import { route } from '../../../state/route.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { localize, t } from '../../../text/index.svelte';
  import { nameOf } from '../naming';
  import { podLook } from '../pods';

  const { kind, id }: { kind: 'component' | 'host' | 'pod'; id: string } = $props();
  const component = $derived(kind === 'component' ? store.table('component').get(id) : undefined);
  const host = $derived(kind === 'host' ? store.table('host').get(`host/${id}`) : undefined);
  const pod = $derived(kind === 'pod' ? store.table('pod').get(`pod/${id}`) : undefined);
  const node = $derived(kind === 'host' ? store.table('node').get(`node/${id}`) : undefined);
  const icon = $derived<IconName>(component ? iconOf(component.name) : kind === 'pod' ? 'objects' : 'node');
  const second = $derived(component ? id : pod ? `${pod.namespace}/${pod.name}` : (host?.ip ?? ''));

  const state = $derived.by((): { word: string; tone: 'ok' | 'red-ink' | 'amber' | 'muted'; mark: IconName; since: number | null } => {
    if (pod) {
      const look = podLook(pod);
      const tone = look === 'running' ? 'ok' : look === 'failed' || look === 'off' ? 'red-ink' : look === 'starting' || look === 'pending' || look === 'unready' || look === 'hung' ? 'amber' : 'muted';
      const mark: IconName = tone === 'ok' ? 'tick' : tone === 'red-ink' ? 'cross' : look === 'hung' ? 'hang' : 'arc';
      return { word: [...new Set([t(`pod.${look}`), pod.status])].join(' · '), tone, mark, since: null };
    }
    if (component) {
      const now = hostUp(component.host) ? component.state : 'down';
      const running = now === 'running';
      return { word: t(`state.${now}`), tone: running ? 'ok' : now === 'hung' ? 'amber' : 'red-ink', mark: running ? 'tick' : now === 'hung' ? 'hang' : 'cross', since: component.since_ns };
    }
    if (host && !host.up) return { word: t('state.down'), tone: 'red-ink', mark: 'cross', since: null };
    if (node) {
      const ready = node.ready === 'True';
      return { word: t(ready ? 'node.ready' : 'node.notReady'), tone: ready ? 'ok' : 'red-ink', mark: ready ? 'tick' : 'cross', since: node.ready_since_ns };
    }
    return { word: t('state.up'), tone: 'ok', mark: 'tick', since: null };
  });
  const chosen = $derived(route.choice?.kind === kind && route.choice.id === id);
  const raft = $derived(component?.name === 'etcd' ? store.table('raft').get(`raft/${id}`) : undefined);
  const leads = $derived(component?.leader ?? null);
</script>

<header class={['line-bottom on-card-high', { problem: state.tone === 'red-ink' }]}>
 <div class="line aligned gap-12">
  <span class="text-brass"><Icon name={icon} size={1.9} /></span>
  <h2 class="nowrap overflow-hidden shrink" data-testid="inside-name">{nameOf({ kind, id })}</h2>
  <span class="mono muted clip">{second}</span>
  <span class="right aligned rigid push-end gap-8">
    {#if leads !== null && state.tone === 'ok'}
      <span class="state button edged" style:--hue="var(--{leads ? 'brass' : 'muted'})">{#if leads}<Icon name="star" size={1} fill />{/if}{raft ? t(`raft.${raft.role}`) : t(leads ? 'state.leader' : 'state.standby')}</span>
    {/if}
    <span class="state button edged" style:--hue="var(--{state.tone})" data-testid="inside-state"><Icon name={state.mark} size={1} />{state.word}{#if state.since !== null}<span class="muted weight-400">{secondsText(store.second * 1e9 - state.since)}</span>{/if}</span>
    <button class="button" aria-pressed={chosen} onclick={() => route.choose(chosen ? null : { kind, id })}><Icon name="eye" size={1.1} />{t('act.inspect')}</button>
    <button class="button" aria-label={t('act.menu', { name: nameOf({ kind, id }) })} title={t('act.menu', { name: nameOf({ kind, id }) })} onclick={(event) => openMenu(event, { kind, id })}><Icon name="bolt" size={1.1} /></button>
  </span>
 </div>
  {#if component && state.tone !== 'ok'}<p class="why flex wrapping text-red gap-0-16 above-6">{t(state.tone === 'amber' ? 'inside.hangs' : 'inside.ended')}{#if component.reason}<span class="mono">{localize(component.reason)}</span>{/if}</p>{/if}
</header>

<style>
  header {
    padding: var(--space-8) var(--space-24);
  }

  .line {
    min-height: 2.5rem;
  }

  .line > .mono {
    flex: 1 100 0;
  }

  .problem {
    background: color-mix(in srgb, var(--red) 12%, var(--card-high));
  }

  h2 {
    min-width: 5rem;
    text-overflow: ellipsis;
  }

  .state {
    border-color: color-mix(in srgb, var(--hue) 55%, var(--line));
    color: var(--hue);
    background: none;
    cursor: default;
  }
</style>
