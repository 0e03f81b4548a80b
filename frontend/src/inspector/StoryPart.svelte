<!-- A story with its steps up to the instant on the screen. A click on a step holds the screen there. -->
<script lang="ts">
  import { holding } from '../actions/holding.svelte';
  import { stepAt } from '../model/stories';
  import { store } from '../state/store.svelte';
  import { localize } from '../text/index.svelte';
  import type { StoryRecord } from '../wire';

  const { story }: { story: StoryRecord } = $props();
  const shown = $derived(store.story?.whole.id === story.id ? store.story : null);
  const last = $derived(shown?.index ?? stepAt(story, store.ns));
  const steps = $derived(story.steps.slice(0, last + 1).map((step, at) => (shown && at === last ? shown.step : step)));
</script>

<ol class="grid gap-4" data-testid="story-steps">
  {#each steps as step, index (index)}
    <li>
      <button class="list-row grid text-start" onclick={() => holding.show(story, index)}>
        <b class={{ 'text-red': step.tone === 'bad', 'text-ok': step.tone === 'ok' }}>
          {index + 1}
          {localize(step.title)}
        </b>
        <span class="keep-words">{localize(step.sentence)}</span>
      </button>
    </li>
  {/each}
</ol>

<style>
  button {
    white-space: normal;
  }
</style>
