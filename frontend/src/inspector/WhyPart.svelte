<script lang="ts" module>
  /** The resources whose objects have an answer, besides Pods and Nodes. */
  export const WITH_STORY = ['services', 'deployments', 'statefulsets', 'daemonsets', 'jobs', 'persistentvolumeclaims'];
</script>

<script lang="ts">
  /** Why a thing is as it is at the instant on the screen, and the timer that runs for it. */
  import { access } from '../state/access.svelte';
  import Countdown from '../parts/Countdown.svelte';
  import { api } from '../state/api';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import AidOffer from './AidOffer.svelte';
  import type { Story } from '../wire';
  import { Loader } from './loader.svelte';
  import StoryLines from './StoryLines.svelte';
  import { Throttled } from './throttled.svelte';

  /** `state`: changes when the thing does. */
  const { address, state }: { address: string; state: unknown } = $props();
  const loader = new Loader<Story>();
  const waits = $derived(loader.value?.lines.some((line) => line.running) ?? false);
  const steps = $derived([...store.table('story').values()].reduce((sum, story) => sum + story.steps, 0));
  const version = new Throttled(() => `${store.run?.id} ${store.run?.branch} ${steps} ${JSON.stringify(state)} ${waits || !store.live ? store.second : ''}`);
  let asked = '';

  $effect(() => {
    if (!access.may('why')) return;
    const isSame = asked === address;
    asked = address;
    void loader.ask(`${address} ${version.value}`, () => api.why(address, Math.ceil(store.playback.displayNs)), isSame);
  });
</script>

<section class="grid gap-8" data-testid="why">
  <h4>{loader.value ? localize(loader.value.title) : t('story.why')}</h4>
  {#if !access.may('why')}<AidOffer aid="why" />
  {:else if loader.failed}<p class="muted">{loader.failed}</p>
  {:else if loader.value}<StoryLines lines={loader.value.lines} {address} />
  {:else}<p class="muted">{t('inspect.loading')}</p>{/if}
  <Countdown {address} />
</section>

<style>
  section h4 {
    margin: 0;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
</style>
