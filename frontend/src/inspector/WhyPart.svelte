<script lang="ts" module>
  const WITH_STORY = [
    'pods',
    'nodes',
    'services',
    'deployments',
    'replicasets',
    'statefulsets',
    'daemonsets',
    'jobs',
    'cronjobs',
    'horizontalpodautoscalers',
    'poddisruptionbudgets',
    'persistentvolumeclaims',
    'persistentvolumes',
  ];

  /** Whether components give reasons for an object. */
  export const hasStory = (resource: string, deleting?: boolean): boolean => deleting === true || WITH_STORY.includes(resource);
</script>

<script lang="ts">
  /** Why a thing is as it is at the instant on the screen: the answer with its timer, the thing's controls, and its history. */
  import type { Snippet } from 'svelte';
  import { access } from '../state/access.svelte';
  import Countdown from '../parts/Countdown.svelte';
  import { hueOf } from '../pictures/figure/tones';
  import { api } from '../state/api';
  import { store } from '../state/store.svelte';
  import { clockText } from '../text/format';
  import { localize, t } from '../text/index.svelte';
  import AidOffer from './AidOffer.svelte';
  import type { Story } from '../wire';
  import { Loader } from './loader.svelte';
  import StoryLines from './StoryLines.svelte';
  import { Throttled } from './throttled.svelte';

  /** A reason can change while the thing does not, so even a settled answer is asked for again. */
  const SETTLED_FOR_S = 5;
  /** So long after the pointer has moved over the controls, a new answer does not push them away. */
  const STEADY_MS = 2000;

  /** `state`: changes when the thing does. `brief`: only the answer. */
  const { address, state: changing, brief = false, children }: { address: string; state: unknown; brief?: boolean; children?: Snippet } = $props();
  const loader = new Loader<Story>();
  const story = $derived(access.may('why') && !loader.failed ? loader.value : null);
  /** A deadline is a time on the run's clock, which is hidden while presenting. */
  const namesTime = $derived(/\d\d:\d\d:\d\d/.test(story?.answer?.en ?? ''));
  const period = $derived(store.live && loader.value?.tone === 'ok' ? SETTLED_FOR_S : 1);
  const steps = $derived([...store.table('progress').values()].reduce((sum, each) => sum + each.facts, store.table('story').size));
  const version = new Throttled(() => `${store.run?.id} ${store.run?.branch} ${steps} ${JSON.stringify(changing)} ${Math.floor(store.second / period)}`);
  let asked = '';
  let height = $state(0);
  let steadyHeight = $state<number | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;

  $effect(() => {
    if (!access.may('why')) return;
    const isSame = asked === address;
    asked = address;
    void loader.ask(`${address} ${version.value}`, () => api.why(address, Math.ceil(store.playback.displayNs)), isSame);
  });
  $effect(() => () => clearTimeout(timer));

  function steady(): void {
    if (story) steadyHeight ??= height;
    clearTimeout(timer);
    timer = setTimeout(() => (steadyHeight = null), STEADY_MS);
  }
</script>

{#if story?.answer || !brief}
  <section class="opening grid gap-8" data-testid="why" bind:offsetHeight={height} style:height={steadyHeight === null ? null : `${steadyHeight}px`}>
    {#if !brief}<h4>{loader.value ? localize(loader.value.title) : t('story.why')}</h4>{/if}
    {#if !access.may('why')}<AidOffer aid="why" />
    {:else if loader.failed}<p class="muted">{loader.failed}</p>
    {:else if !story}<p class="muted">{t('inspect.loading')}</p>
    {:else if story.answer}<p class="answer keep-words" style:--hue={hueOf(story.tone)} data-testid="why-answer" data-tone={story.tone}>{localize(story.answer)}</p>{/if}
    {#if namesTime}<p class="muted">{t('story.now', { time: clockText(store.second * 1e9).split('.')[0]! })}</p>{/if}
    <Countdown {address} />
  </section>
{/if}
{#if children}<div class="controls" role="presentation" onpointermove={steady} onpointerdown={steady}>{@render children()}</div>{/if}
{#if story && !brief}
  <section class="grid gap-8" data-testid="why-history">
    <h4>{t('story.history')}</h4>
    <StoryLines lines={story.lines} {address} />
  </section>
{/if}

<style>
  .opening {
    flex: none;
    align-content: start;
    overflow-y: clip;
  }

  section h4 {
    margin: 0;
    color: var(--ink);
    overflow-wrap: anywhere;
  }

  .answer {
    padding-left: var(--space-8);
    border-left: var(--stroke-strong) solid var(--hue);
    overflow-wrap: anywhere;
  }

  .controls {
    display: contents;
  }
</style>
