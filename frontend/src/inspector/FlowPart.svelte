<script lang="ts">
  /** A flow as its story, or as its causal facts if it has none; one click shows all its messages instead. */
  import { flowTitle } from '../parts/flows';
  import { access } from '../state/access.svelte';
  import { control } from '../actions/actions';
  import { api } from '../state/api';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import AidOffer from './AidOffer.svelte';
  import type { Story } from '../wire';
  import FlowMessages from './FlowMessages.svelte';
  import { Loader } from './loader.svelte';
  import StoryLines from './StoryLines.svelte';
  import StoryPart from './StoryPart.svelte';
  import { Throttled } from './throttled.svelte';

  /** `size`: how many messages fit. */
  const { flow, size }: { flow: number; size?: number } = $props();
  const loader = new Loader<Story>();
  const record = $derived(store.table('flow').get(`flow/${flow}`));
  const steps = $derived(store.table('progress').get(`progress/${flow}`)?.facts ?? store.table('story').get(`story/${flow}`)?.steps ?? 0);
  const story = $derived(store.stories.find(({ flows }) => flows.includes(flow)));
  // The story of a request that changes nothing has no steps of its own: it grows with the messages.
  const version = new Throttled(() => `${store.run?.id} ${steps} ${steps > 1 ? '' : record?.last_ns}`);
  let chosen = $state<boolean | null>(null);
  const messages = $derived(chosen ?? store.pace.every_message);
  const title = $derived(record ? flowTitle(record) : loader.value ? localize(loader.value.title) : '');
  let asked = 0;

  $effect(() => {
    if (!access.may('why') || story) return;
    const isSame = asked === flow;
    asked = flow;
    void loader.ask(`${flow} ${version.value}`, () => api.story(flow, Math.ceil(store.playback.displayNs)), isSame);
  });
</script>

<section data-testid="flow" data-flow={flow}>
  <h3 data-testid="inspector-title">{title}</h3>
  <p class="line flex wrapping gap-16">
    <button class="link" data-testid="flow-detail" onclick={() => (chosen = !messages)}>{t(messages ? 'story.story' : 'story.messages')}</button>
    {#if store.pace.focus !== flow}<button class="link" data-need="act" onclick={() => control({ action: 'focus', flow })}>{t('act.follow')}</button>{/if}
  </p>
  {#if messages}<FlowMessages {flow} {size} />
  {:else if !access.may('why')}<AidOffer aid="why" />
  {:else if story}<StoryPart {story} />
  {:else if loader.value}<StoryLines lines={loader.value.lines} />
  {:else}<p class="muted">{loader.failed || t('inspect.loading')}</p>{/if}
</section>

<style>
  .line {
    margin: var(--space-6) 0 var(--space-8);
  }
</style>
