<!-- This run's stories with their results, the newest first. A click replays one. -->
<script lang="ts">
  import { beginOf } from '../model/stories';
  import Icon from '../parts/Icon.svelte';
  import { settings } from '../settings/settings.svelte';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { clockText } from '../text/format';
  import { localize, t } from '../text/index.svelte';
  import type { StoryRecord } from '../wire';

  const stories = $derived([...store.stories].reverse());

  /** The story that is being told for the first time does not give its end away. */
  function stepOf(story: StoryRecord) {
    return store.story?.whole.id === story.id && story.id === stories[0]?.id ? store.story.step : story.steps.at(-1)!;
  }

  function replay(story: StoryRecord): void {
    store.playStory(story);
    if (settings.phone) route.choose(null);
  }
</script>

<ol class="grid gap-4" data-testid="history">
  {#each stories as story (story.id)}
    {const step = $derived(stepOf(story))}
    <li>
      <button
        class="list-row grid text-start"
        disabled={beginOf(story) < store.horizonNs}
        title={t('story.replay')}
        aria-current={store.story?.whole.id === story.id}
        data-testid="history-story"
        onclick={() => replay(story)}
      >
        <span class="aligned gap-4 mono muted">
          <Icon name="again" size={1} />{clockText(beginOf(story)).slice(0, 8)}
        </span>
        <b class="break-anywhere">{localize(story.title)}</b>
        <span class={['keep-words', { 'text-red': step.tone === 'bad' }]}>{localize(step.sentence)}</span>
      </button>
    </li>
  {:else}
    <li class="muted">{t('story.nothing')}</li>
  {/each}
</ol>

<style>
  button {
    grid-template-columns: minmax(0, 1fr);
    gap: 0;
    white-space: normal;
  }

  [aria-current='true'] {
    box-shadow: inset var(--stroke-strong) 0 var(--brass);
  }
</style>
