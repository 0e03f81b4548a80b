<script lang="ts">
  import { Latest, type Send } from '../../inspector/faults/latest';
  import Slider from '../../inspector/faults/Slider.svelte';
  import { attempt } from '../../actions/actions';
  import { inThePresent } from '../../actions/branches';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { durationText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { TimingRecord } from '../../wire';
  import { ELECTIONS_MS, HEARTBEATS_MS, type Timing, timingOf } from './timing';

  const { timing }: { timing: TimingRecord } = $props();
  const language = $derived(settings.language);
  const shown = $derived(timingOf(timing));
  const usual = $derived(store.table('settings').get('settings'));
  const say = (ms: number) => durationText(ms * 1e6);
  const latest = new Latest(0);
  let pending: Timing | null = null;
  /** Both values are sent together, because the members may not have the other new value yet. */
  function set(change: Partial<Timing>): Send {
    const own = (pending = { ...shown, ...pending, ...change });
    return () =>
      latest.send(async () => {
        await attempt(inThePresent((run) => run.retime({ heartbeat_ms: own.heartbeatMs, election_ms: own.electionMs })));
        if (pending === own) pending = null;
      });
  }
</script>

<section class={['card grid keep-words gap-8', { bad: timing.problems.length > 0 }]} aria-label={t('raft.timing')} data-need="faults" data-testid="raft-timing">
  <h3>{t('raft.timing')}</h3>
  <Slider
    label={t('raft.heartbeat')}
    steps={HEARTBEATS_MS}
    value={shown.heartbeatMs}
    usual={(usual?.etcd_heartbeat_ns ?? 0) / 1e6}
    {say}
    apply={(heartbeatMs) => set({ heartbeatMs })}
    testid="slide-heartbeat"
  />
  <Slider
    label={t('raft.electionTimeout')}
    steps={ELECTIONS_MS}
    value={shown.electionMs}
    usual={(usual?.etcd_election_ns ?? 0) / 1e6}
    {say}
    apply={(electionMs) => set({ electionMs })}
    testid="slide-election"
  />
  <p class="muted">{t('raft.measured', { trip: durationText(timing.round_trip_ns), sync: durationText(timing.sync_ns) })}</p>
  <div role="status">
    {#each timing.problems as problem (problem.code)}
      <p class="text-red" data-code={problem.code}>{problem.say[language]}</p>
    {:else}
      <p>{t('raft.timingFine')}</p>
    {/each}
  </div>
</section>

<style>
  .bad {
    border: var(--stroke-strong) solid var(--red);
  }

  .text-red + .text-red {
    margin-top: var(--space-6);
  }
</style>
