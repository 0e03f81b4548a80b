<!-- The upper part of the map: the control plane, kubectl, the add-ons and the registry. -->
<script lang="ts">
  import { box, line } from '../../../pictures/figure/make';
  import { player } from '../../../player/player.svelte';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import type { HostRecord } from '../../../wire';
  import { API, CLIENT, CONTROLLERS, ROLES } from '../layout/plane';
  import { styleOf } from '../layout/rects';
  import { all, GUESTS, steady, useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import type { Machine } from '../troubles';
  import { joined } from '../workers/notes';
  import Pods from '../workers/Pods.svelte';
  import Addons from './Addons.svelte';
  import MachineTag from './MachineTag.svelte';
  import { roleBox } from './roles';
  import RoleView from './RoleView.svelte';

  const map = useMap();
  const { plan, subjects } = $derived(map);
  const quorum = $derived(store.table('quorum').get('quorum'));
  const machinesAs = (...roles: HostRecord['role'][]) =>
    [...map.machines.values()].filter(({ host }) => roles.includes(host.role));
  const isTroubled = ({ troubles }: Machine) => troubles.length > 0;
  const isShown = (machine: Machine) => !map.isLesson || isTroubled(machine);
  const troubled = $derived(machinesAs('control-plane', 'etcd').filter(isTroubled));
  const [TITLE, TAG] = [7, 11];
  const hosts = $derived([...new Set(map.seatsOf(GUESTS).pods.map(({ node }) => node))]);
  const hasRoom = $derived(TITLE + troubled.length * TAG < plan.head.w);
  const hasTitle = $derived(plan.isUpright ? troubled.length + hosts.length === 0 : hasRoom);
  const outside = $derived(machinesAs('outside').filter(isShown));
  const boxes = steady(() => {
    const [client, trouble] = [
      all('component').find(({ name }) => name === CLIENT),
      joined(machinesAs('client')[0]?.troubles ?? []),
    ];
    return [
      box(CLIENT, CLIENT, {
        symbol: 'kubectl',
        faint: !subjects.hasRole(CLIENT) && !trouble,
        address: client ? `component:${client.id}` : '',
        ...(trouble && { tone: trouble.tone, state: trouble.text, lines: [line(trouble.brief ?? trouble.text)] }),
      }),
      ...ROLES.filter((role) => plan.roles.has(role) && (role === API || !map.isLeftOut(role))).map((role) =>
        roleBox(role, map.machines, quorum?.state !== 'lost', subjects),
      ),
    ].map((each) => ({ ...each, faint: each.faint || (map.isAside(each.id) && !each.state) }));
  });
  const isElecting = $derived(
    (!player.on || (!!player.focus && subjects.hasRole('etcd'))) &&
      store.pace.mode === 'cinematic' &&
      quorum?.state === 'open' &&
      quorum.voters.length > 1,
  );
  const writes = $derived(isElecting ? (store.table('waiting-writes').get('waiting-writes')?.count ?? 0) : 0);
  let hasElected = $state(false);
  $effect(() => void (hasElected ||= isElecting));
</script>

{#if !plan.isUpright}<div class="ground absolute" style={styleOf(plan.ground)}></div>{/if}
<div class="absolute aligned gap-8" style={styleOf(plan.head)}>
  {#if hasTitle}<span class={['minor muted weight-600 nowrap', { 'push-end': plan.isUpright }]}>
      {t('caption.controlPlane')}
    </span>{/if}
  {#each troubled as machine (machine.host.name)}<MachineTag
      {machine}
      room={(plan.head.w - (hasTitle ? TITLE : 0)) / troubled.length - 1.3}
    />{/each}
  {#if hosts.length > 0 && hasRoom}<span class="minor muted clip push-end">
      {t('overview.guests', { hosts: hosts.join(', ') })}
    </span>{/if}
</div>
<div class="absolute aligned gap-4" style={styleOf(plan.outside)}>
  {#each outside as machine (machine.host.name)}<MachineTag
      {machine}
      icon="registry"
      room={plan.outside.w / outside.length - 0.7}
    />{/each}
</div>
{#each boxes() as each (each.id)}
  {const rect = $derived(plan.roles.get(each.id)!)}
  <RoleView box={each} {rect} isDeciding={each.id === CONTROLLERS && !!plan.decision && !!map.focus?.decision}>
    {#if each.id === API}
      {#if writes > 0 && !plan.isLow}<NoteView
          note={{ text: t('election.waiting', { count: writes }), tone: 'wait' }}
        />{/if}
      {#each machinesAs('load-balancer').filter(isShown) as machine (machine.host.name)}
        <MachineTag
          {machine}
          name={t('name.load-balancer')}
          brief={t('overview.balancer.brief')}
          room={rect.w - 1}
          isTall
        />
      {/each}
    {/if}
  </RoleView>
{/each}
<Pods worker={GUESTS} area={plan.guests} />
{#if subjects.all}<Addons />{/if}
{#if hasElected}{#await import('./Election.svelte') then { default: Election }}<Election
      {isElecting}
      isWanted={!map.isAside('etcd')}
    />{/await}{/if}

<style>
  .ground {
    border-radius: 0.9em;
    background: color-mix(in srgb, var(--blue) 8%, var(--ground));
  }
</style>
