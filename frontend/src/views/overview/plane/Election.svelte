<!-- While etcd elects a leader, its box opens into the picture of its members. It closes a little after the election. -->
<script lang="ts">
  import { scale } from 'svelte/transition';
  import Icon from '../../../parts/Icon.svelte';
  import IconButton from '../../../parts/IconButton.svelte';
  import { memberHost } from '../../../parts/names';
  import { clamp, middle } from '../../../pictures/figure/geometry';
  import { reducedMotion } from '../../../settings/settings.svelte';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import MemberRing from '../../raft/MemberRing.svelte';
  import { leaderOf, membersOf } from '../../raft/raft';
  import { API } from '../layout/plane';
  import { rect, rightOf, styleOf } from '../layout/rects';
  import { useMap } from '../map.svelte';

  /** `isWanted`: no story is about something else, which the picture might cover. */
  const { isElecting, isWanted }: { isElecting: boolean; isWanted: boolean } = $props();
  const map = useMap();
  const STAYS_MS = 4000;
  /** Without and with a leader; without and with waiting writes. Those that went to the old leader wait for their timeout. */
  const WRITES = [
    ['election.noWrites', 'election.waiting'],
    ['election.writes', 'election.newWrites'],
  ] as const;
  let isOpen = $state(false);
  const members = $derived(membersOf(store.table('raft').values(), store.table('component'), store.table('host')));
  const leader = $derived(isElecting ? undefined : leaderOf(members));
  const votes = $derived(
    members
      .filter(({ up, raft }) => up && raft.counting)
      .map(({ raft }) => raft)
      .sort((a, b) => b.counting!.term - a.counting!.term)[0],
  );
  const waiting = $derived(store.table('waiting-writes').get('waiting-writes')?.count ?? 0);
  const sentence = $derived.by(() => {
    if (!votes?.counting || (isElecting && votes.role === 'leader')) return t('election.timers');
    const count = Object.values(votes.ballots).filter((vote) => vote === 'granted').length;
    return t(leader ? 'election.won' : votes.counting.pre ? 'election.asks' : 'election.stands', {
      name: memberHost(votes.member),
      count,
      needed: votes.counting.needed,
    });
  });

  $effect(() => {
    if (isElecting) return void (isOpen = true);
    const timer = setTimeout(() => (isOpen = false), STAYS_MS);
    return () => clearTimeout(timer);
  });

  /** Beside the API server, whose writes are waiting; on a phone, below it. */
  const place = $derived.by(() => {
    const { width, height, bus, roles, isUpright, em } = map.plan;
    const x = isUpright ? 0.2 : rightOf(roles.get(API)!) + 0.8;
    return rect(
      x,
      isUpright ? bus.y : 0.2,
      width - x - 0.3,
      isUpright ? clamp(map.height / em - bus.y, 22, 26) : Math.min(33, height - 0.4),
    );
  });
  const origin = $derived(middle(map.plan.roles.get('etcd')!));
</script>

{#if isOpen && isWanted}
  <section
    class="election absolute grid on-ground rounded-card"
    aria-label={t('view.raft')}
    data-testid="election"
    style={styleOf(place)}
    style:transform-origin="{origin.x - place.x}em {origin.y - place.y}em"
    transition:scale={{ start: 0.15, duration: reducedMotion() ? 0 : 300 }}
  >
    <div class="aligned gap-8">
      <Icon name="etcd" tone="green" />
      <b class="grow leading-tight keep-words">{t('election.title', { sentence })}</b>
      <IconButton icon="cross" label={t('toast.close')} onclick={() => (isOpen = false)} />
    </div>
    <MemberRing {members} />
    <b class="foot aligned gap-4 text-{leader ? 'ok' : 'amber'} leading-tight" data-testid="waiting-writes">
      <Icon name={leader ? 'tick' : 'hang'} />{t(WRITES[Number(!!leader)]![Number(waiting > 0)]!, { count: waiting })}
    </b>
  </section>
{/if}

<style>
  .election {
    z-index: 2;
    grid-template-rows: auto minmax(0, 1fr) auto;
    padding: var(--space-4) var(--space-8) var(--space-8) var(--space-12);
    border: var(--stroke-strong) solid var(--green);
    box-shadow: var(--shadow);
  }

  b {
    font-size: var(--text-18);
  }

  .foot {
    min-height: 2.4rem;
  }
</style>
