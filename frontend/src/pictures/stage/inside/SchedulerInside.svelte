<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { route } from '../../../state/route.svelte';
  import { store } from '../../../state/store.svelte';
  import { durationText, secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import type { DecisionRecord } from '../../../wire';
  import PodLink from './PodLink.svelte';
  import Section from './Section.svelte';
  import Standby from './Standby.svelte';

  const QUEUES = ['active', 'backoff', 'unschedulable'] as const;
  const BINDING = ['Permit', 'PreBind', 'Bind', 'PostBind'];
  const SHOWN = 8;
  const DECISIONS = 5;

  /** The result of each step of the cycle in a decision. */
  function toldBy(decision: DecisionRecord): Record<string, string> {
    const best = Math.max(...decision.nodes.map((node) => node.total ?? -1));
    return {
      Filter: t('inside.filtered', { all: decision.evaluated, passed: decision.feasible }),
      ...(best >= 0 ? { Score: t('inside.scored', { score: best }) } : {}),
      ...(decision.selected ? { Reserve: decision.selected } : {}),
    };
  }

  const { id }: { id: string } = $props();
  const record = $derived(store.table('component').get(id));
  const profile = $derived(store.table('scheduler').get(`scheduler/${id}`));
  const queue = $derived(store.table('queue').get(`queue/${id}`));
  const decisions = $derived(
    [...store.table('decision').values()]
      .filter((decision) => decision.scheduler === id)
      .sort((a, b) => b.time_ns - a.time_ns || b.event - a.event)
      .slice(0, DECISIONS),
  );
  const own = $derived(new Set([...store.table('decision').values()].filter((decision) => decision.scheduler === id).map((decision) => decision.id)));
  const binding = $derived([...store.table('binding').values()].filter((each) => each.state === 'requested' && own.has(each.decision)));
  const hand = $derived(queue?.in_hand ?? null);
  const latest = $derived(decisions[0] && !hand ? toldBy(decisions[0]) : {});
  const tracks = $derived([
    { name: 'scheduling', busy: hand !== null, points: (profile?.points ?? []).filter(({ point }) => !BINDING.includes(point)) },
    { name: 'binding', busy: binding.length > 0, points: (profile?.points ?? []).filter(({ point }) => BINDING.includes(point)) },
  ] as const);
</script>

<Standby {record} />
<div class="grid gap-16">
  <div class="queues grid gap-16">
    {#each QUEUES as name, i (name)}
      {const pods = $derived(queue?.[name] ?? [])}
      <section class="card queue grid content-start gap-8 sunken" style:--hue="var(--{name === 'active' ? 'blue' : name === 'backoff' ? 'amber' : 'red'})">
        <h3 class="flex between gap-16 text-18">{t(`sched.${name}`)}<b class="mono">{queue?.counts[i] ?? 0}</b></h3>
        <ul class="flex wrapping gap-6">
          {#each pods.slice(0, SHOWN) as each (each.uid)}<li class="max-w-full"><PodLink uid={each.uid} pod={each.pod} /></li>{:else}<li class="muted max-w-full">{t('sched.empty')}</li>{/each}
          {#if (queue?.counts[i] ?? 0) > SHOWN}<li class="muted max-w-full">{t('node.more', { count: queue!.counts[i]! - SHOWN })}</li>{/if}
        </ul>
        <p class="muted">{t(`inside.queue.${name}`)}</p>
      </section>
    {/each}
  </div>

  <div class="stacked">
    <Section title={t('inside.cycle')} hue="blue" note={profile?.profile ?? ''}>
      <div class={['toolbar hand', { busy: hand !== null }]}>
        <span class="muted">{t('sched.pod')}</span>
        {#if hand}<PodLink uid={hand.uid} pod={hand.pod} /><span>{t('sched.attempt', { count: hand.attempts })}</span>{:else}<span>{t('inside.nothingInHand')}</span>{/if}
        {#if !hand && decisions[0]}<span class="muted push-end">{t('inside.lastCycle', { pod: decisions[0].pod.replace(/^default\//, '') })}</span>{/if}
      </div>
      <div class="tracks grid gap-12">
      {#each tracks as track (track.name)}
        <div class={['card track grid content-start gap-8', { busy: track.busy }]} data-testid="track-{track.name}">
          <h4 class="flex between gap-16 text-18 weight-650">{t(`inside.${track.name}Cycle`)}<span class="muted weight-400 text-16">{t(`inside.${track.name}CycleHint`)}</span></h4>
          <ol class="flex wrapping">
            {#each track.points as { point, plugins } (point)}
              <li class={['grid relative nowrap tight rounded pad-6-8 on-chip', { none: plugins.length === 0 }]} title={plugins.join(', ')}><b class="mono">{point}</b><span class="muted">{latest[point] ?? (plugins.length > 0 ? t('inside.plugins', { count: plugins.length }) : '–')}</span></li>
            {/each}
          </ol>
        </div>
      {/each}
      </div>
      {#if binding.length > 0}
        <ul>
          {#each binding as each (each.id)}
            <li class="aligned gap-8 pad-4-0"><PodLink pod={each.pod} /><Icon name="chevron" size={0.9} turn={-90} /><button class="link mono" onclick={() => route.choose({ kind: 'host', id: each.node })}>{each.node}</button><span class="mono muted">{durationText(store.ns - each.requested_ns)}</span></li>
          {/each}
        </ul>
      {/if}
    </Section>

    <Section title={t('sched.decisions')}>
      <ol class="decisions">
        {#each decisions as decision (decision.id)}
          <li>
            <button class="list-row grid gap-12" onclick={() => route.choose({ kind: 'decision', id: decision.id })}>
              <Icon name={decision.selected === null ? 'cross' : 'tick'} size={1.1} tone={decision.selected === null ? 'red-ink' : 'ok'} />
              <b class="clip">{decision.pod.replace(/^default\//, '')}</b>
              <span class="clip">{decision.selected ?? decision.message}</span>
              <span class="muted">{t('node.ago', { time: secondsText(store.second * 1e9 - decision.time_ns) })}</span>
            </button>
          </li>
        {:else}<li class="muted">{t('sched.none')}</li>{/each}
      </ol>
      <button class="button" onclick={() => route.go('scheduling')}><Icon name="scheduling" size={1.1} />{t('inside.openScheduling')}</button>
    </Section>
  </div>
</div>

<style>
  .queues {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }

  .queue {
    border-top: 0.25rem solid var(--hue);
  }

  .queue ul {
    min-height: 2rem;
  }

  .hand {
    min-height: 3rem;
    padding: var(--space-6) var(--space-16);
    border: var(--stroke) dashed var(--line-strong);
    border-radius: var(--radius);
  }

  .hand.busy {
    border: var(--stroke-strong) solid var(--brass);
  }

  .tracks {
    grid-template-columns: minmax(0, 2.5fr) minmax(0, 1fr);
  }

  @container inside (max-width: 66rem) {
    .tracks {
      grid-template-columns: minmax(0, 1fr);
    }
  }

  .track {
    --line-here: var(--line-strong);
  }

  .track.busy {
    --line-here: var(--brass);
    border-color: var(--brass);
    background: color-mix(in srgb, var(--brass) 9%, var(--card));
  }

  .track ol {
    gap: var(--space-8) var(--space-12);
  }

  .track .none {
    outline: var(--stroke) dashed var(--line);
    background: none;
  }

  .track li:not(:last-child)::after {
    content: '';
    position: absolute;
    left: 100%;
    top: 50%;
    width: 0.8rem;
    height: var(--stroke-strong);
    background: var(--line-here);
  }

  .busy li {
    background: color-mix(in srgb, var(--brass) 22%, var(--chip));
  }

  .decisions button {
    grid-template-columns: 1.3rem minmax(0, 1fr) minmax(0, 1.2fr) auto;
  }
</style>
