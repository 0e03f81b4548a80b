<script lang="ts">
  import type { ComponentRecord } from '../../wire';
  import Icon from '../../parts/Icon.svelte';
  import { componentName, hostUp } from '../../parts/names';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { openMenu } from '../../state/menu.svelte';
  import HostProblems from './HostProblems.svelte';
  import { justRepaired } from './justRepaired.svelte';
  import { rem } from './units';
  import { CLOUD_MANAGER } from './folded';
  import { type ComponentBox, hasRoomForAddress, type HostLook } from './layout';
  import LogStrip from './LogStrip.svelte';

  const { box, look, record }: { box: ComponentBox; look: HostLook; record: ComponentRecord } = $props();

  const raft = $derived(record.name === 'etcd' ? store.table('raft').get(`raft/${record.id}`) : undefined);
  const up = $derived(hostUp(record.host));
  const state = $derived(up ? record.state : 'down');
  const mark = $derived(state === 'hung' || state === 'running' ? 'hang' : 'cross');
  const leads = $derived(state === 'running' && (raft ? raft.role === 'leader' : record.leader === true));
  const small = $derived(look === 'worker' || (look === 'control-plane' && record.name === 'kubelet'));
  const role = $derived.by(() => {
    if (state !== 'running') return t(`state.${state}`);
    if (raft) return t(`raft.${raft.role}`);
    if (record.blocked && !record.leader) return t('state.blocked');
    if (record.leader !== null) return t(record.leader ? 'state.leader' : 'state.standby');
    return '';
  });
  const hue = $derived(record.name === 'etcd' ? 'var(--violet)' : small ? 'transparent' : 'var(--blue)');
  // Only the role's icon is shown: the card is narrow, or its host says that it is down.
  const tiny = $derived((state === 'down' && look === 'control-plane') || (box.slim && box.w < (record.name === CLOUD_MANAGER || record.name === 'kube-apiserver' ? 240 : record.leader === null || record.name === 'etcd' ? 132 : 176)));
  // So low that the role's icon is in the corner.
  const flat = $derived(record.leader !== null && !box.slim && box.h / box.k < 40);
  const name = $derived.by(() => {
    if (record.name === 'kube-apiserver' && box.w < (role ? 260 : box.slim ? 152 : 232)) return record.name.replace('kube-', '');
    if (record.name === CLOUD_MANAGER && box.w < 184) return t('cloud.slim');
    return box.slim && record.name === 'registry' ? t('registry.slim') : componentName(record);
  });
  const address = $derived(store.table('host').get(`host/${record.host}`)?.ip ?? '');
  const healed = justRepaired(() => state !== 'running');
  const bare = $derived(look === 'client' || look === 'load-balancer' || look === 'outside');
  const host = $derived(bare ? store.table('host').get(`host/${record.host}`) : undefined);
  const chosen = $derived(route.choice?.kind === 'component' && route.choice.id === record.id);
  const kind = $derived(raft ? 'etcd' : small ? 'chip' : record.leader !== null ? 'manager' : look === 'load-balancer' ? 'balancer' : 'plain');
</script>

<button
  class={['component stage-card', kind, look, 'column gap-2 leading-tight', { leads, slim: box.slim, flat, chosen, healed: healed.now }]}
  data-component={record.id}
  data-state={state}
  data-testid="component-{record.id}"
  style:transform="translate({rem(box.x)}, {rem(box.y)}){box.k === 1 ? '' : ` scale(${box.k})`}"
  style:width={rem(box.w / box.k)}
  style:height={rem(box.h / box.k)}
  style:--hue={hue}
  onclick={() => route.choose({ kind: 'component', id: record.id })}
  oncontextmenu={(event) => openMenu(event, { kind: 'component', id: record.id })}
>
  <span class="sr">{record.host}</span>
  {#if kind === 'etcd' && raft}
    <span class="row aligned between min-w-0 gap-8">
      <span class="name clip aligned weight-650 gap-4">{name}</span>
      <span class="role inline-aligned min-w-0 nowrap muted gap-4">{#if leads}<Icon name="star" size={1} fill />{:else if state !== 'running'}<Icon name={mark} size={1} />{/if}<span class={['clip', { sr: tiny }]} title={role}>{role}</span></span>
    </span>
    {#if box.slim}
      <span class="clip muted">{t('raft.term', { term: raft.term })}</span>
      <span class="clip muted">{t('etcd.commit', { commit: raft.commit })}</span>
    {:else}
      <span class="row rigid clip aligned between min-w-0 gap-8 muted">{t('raft.termCommit', { term: raft.term, commit: raft.commit })}</span>
      {#if box.h >= 76}<LogStrip {raft} />{/if}
    {/if}
  {:else if kind === 'manager'}
    <span class="name clip aligned weight-650 gap-4">{name}</span>
    <span class="role inline-aligned min-w-0 nowrap muted gap-4">{#if leads}<Icon name="star" size={0.95} fill />{:else if state !== 'running'}<Icon name={mark} size={0.95} />{/if}<span class={['clip', { sr: tiny || flat }]}>{role}</span></span>
  {:else if kind === 'chip'}
    {#if look === 'control-plane' && box.w < 56}<Icon name="kubelet" size={1.1} /><span class="sr">{name}</span>{:else}<span class="name clip aligned weight-650 gap-4">{name}</span>{/if}
    {#if state === 'crashed' || state === 'hung'}<span class="badge absolute circle"><Icon name={mark} size={0.85} /></span>{/if}
  {:else if kind === 'balancer'}
    {#if box.h > 60 || box.slim}<Icon name="load-balancer" size={1.4} />{/if}
    <span class={['name clip aligned weight-650 gap-4', { sr: box.slim }]}>{name}</span>
    <span class={['mono clip muted', { sr: box.h <= 60 && (box.slim || state === 'running') }]}>{#if state === 'running'}{address}{:else}{role}{/if}</span>
  {:else}
    <span class="row aligned between min-w-0 gap-8">
      <span class="name clip aligned weight-650 gap-4">{name}</span>
      {#if role}<span class="role inline-aligned min-w-0 nowrap muted gap-4"><Icon name={mark} size={0.95} /><span class={['clip', { sr: tiny }]} title={role}>{role}</span></span>
      {:else if record.name === 'kube-apiserver' && !box.slim}<span class={['count flex nowrap muted', { 'two-lines': box.w < 320 }]}><span>{t('api.requests')}</span> <span class="mono">{record.requests}</span></span>{/if}
    </span>
    {#if (look === 'client' || look === 'outside') && hasRoomForAddress(box, look)}<span class="clip mono muted">{address}</span>{/if}
  {/if}
  {#if host}<HostProblems {host} />{/if}
</button>

<style>
  .component {
    justify-content: center;
    padding: 0.25rem 0.75rem;
    background: var(--chip);
    box-shadow: var(--shadow-side) var(--hue);
  }

  .component:where(:hover) {
    border-color: var(--line-strong);
    background: var(--card-high);
  }

  .etcd {
    justify-content: space-between;
    padding: 0.3rem 0.75rem;
  }

  .etcd.slim {
    padding: 0.35rem 0.35rem 0.4rem 0.65rem;
  }

  .slim .row {
    gap: var(--space-4);
  }

  .count {
    align-items: baseline;
    column-gap: var(--space-4);
    line-height: 1;
  }

  .two-lines {
    flex-direction: column;
    align-items: flex-end;
    margin-block: -0.25rem;
  }

  .manager {
    padding: 0.2rem 0.2rem 0.2rem 0.65rem;
  }

  .manager.slim {
    flex-direction: row;
    align-items: center;
    justify-content: space-between;
    padding-right: 0.4rem;
  }

  .flat .role,
  .badge {
    position: absolute;
    right: -0.4rem;
    top: -0.45rem;
    border-radius: 50%;
    background: var(--chip);
  }

  .badge {
    padding: 0.1rem;
    background: var(--red);
    color: var(--on-red);
  }

  .chip {
    align-items: center;
    padding: 0 0.1rem;
    letter-spacing: -0.02em;
    box-shadow: none;
  }

  .chip .name {
    max-width: 100%;
    font-size: var(--text-16);
    font-weight: 550;
  }

  .balancer {
    align-items: center;
    border-radius: var(--radius-card);
    background: var(--card);
    box-shadow: none;
  }

  .balancer .name {
    font-size: var(--text-18);
  }

  .client,
  .outside {
    background: var(--card);
  }

  .outside {
    padding: 0.2rem 0.4rem 0.2rem 0.6rem;
    --hue: var(--orange) !important;
  }

  .leads,
  [data-state='crashed'],
  [data-state='down'] {
    --told: var(--brass);
    border-color: var(--told);
    border-width: var(--stroke-strong);
  }

  [data-state='crashed'],
  [data-state='down'] {
    --told: var(--red-ink);
    border-color: var(--red);
    background: color-mix(in srgb, var(--red) 15%, var(--card));
  }

  [data-state='hung'] {
    --told: var(--amber);
    border: var(--stroke-strong) dashed var(--amber);
    background: color-mix(in srgb, var(--amber) 10%, var(--card));
  }

  :is(.leads, [data-state='crashed'], [data-state='down'], [data-state='hung']) .role,
  :is([data-state='crashed'], [data-state='down']).chip .name {
    color: var(--told);
    font-weight: 650;
  }

  .chip[data-state='down'] {
    border-width: var(--stroke);
    border-color: color-mix(in srgb, var(--red) 45%, var(--line));
  }

  [data-state='stopped'] {
    border-style: dashed;
    border-color: var(--grey);
    color: var(--muted);
  }
</style>
