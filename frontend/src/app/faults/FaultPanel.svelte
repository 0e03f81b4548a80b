<script lang="ts">
  import IconButton from '../../parts/IconButton.svelte';
  import { onMount } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { attempt, fault, heal } from '../../actions/actions';
  import { activate } from '../../actions/menus/click.svelte';
  import { groupOf } from '../../actions/menus/groups';
  import { followOffers } from '../../inspector/actions/offers.svelte';
  import { anchorOf, CLUSTER } from '../../state/menu.svelte';
  import { inThePresent } from '../../actions/branches';
  import { type Choice, route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { activeFaults, faultText } from '../../actions/faults/active';
  import type { FaultRequest } from '../../wire';
  import { faultPanel } from '../../state/panel.svelte';
  import FaultSliders from '../../inspector/faults/FaultSliders.svelte';
  import { isMomentary, undoOf, watchText } from '../../actions/faults/requests';
  import SplitHosts from './SplitHosts.svelte';

  let seed = $state(1);
  let wild = $state(false);
  let peer = $state('');
  let region = $state<HTMLElement>();

  // For the keyboard: the focus moves into the panel, and back when it closes.
  onMount(() => {
    const [own, before] = [region!, document.activeElement];
    own.focus({ preventScroll: true });
    own.addEventListener('keydown', leave);
    return () => {
      const left = document.activeElement === document.body || own.contains(document.activeElement);
      if (left && before instanceof HTMLElement) before.focus({ preventScroll: true });
    };
  });

  const hosts = $derived([...store.table('host').values()].sort((a, b) => (a.role === b.role ? a.order - b.order : a.role < b.role ? -1 : 1)));
  const components = $derived([...store.table('component').values()].filter((part) => part.name !== 'kubectl'));
  const chaos = $derived(store.table('chaos').get('chaos'));
  const broken = $derived(activeFaults());
  const choice = $derived<Choice | null>(
    faultPanel.target === '' ? null : faultPanel.target.includes('/') ? { kind: 'component', id: faultPanel.target } : { kind: 'host', id: faultPanel.target },
  );
  const offers = followOffers(() => choice ?? CLUSTER);
  const actions = $derived(groupOf(choice ?? CLUSTER, offers.value ?? []).actions.filter(({ faults, icon, id }) => faults && icon !== 'heal' && !id.startsWith('cut-link')));
  /** A machine that was deleted has no clock, disk or links. */
  const existing = $derived(hosts.filter(({ deleted }) => !deleted));
  const host = $derived(choice?.kind === 'host' && existing.some(({ name }) => name === choice.id) ? choice.id : '');
  const peers = $derived(existing.filter((other) => other.name !== host));

  // The target follows what is selected on the stage.
  $effect(() => {
    const chosen = route.choice;
    if (chosen?.kind === 'component' || chosen?.kind === 'host') faultPanel.target = chosen.id;
  });
  $effect(() => {
    if (!peers.some((other) => other.name === peer)) peer = peers[0]?.name ?? '';
  });

  function undo(request: FaultRequest): void {
    const repair = undoOf(request);
    if (repair) void fault(repair);
  }

  function leave(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || faultPanel.cutting) return;
    faultPanel.open = false;
    event.stopPropagation();
  }

  function setChaos(on: boolean): void {
    void attempt(inThePresent((run) => run.chaos({ on, seed, wild })));
  }
</script>

<div class="scroll grid content-start h-full gap-16 one-column page" role="region" tabindex="-1" bind:this={region} aria-label={t('faults.title')} data-testid="fault-panel">
  <header class="toolbar between">
    <h2 class="text-20">{t('faults.title')}</h2>
    <IconButton icon="cross" label={t('inspect.close')} onclick={() => (faultPanel.open = false)} />
  </header>

  <section class="grid gap-8 one-column">
    <label class="toolbar">
      <span class="muted">{t('faults.target')}</span>
      <select bind:value={faultPanel.target} data-testid="fault-target">
        <option value="">{t('faults.choose')}</option>
        <optgroup label={t('faults.hosts')}>
          {#each hosts as item (item.id)}<option value={item.name}>{item.name}</option>{/each}
        </optgroup>
        <optgroup label={t('inspect.components')}>
          {#each components as item (item.id)}<option value={item.id}>{item.id}</option>{/each}
        </optgroup>
      </select>
      <button class={['button', { on: faultPanel.cutting }]} aria-pressed={faultPanel.cutting} data-testid="draw-cut" title={t('faults.drawHint')} onclick={() => faultPanel.cut()}><Icon name="cut" size={1.1} />{t('faults.draw')}</button>
    </label>
    {#each actions as action (action.id)}
      <button class={['card fault grid items-center text-start leading-wide', { danger: action.danger }]} data-testid="fault-{action.id}" title={action.hint} onclick={(event) => activate(action, anchorOf(event))}>
        <Icon name={action.icon} size={1.2} />
        <b>{action.label}</b>
        {#if action.hint && choice}<span class="muted">{action.hint}</span>{/if}
      </button>
    {/each}
    {#if host}
      {#key host}<FaultSliders {host} />{/key}
      <label class="toolbar">
        <span class="muted">{t('faults.linkTo')}</span>
        <select bind:value={peer} data-testid="fault-peer">
          {#each peers as item (item.id)}<option value={item.name}>{item.name}</option>{/each}
        </select>
        <button class="button" title={watchText({ fault: 'cut-link', host, peer })} data-testid="fault-cut" onclick={() => void fault({ fault: 'cut-link', host, peer })}>{t('faults.cut')}</button>
        <button class="button" title={watchText({ fault: 'cut-link', host, peer, one_way: true })} onclick={() => void fault({ fault: 'cut-link', host, peer, one_way: true })}>{t('faults.oneWay')}</button>
      </label>
      {#if peer}{#key `${host}|${peer}`}<FaultSliders {host} {peer} />{/key}{/if}
    {/if}
    <SplitHosts hosts={existing} />
  </section>

  <section class="grid gap-8 one-column">
    <h3>{t('faults.chaos')}</h3>
    <p class="muted">{t(wild ? 'faults.wildHint' : 'faults.gentleHint')}</p>
    <div class="toolbar">
      <label>{t('faults.seed')} <input class="mono" type="number" min="0" max="9007199254740991" step="1" bind:value={seed} disabled={chaos !== undefined} data-testid="chaos-seed" /></label>
      <label><input type="checkbox" bind:checked={wild} disabled={chaos !== undefined} />{t('faults.wild')}</label>
      {#if chaos}
        <span class="muted" data-testid="chaos-count">{t('faults.count', { count: chaos.faults })}</span>
        <button class="button primary" data-testid="chaos-end" onclick={() => setChaos(false)}>{t('faults.end')}</button>
      {:else}
        <button class="button" data-testid="chaos-begin" onclick={() => setChaos(true)}><Icon name="bolt" size={1.1} />{t('faults.begin')}</button>
      {/if}
    </div>
  </section>

  <section class="grid gap-8 one-column">
    <h3>{t('faults.now')}</h3>
    {#if broken.length === 0}<p class="muted">{t('faults.nothing')}</p>{/if}
    <ul class="grid gap-6">
      {#each broken as item (item.id)}
        <li class="aligned between gap-16" data-testid="broken-{item.fault}">
          <span>{faultText(item)}</span>
          <button class="button" data-testid="undo" disabled={isMomentary(item.fault)} onclick={() => undo({ ...item.arguments, fault: item.fault })}>{t('faults.undo')}</button>
        </li>
      {/each}
    </ul>
    {#if broken.length > 1}<button class="button heal" data-need="repair" onclick={heal}><Icon name="heal" size={1.1} />{t('top.fault.heal')}</button>{/if}
  </section>
</div>

<style>
  h3 {
    margin-bottom: var(--space-4);
  }

  select {
    flex: 1 1 8rem;
  }

  input[type='number'] {
    width: 6rem;
  }

  .on {
    border-color: var(--red);
    color: var(--red-ink);
  }

  .fault {
    grid-template-columns: auto 1fr;
    gap: 0 var(--space-12);
  }

  .fault .muted {
    grid-column: 2;
  }

  .fault:hover {
    border-color: var(--line-strong);
    background: color-mix(in srgb, var(--blue) 10%, transparent);
  }

  .danger b {
    color: var(--red-ink);
  }
</style>
