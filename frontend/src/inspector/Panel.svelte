<script lang="ts">
  import IconButton from '../parts/IconButton.svelte';
  import { route } from '../state/route.svelte';
  import { settings } from '../settings/settings.svelte';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import BurstPart from './BurstPart.svelte';
  import ComponentPart from './ComponentPart.svelte';
  import DecisionPart from './DecisionPart.svelte';
  import DowntimePart from './DowntimePart.svelte';
  import EventPart from './EventPart.svelte';
  import FlowPart from './FlowPart.svelte';
  import HostPart from './HostPart.svelte';
  import LinkPart from './LinkPart.svelte';
  import ObjectPart from './ObjectPart.svelte';
  import ProblemsPart from './ProblemsPart.svelte';
  import HistoryPart from './HistoryPart.svelte';
  import StepPart from './StepPart.svelte';
  import StoryPart from './StoryPart.svelte';
  import PodPart from './PodPart.svelte';
  import Outages from '../pictures/stage/Outages.svelte';
  import { stepsThatFit } from './steps';
  import { Throttled } from './throttled.svelte';

  const OVER_S = 5;
  let height = $state(0);
  const choice = $derived(route.choice);
  const message = $derived(choice?.kind === 'message' ? store.timeline.messages.get(choice.id) : undefined);
  // With many simultaneous requests the flow in focus changes with each of them.
  const follower = new Throttled(() => store.pace.focus);
  const focus = $derived(follower.value);
  /** The flow in focus has been quiet for a while, so it is no longer "happening now". */
  const over = $derived.by(() => {
    if (store.story) return store.story.isEnding;
    const flow = store.table('flow').get(`flow/${focus}`);
    return flow !== undefined && store.second > flow.last_ns / 1e9 + OVER_S;
  });
  const lastDecision = $derived.by(() => {
    let last;
    for (const record of store.table('decision').values()) if (!last || record.time_ns > last.time_ns) last = record;
    return last && focus !== null && last.flow === focus ? last : undefined;
  });
</script>

<div class="panel scroll column h-full gap-16 page" bind:clientHeight={height} data-testid="inspector" data-kind={choice?.kind ?? ''}>
  <div class="head aligned between">
    <h2 class="muted weight-600 text-16">{t(choice?.kind === 'history' ? 'story.all' : choice?.kind === 'step' ? 'story.stepMessages' : choice ? 'inspect.title' : over ? 'inspect.last' : 'inspect.now')}</h2>
    {#if choice}
      <IconButton icon="cross" label={t('inspect.close')} data-testid="inspector-close" onclick={() => route.choose(null)} />
    {/if}
  </div>
  {#if !choice}
    <Outages why />
    {#if store.story && !store.pace.every_message}
      <div class="latest flex scroll"><section><h3 data-testid="inspector-title">{localize(store.story.whole.title)}</h3><StoryPart story={store.story.whole} /></section></div>
      {#if lastDecision}<DecisionPart record={lastDecision} />{/if}
    {:else if focus === null}
      <p class="muted hint leading-wide">{t('inspect.nothing')}</p>
    {:else}
      <div class="latest flex scroll"><FlowPart flow={focus} size={stepsThatFit(height / settings.rem, lastDecision !== undefined)} /></div>
      {#if lastDecision}<DecisionPart record={lastDecision} />{/if}
    {/if}
  {:else if choice.kind === 'message'}
    {#if message}<EventPart event={message.event} {message} />{:else}<p class="muted">{t('inspect.past')}</p>{/if}
  {:else if choice.kind === 'burst'}<BurstPart ids={choice.id} />
  {:else if choice.kind === 'event'}<EventPart event={choice.id} />
  {:else if choice.kind === 'flow'}<FlowPart flow={choice.id} />
  {:else if choice.kind === 'component'}<ComponentPart id={choice.id} />
  {:else if choice.kind === 'host'}<HostPart name={choice.id} />
  {:else if choice.kind === 'pod'}<PodPart uid={choice.id} />
  {:else if choice.kind === 'link'}<LinkPart id={choice.id} />
  {:else if choice.kind === 'object'}<ObjectPart id={choice.id} />
  {:else if choice.kind === 'downtime'}<DowntimePart id={choice.id} />
  {:else if choice.kind === 'step'}<StepPart />
  {:else if choice.kind === 'history'}<HistoryPart />
  {:else if choice.kind === 'problems'}<ProblemsPart />
  {:else if choice.kind === 'decision'}
    {const record = $derived(store.table('decision').get(choice.id))}
    {#if record}<DecisionPart {record} />{:else}<p class="muted">{t('inspect.gone')}</p>{/if}
  {/if}
</div>

<style>
  /* A long story scrolls and keeps its last line in view, so that the decision below it stays on the screen. */
  .panel > .latest {
    flex: 0 1 auto;
    flex-direction: column-reverse;
    min-height: 8rem;
  }

  .head {
    min-height: 1.75rem;
    margin-bottom: -0.5rem;
  }

  .panel :global(h3) {
    font-size: var(--text-20);
    font-weight: 700;
    letter-spacing: -0.015em;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }

  .panel :global(h4) {
    margin: 0 0 var(--space-6);
    font-size: var(--text-16);
    font-weight: 600;
    color: var(--muted);
  }
</style>
