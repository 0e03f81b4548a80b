<!-- The workload that the map is about, in the room that is kept for it beside the Services. -->
<script lang="ts">
  import Opener from '../../../pictures/figure/Opener.svelte';
  import { beginOf } from '../../../model/stories';
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { firstFitting, fitted, shortName, styleOf, textWidth } from '../layout/rects';
  import { useMap } from '../map.svelte';
  import { applicationOf } from '../workers/pods';
  import { amountOf } from './amounts';
  import { type Focus, podsOf, type Workload } from './focus';
  import { rowsOf, useOf } from './rows';
  import RowView from './RowView.svelte';
  import SuccessChart from './SuccessChart.svelte';

  /** `hasChart`: the Service's own box has no room for its chart. */
  const { focus, workload, hasChart }: { focus: Focus; workload: Workload; hasChart: boolean } = $props();
  const CHART = 7.5;
  const map = useMap();
  const { subject: place, decision: decisionPlace } = $derived(map.plan);
  const room = $derived(place.w - 1.2);
  const pods = $derived(podsOf(workload, store));
  const hasRolled = $derived.by(() => {
    if (!focus.isStory || !store.story || focus.topic !== 'replicas' || workload.type !== 'app') return false;
    const before = store.tablesAt(beginOf(store.story.whole)).table('app').get(workload.id);
    return !!before && before.revision !== workload.revision;
  });
  const rows = $derived(rowsOf(workload, focus, hasRolled, store));
  const kind = $derived(workload.type === 'pod' ? 'Pod' : workload.kind);
  const address = $derived(workload.type === 'pod' ? `pod:${workload.uid}` : workload.address);
  const isChartBeside = $derived(hasChart && rows.length >= 2);
  const title = $derived.by(() => {
    const { name } = workload;
    if (!isChartBeside) return `${kind} ${fitted(name, room - textWidth(kind) - 2)}`;
    const ownWords = map.ownWords.get(`${workload.namespace}/${name}`);
    return firstFitting([`${kind} ${name}`], room - CHART - 2) ?? shortName(name, ownWords, room - CHART - 2);
  });
  /** An autoscaler takes both lines, so the marks in its Pods' bars are explained beside the title. */
  const use = $derived(
    rows[0]?.kind === 'target' ? pods.map((pod) => useOf(pod, focus.gauge, store)).find(Boolean) : undefined,
  );
  const request = $derived(use?.request ? t('subject.request', { amount: amountOf(use.request, focus.gauge) }) : '');
  const image = $derived(focus.topic === 'replicas' && workload.type === 'app' ? workload.detail : '');
  const decision = $derived.by(() => {
    if (!focus.decision || decisionPlace) return undefined;
    const [wants, sees, does] = [focus.decision.wants, focus.decision.sees, focus.decision.does].map(localize);
    const brief = `${sees} → ${does}`;
    return firstFitting([t('subject.decision', { wants: wants!, sees: sees!, does: does! }), brief], room);
  });
</script>

{#if rows.length > 0}
  <div
    class="card absolute column middle"
    style="{styleOf(place)};{map.paintOf(pods[0] ? applicationOf(pods[0]) : `${workload.namespace}/${workload.name}`)}"
    data-testid="subject"
  >
    <Opener {address} name={title} />
    {#if decision}<b class="clip weight-650" data-testid="decision">{decision}</b>
    {:else}
      <div class="words">
        <i class="painted rigid"></i><b class="clip weight-650">{title}</b>
        {#if isChartBeside}<div class="push-end rigid" style:width="{CHART}em">
            <SuccessChart service={focus.service} />
          </div>
        {:else if request && textWidth(title + request) + 2.5 < room}<i class="tick push-end"></i>{request}
        {:else if image && textWidth(title + image) + 2.5 < room}<span class="push-end">{image}</span>{/if}
      </div>
    {/if}
    {#each rows as row, at (at)}<RowView {row} gauge={focus.gauge} {room} />{/each}
    {#if hasChart && !isChartBeside}<SuccessChart service={focus.service} isNamed />{/if}
  </div>
{/if}

<style>
  .card {
    padding: 0 0.5em;
    border: max(2px, 0.12em) solid var(--app);
    border-radius: 0.6em;
    background: var(--card);
    line-height: 1.22;
  }

  .painted {
    width: 0.85em;
    height: 0.85em;
    border-radius: 25%;
  }

  .tick {
    width: 0.16em;
    height: 1em;
    background: var(--ink);
  }
</style>
