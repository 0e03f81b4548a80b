<script lang="ts">
  /** The lecture's diagram: one box for each role, with the messages of the flow in focus, or of a scene's step. */
  import { untrack } from 'svelte';
  import AddShop from '../../actions/AddShop.svelte';
  import BorderView from '../../pictures/figure/BorderView.svelte';
  import BoxView from '../../pictures/figure/BoxView.svelte';
  import Chips from '../../pictures/figure/Chips.svelte';
  import { Fit } from '../../pictures/figure/fit.svelte';
  import Fitted from '../../pictures/figure/Fitted.svelte';
  import { placesOf } from '../../pictures/figure/places';
  import Reserved from '../../pictures/figure/Reserved.svelte';
  import Things from '../../pictures/figure/Things.svelte';
  import { inCallOrder } from '../../pictures/services/services';
  import { access } from '../../state/access.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { route } from '../../state/route.svelte';
  import { store, type Tables } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { player } from '../../player/player.svelte';
  import type { Box, PodRecord } from '../../wire';
  import { Played } from './animation/played.svelte';
  import { exchangesOf } from './arrows';
  import { type Chain, chainOf, clientsOf } from './chain';
  import { DENSITY } from './density';
  import OtherWorkers from './OtherWorkers.svelte';
  import { type Overview, overviewOf, planeChips, type Role, Subjects } from './overview';
  import OverviewArrows from './OverviewArrows.svelte';
  import { isHealthy } from './podChips';
  import ServiceRow from './ServiceRow.svelte';
  import WorkerWait from './WorkerWait.svelte';

  const IDLE_MS = 1500;
  const fit = new Fit();
  let root = $state<HTMLElement>();

  const marks = $derived(player.focus?.marks.join(' ') ?? '');
  const subjects = $derived(new Subjects(marks ? marks.split(' ') : []));
  const density = $derived(Math.max(fit.tightness, fit.upright ? DENSITY.flat : DENSITY.full));
  const isFlat = $derived(density >= DENSITY.flat);
  /** A lesson builds the picture up. What is left out keeps its place. */
  const builds = $derived(subjects.marks.includes('part:only'));
  const isLeftOut = (role: string) => builds && !subjects.hasRole(role);
  const played = new Played();
  /** Not while the control plane is the subject. */
  const isRow = $derived(density >= DENSITY.row && subjects.all && !store.isBehind);
  $effect(() => (player.on ? undefined : untrack(() => store.playMoments())));
  /** The first screen is there: the animation's code can be loaded, before it is needed. */
  let isIdle = $state(false);
  $effect(() => {
    const timer = setTimeout(() => (isIdle = true), IDLE_MS);
    return () => clearTimeout(timer);
  });
  const sinceNs = $derived(player.focus?.since_ns);
  const flow = $derived(route.choice?.kind === 'flow' ? route.choice.id : played.flow);
  const all = <T,>(table: ReadonlyMap<string, T>) => [...table.values()];
  const hopsIn = (tables: Tables) => all(tables.table('hop')).filter((hop) => (sinceNs === undefined ? hop.flow === flow && hop.last_ns >= played.fromNs : hop.last_ns >= sinceNs && subjects.hasRole(hop.source) && subjects.hasRole(hop.target)));
  const stepTables = $derived(player.focus ? store.stepTables : store.endTables);
  const lastHops = $derived(hopsIn(stepTables.at(-1) ?? store));
  const exchanges = $derived(exchangesOf(hopsIn(store).filter((hop) => !played.isComing(hop)), lastHops));
  const busyIn = (tables: Tables) => new Set([...(player.focus ? lastHops : hopsIn(tables)).flatMap(({ source, target }) => [source, target]), ...played.busy]);
  const beganNs = $derived(store.table('flow').get(`flow/${flow}`)?.started_ns);
  /** At the beginning of the step, or of what the arrows show. */
  const podsBefore = $derived(all((player.focus ? stepTables[0] : beganNs === undefined ? undefined : store.tablesAt(beganNs))?.table('pod') ?? new Map<string, PodRecord>()));
  const slotNode = $derived((density < DENSITY.noServices && played.slot?.node) || '');
  const isCard = ({ uid, node }: PodRecord, tables: Tables) => (tables === store ? uid === played.pod && (!node || node === played.slot?.node) : uid === played.slot?.pod);
  const firstChoice = $derived(sinceNs === undefined ? undefined : all((stepTables.at(-1) ?? store).table('moment')).find(({ kind, time_ns }) => kind === 'choice' && time_ns >= sinceNs));
  const isUndecided = $derived(!!firstChoice && !played.moments.some(({ kind }) => kind === 'choice'));
  const overviewIn = (tables: Tables) => overviewOf(
    { hosts: all(tables.table('host')), components: all(tables.table('component')), nodes: all(tables.table('node')), pods: all(tables.table('pod')).filter((pod) => !isCard(pod, tables)), links: all(tables.table('link')), quorum: tables.table('quorum').get('quorum'), isUndecided: isUndecided && tables === store, removed: podsBefore.filter(({ id }) => !tables.table('pod').has(id)) },
    subjects,
    busyIn(tables),
    density,
  );
  // Records change all the time, but seldom in what is drawn here.
  const text = $derived(JSON.stringify(overviewIn(store)));
  const now = $derived(JSON.parse(text) as Overview);
  const allVersions = $derived(stepTables.map(overviewIn));
  const versions = $derived(fit.reserved(allVersions));
  const reservedText = $derived(player.focus ? '' : JSON.stringify(allVersions));
  const roleOf = (role: Role) => (each: Overview) => each.roles[role];

  const chainText = $derived.by(() => {
    const services = player.on || density >= DENSITY.noServices || !access.may('why') ? [] : inCallOrder(store.table('availability').values());
    return services[0] ? JSON.stringify(chainOf(services, clientsOf(services[0].service, store.table('traffic').values(), store.table('pod')), fit.upright)) : '';
  });
  /** A dead watcher's connection stays open for a while. */
  const isRunning = (role: string) => all(store.table('component')).some(({ id, name, state }) => (id === role || name === role) && state === 'running');
  const watchers = $derived(player.on ? '' : all(store.table('watches')).map(({ role }) => role).filter((role) => role in now.roles || now.workers.some(({ frame }) => `${frame.id}/kubelet` === `host:${role}`)).filter(isRunning).join(' '));
  const isEmpty = $derived(fit.tightness < DENSITY.bare && !player.on && !presentation.on && !exercise.record && !now.waiting && [...now.workers.flatMap(({ pods, chips }) => [...pods, ...chips]), ...now.others.flatMap((chips) => chips.slice(1))].length === 0);
  const quorum = $derived(store.table('quorum').get('quorum'));
  const isElecting = $derived((!player.on || (!!player.focus && subjects.hasRole('etcd'))) && store.pace.mode === 'cinematic' && quorum?.state === 'open' && quorum.voters.length > 1);
  let hasElected = $state(false);
  $effect(() => void (hasElected ||= isElecting));
  const extras = $derived(store.table('availability').size + store.table('outage').size + store.table('wait').size + Number(store.isBehind) + Number(!!played.slot));
  const load = $derived(all(store.table('pod')).reduce((sum, pod) => sum + (isHealthy(pod) ? 1 : 3), all(store.table('host')).filter(({ up }) => !up).length + extras));
  /** A worker with many Pods in trouble gets the room that the others' counts leave. */
  const columns = $derived(density >= DENSITY.counts && !fit.upright && !store.prepared ? now.workers.map(({ chips }) => (chips.length > 4 ? '2.4fr' : '1fr')).join(' ') : undefined);
  const outages = $derived(all(store.table('outage')).map(({ what }) => localize(what)).join(' '));
</script>

{#snippet place(name: string, boxOf: (each: Overview) => Box | null | undefined, unseen = false)}
  {#if [now, ...versions].some(boxOf)}
    <div class={name} class:unseen><Reserved now={boxOf(now)} versions={versions.map(boxOf)}>{#snippet children(box)}<BoxView {box} />{/snippet}</Reserved></div>
  {/if}
{/snippet}

{#if store.table('host').size === 0}
  <p class="empty muted">{t('app.loading')}</p>
{:else}
  <Fitted content={text + reservedText + chainText + outages + isEmpty + slotNode + isRow + played.isOn} label={t('view.overview')} most={fit.upright ? 1 : 1.4} {fit} {load} tightens={() => true} tightest={DENSITY.least}>
    <div class="overview relative grid" class:upright={fit.upright} class:tight={density >= DENSITY.bare} class:flat={isFlat} class:low={density >= DENSITY.startingCounted && !played.isOn} class:row={isRow} class:follows={!!played.slot} class:playing={played.isOn} data-testid="overview" data-density={density} bind:this={root}>
      {#if isRow}
        <div class="plane-row"><Chips chips={planeChips(now)} /></div>
      {:else}
        <div class="plane fig-border plain dashed"></div>
        <span class="plane-name muted">{t('caption.controlPlane')}</span>
        {@render place('addons', ({ addons }) => (fit.upright && addons?.chips.every(({ tone }) => tone === 'ok') ? null : addons))}
        {@render place('client grid', ({ client }) => client)}
        <div class="deciders flex">
          {#each ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'] as const as role (role)}{@render place(`${role} grid middle`, roleOf(role), isLeftOut(role))}{/each}
        </div>
        {@render place('api grid', roleOf('kube-apiserver'))}
        {@render place('etcd grid', roleOf('etcd'), isLeftOut('etcd'))}
      {/if}
      {@render place('waiting', ({ waiting }) => waiting)}
      <div class="workers grid" class:live={!player.on} style:grid-template-columns={columns} class:unseen={builds && !/(host|pod):|\/kubelet/.test(marks)}>
        {#each placesOf(now.workers, versions.map(({ workers }) => workers), ({ frame }) => frame.id) as { id, now: worker, versions: each } (id)}
          <BorderView border={(worker ?? each.findLast(Boolean)!).frame} versions={each.map((one) => one?.frame)} isAbsent={!worker}>
            <div class="parts grid" class:three={[worker, ...each].some((one) => one && one.parts.length > 2)}><Things now={worker?.parts ?? []} versions={each.map((one) => one?.parts)} /></div>
            <div class="pods flex wrapping content-start grow">
              <Things now={worker?.pods ?? []} versions={each.map((one) => one?.pods)} />
              <Reserved now={worker?.chips} versions={each.map((one) => (one?.chips.length ? one.chips : null))}>{#snippet children(chips)}<Chips {chips} />{/snippet}</Reserved>
              {#if id === `host:${slotNode}`}<div class="slot w-full" data-thing="slot"></div>{/if}
            </div>
            {#if !player.on}<WorkerWait host={id.replace('host:', '')} />{/if}
          </BorderView>
        {/each}
      </div>
      <div class="below column">
        <Reserved now={now.others.length > 0 ? now.others : null} versions={versions.map(({ others }) => (others.length > 0 ? others : null))}>{#snippet children(groups)}<OtherWorkers {groups} marks={played.marks} />{/snippet}</Reserved>
        {#if chainText}<ServiceRow chain={JSON.parse(chainText) as Chain} />{:else if isEmpty}<div class="flex middle"><AddShop /></div>{/if}
        {#if outages && subjects.all}<p class="text-amber weight-600 text-center" data-testid="outages-brief">{outages}</p>{/if}
      </div>
      {#if root && !isRow}<OverviewArrows {root} {exchanges} watchers={watchers ? watchers.split(' ') : []} {isFlat} />{/if}
      {#if root && (isIdle || store.table('moment').size > 0)}
        {#await import('./animation/Animation.svelte') then { default: Animation }}<Animation {root} moments={played.moments} coming={played.coming} isOn={played.isOn} {isFlat} />{/await}
      {/if}
      {#if root && hasElected}{#await import('./Election.svelte') then { default: Election }}<Election {root} {isElecting} />{/await}{/if}
    </div>
  </Fitted>
{/if}

<style>
  .overview {
    --label-width: 13em;
    /* The gaps for labels get narrow only at the smallest type. */
    --narrow: clamp(7em, (1em - 1.08rem) * 200, 11.5em);
    flex: 1;
    grid-template:
      '. . . . . . .' 1.1em
      'addons . name deciders waiting waiting .' auto
      '. . . . . . .' minmax(3.7em, 0.3fr)
      'client . . api . etcd .' auto
      '. . . . . . .' 0.7em
      '. . . . . . .' minmax(3.9em, 0.3fr)
      'workers workers workers workers workers workers workers' minmax(min-content, 1fr)
      'below below below below below below below' auto / max-content 1em minmax(var(--narrow), 11.5em) minmax(min-content, 1fr) minmax(min(var(--narrow) - 3em, 6em), 6em) max-content 1.2em;
  }

  .tight:not(.flat) {
    grid-template-rows: 0.7em auto minmax(3.4em, 0.3fr) auto 0.4em minmax(1.9em, 0.3fr) minmax(min-content, 1fr) auto;
  }

  .tight:not(.flat) .parts {
    gap: 1.4em 0.4em;
  }

  .parts:not(:has(:global(.fig-box))) {
    display: none;
  }

  .plane {
    grid-area: 1 / 3 / 6 / 8;
    background: none;
  }

  .plane-name {
    grid-area: name;
    margin: -0.6em 0 0 0.8em;
  }

  /* What goes on beside an animation fades. */
  .playing .plane-name,
  .playing :global(:is([data-testid='traveller'], .standing)) {
    visibility: hidden;
  }

  /* A scheduling decision takes the place of what is on the workers. */
  .overview:has(:global([data-deciding])) .workers :global(:is(.parts, .pods, [data-testid='worker-wait'])) {
    opacity: 0;
  }

  .addons {
    --line-width: 8em;
    grid-area: 1 / 1 / 4 / 2;
  }

  .addons :global(.fig-chips) {
    min-width: min-content;
  }

  .client {
    grid-area: client;
    min-height: 3.6em;
  }

  .deciders {
    grid-area: deciders;
    gap: 0.9em;
  }

  .deciders > :global(div) {
    flex: 1;
  }

  .waiting {
    --line-width: 15em;
    grid-area: waiting;
    margin: -0.6em -0.6em 0 1.2em;
    justify-self: end;
  }

  .api {
    grid-area: api;
  }

  .etcd {
    grid-area: etcd;
    min-width: 6em;
  }

  .workers {
    grid-area: workers;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    gap: 0.6em;
  }

  .workers :global(.fig-box) {
    padding: 0.25em 0.45em;
  }

  .workers :global(.fig-box .fig-title) {
    font-size: 1em;
  }

  .parts {
    grid-template-columns: auto auto;
    justify-content: space-between;
    gap: 1.9em;
  }

  .three {
    column-gap: 0.4em;
  }

  .pods {
    --line-width: 13.5em;
    gap: 0.4em;
    padding-top: 0.2em;
  }

  .slot {
    height: 3.2em;
  }

  .pods :global(.fig-chips) {
    justify-content: start;
    width: auto;
    max-width: none;
  }

  /* The name of a worker stays in sight when many Pods make the picture scroll. */
  .overview:not(.upright) .workers :global(.top) {
    position: sticky;
    bottom: 0;
    background: color-mix(in srgb, var(--hue) 6%, var(--ground));
  }

  .overview:not(.upright) .workers :global(.faint .top) {
    background: var(--ground);
  }

  /* Each worker shows the next of its timers, with the setting. */
  .live :global(:is(.pods, .top) .countdown:not([data-kind='restart'])) {
    display: none;
  }

  .below {
    grid-area: below;
  }

  .below > :global(*) {
    margin-top: 0.5em;
  }

  .upright :global(.fig-title) {
    white-space: normal;
  }

  .upright :global(.fig-chips) {
    width: auto;
  }

  .upright .workers {
    grid-auto-flow: row;
    grid-template-columns: 1fr 1fr;
    gap: 0.6em 2.2em;
  }

  .upright .parts {
    grid-template-columns: 1fr;
    gap: 0.3em;
  }

  /* The runtime comes right below the kubelet, with room for the arrow between them. */
  .upright .parts > :global(:first-child:not(:last-child)) {
    margin-bottom: 1.5em;
  }

  .upright .three > :global(:nth-child(2)) {
    order: 1;
  }

  .upright .waiting {
    margin: 0.6em 0 0;
    justify-self: stretch;
  }

  .upright .addons {
    --line-width: 22em;
    margin-top: 0.6em;
  }

  .flat {
    grid-template:
      'waiting scheduler . api . manager' minmax(3.3em, auto)
      '. . . api . .' 0.4em
      'addons client . api . etcd' minmax(3.3em, auto)
      '. . . api . cloud' auto
      '. . . . . .' 3em
      'workers workers workers workers workers workers' minmax(min-content, 1fr)
      'below below below below below below' auto / minmax(min(13em, var(--waiting, 14%)), max-content) max-content minmax(3em, 1fr) minmax(9em, 0.6fr) minmax(3em, 1fr) max-content;
  }

  .low {
    --card-room: 1.6em;
  }

  .upright .workers > :global(:only-child) {
    grid-column: 1 / -1;
  }

  .follows {
    --waiting: 24%;
  }

  .flat.upright {
    grid-template:
      'client . api . manager' minmax(var(--row, 3.9em), auto)
      '. . api . .' 0.3em
      'scheduler . api . etcd' minmax(var(--row, 3.9em), auto)
      '. . api . cloud' auto
      '. . . . .' var(--card-room, 2.7em)
      'workers workers workers workers workers' minmax(min-content, 1fr)
      'waiting waiting waiting waiting waiting' auto
      'below below below below below' auto
      'addons addons addons addons addons' auto / minmax(0, 1fr) 2.7em minmax(0, 1fr) 2.7em minmax(0, 1fr);
  }

  /* Until a lesson comes to the workers, a phone has their room for the control plane. */
  .flat.upright:has(.workers.unseen) {
    --row: 7em;
    flex: none;
    margin-block: auto;
  }

  .upright .workers.unseen {
    display: none;
  }

  .flat :is(.plane, .plane-name) {
    display: none;
  }

  .flat .deciders {
    display: contents;
  }

  .flat :is(.deciders, .api, .etcd, .client, .addons, .waiting) :global(.fig-box) {
    padding: 0.15em 0.4em;
    box-shadow: none;
  }

  .flat :global(.fig-title) {
    font-size: 1em;
  }

  .flat.upright :global(.symbol) {
    display: none;
  }

  .flat :global(.kube-scheduler) {
    grid-area: scheduler;
  }

  .flat :global(.kube-controller-manager) {
    grid-area: manager;
  }

  .flat :global(.cloud-controller-manager) {
    grid-area: cloud;
    margin-top: 0.4em;
  }

  .flat.upright :is(.deciders, .api, .etcd) :global(.fig-box) {
    padding-inline: 0;
  }

  .flat.upright .workers :global(.fig-border) {
    gap: 0.15em;
    padding: 0.3em 0.5em;
  }

  .flat :is(.client, .etcd) {
    min-width: 0;
    min-height: 0;
  }

  .flat .middle {
    justify-content: stretch;
  }

  .flat:not(.upright) :is(.addons, .waiting) {
    --line-width: 12em;
    justify-self: stretch;
    margin: 0 0.6em 0 0;
  }

  /* The followed Pod waits in this place. */
  .flat:not(.upright):has(:global([data-waits])) .waiting {
    opacity: 0;
  }

  .flat .addons {
    grid-area: addons;
  }

  .overview.flat.row {
    grid-template: 'plane' auto 'workers' minmax(min-content, 1fr) 'waiting' auto 'below' auto / minmax(0, 1fr);
  }

  .plane-row :global(.fig-chips) {
    justify-content: start;
    max-width: none;
  }

  .row .workers {
    grid-template-columns: repeat(auto-fit, minmax(9em, 1fr));
    gap: 0.3em;
    margin-top: 0.3em;
  }

  .overview.row .waiting {
    margin: 0.3em 0 0;
  }

  .row .waiting :global(.fig-box) {
    flex-flow: row wrap;
    column-gap: 0.5em;
  }
</style>
