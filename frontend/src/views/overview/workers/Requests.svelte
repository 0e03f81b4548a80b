<!-- What the applications on a node have requested. During a decision, the waiting Pod's request stands dashed beside it. -->
<script lang="ts">
  import { groupBy } from '../../../model/groupBy';
  import { t } from '../../../text/index.svelte';
  import type { NodeRecord } from '../../../wire';
  import { SCHEDULER } from '../layout/plane';
  import { steady, useMap } from '../map.svelte';
  import { applicationOf } from './pods';

  const { node, resource }: { node: NodeRecord; resource: 'cpu' | 'memory' } = $props();
  const FIELDS = {
    cpu: { own: 'cpu_milli', used: 'cpu_requested_milli', unit: 1000 },
    memory: { own: 'memory_bytes', used: 'memory_requested_bytes', unit: 2 ** 30 },
  } as const;
  const ROOM = { word: 10, all: 13.5, task: 19 };
  const map = useMap();
  const { own, used, unit } = $derived(FIELDS[resource]);
  const percent = (amount: number) => (100 * amount) / Math.max(1, node[own]);
  /** While its decision is shown, the Pod is only the dashed part of the bar, even if it is bound already. */
  const placed = $derived(
    map.played.isDeciding
      ? map.pods.find(({ uid, node: name }) => uid === map.played.decision[0]!.pod && name === node.name)
      : undefined,
  );
  const taken = $derived(node[used] - (placed?.[own] ?? 0));
  const shares = steady(() => {
    const pods = map.pods.filter((pod) => pod.node === node.name && pod[own] > 0 && pod !== placed);
    return [...groupBy(pods, applicationOf)].map(([name, each]) => ({
      name,
      width: percent(each.reduce((sum, pod) => sum + pod[own], 0)),
    }));
  });
  /** A Pod of the subject for which the scheduler has found too little of this resource. */
  const unplaced = $derived(
    map
      .seatsOf('')
      .pods.find(({ uid, message }) => map.focus?.pods.includes(uid) && message.includes(`Insufficient ${resource}`)),
  );
  const asked = $derived(map.played.isDeciding ? map.played.decision[0]![own] : (unplaced?.[own] ?? 0));
  const free = $derived(Math.max(0, node[own] - taken));
  const label = $derived(t(`overview.${resource}`));
  const fitsAll = $derived(map.plan.inside.bars.w >= (map.task ? ROOM.task : ROOM.all));
  /** A short bar says "requested" rather than its percentage, except in a lesson. What is free matters more than both. */
  const isSpelledOut = $derived(fitsAll || (!map.isLesson && asked === 0 && map.plan.inside.bars.w >= ROOM.word));
  const isQuiet = $derived(map.isAside(SCHEDULER));
</script>

<div class={['requests words grow muted', { quiet: isQuiet }]} data-testid="requests-{resource}">
  <span class={['label minor rigid', { spelled: isSpelledOut }]} title={t('overview.bar', { resource: label })}>
    {isSpelledOut ? t('overview.bar', { resource: label }) : label}
  </span>
  <div
    class="bar flex grow relative"
    role="img"
    aria-label={t('overview.requested', {
      resource: label,
      shares: shares()
        .map(({ name, width }) => `${name} ${Math.round(width)}%`)
        .join(', '),
    })}
  >
    <i class="used absolute h-full" style:width="{Math.min(100, percent(taken))}%"></i>
    {#each shares() as { name, width } (name)}<i
        class="share painted relative"
        style:width="{width}%"
        style={map.paintOf(name)}
        title="{name} {Math.round(width)}%"
      ></i>{/each}
    {#if asked > 0}<i
        class={['asked absolute', { over: asked > free }]}
        style:left="{100 - percent(free)}%"
        style:width="{Math.min(percent(asked), percent(free) + 4)}%"
      ></i>{/if}
  </div>
  {#if fitsAll || !isSpelledOut}<span
      class={['amount minor rigid text-end', { wide: asked > 0, 'text-red': asked > free }]}
    >
      {map.task
        ? t('workspace.cpu', { used: taken / unit, all: node[own] / unit })
        : asked > 0
          ? t(`overview.${resource}.free`, { amount: Number((free / unit).toFixed(resource === 'cpu' ? 2 : 1)) })
          : `${Math.round(percent(taken))}%`}
    </span>{/if}
</div>

<style>
  .requests {
    padding-inline: 0.2em;
  }

  .label,
  .amount {
    min-width: 2.3em;
  }

  .spelled {
    min-width: 7.4em;
  }

  .spelled:lang(ko) {
    min-width: 6.2em;
  }

  .wide {
    min-width: 4.4em;
  }

  .bar {
    height: 0.7em;
    border-radius: 0.2em;
    background: color-mix(in srgb, var(--line) 45%, transparent);
  }

  i {
    border-radius: inherit;
  }

  .used {
    background: var(--line-strong);
  }

  .share {
    box-shadow: -0.07em 0 var(--card) inset;
  }

  .asked {
    inset-block: -0.12em;
    min-width: 0.3em;
    border: 0.12em dashed var(--amber);
  }

  .over {
    border-color: var(--red-ink);
  }
</style>
