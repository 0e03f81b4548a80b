<!-- Moves within the prepared step on the screen, and plays it again. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import type { StepPlayback } from '../player/stepPlayback.svelte';
  import { t } from '../text/index.svelte';
  import { teaching } from '../actions/teaching.svelte';

  const { playback }: { playback: StepPlayback } = $props();
  const msOf = (event: Event) => Math.round((event.currentTarget as HTMLInputElement).valueAsNumber);
</script>

{#if playback.step.duration_ms > 500}
  <button
    class="button rigid"
    aria-label={t('teach.repeat')}
    title={t('teach.repeat')}
    data-testid="step-repeat"
    onclick={() => teaching.send('seek', { ms: 0, plays: true })}
  >
    <Icon name="again" size={1.1} />
  </button>
  <input
    class="min-w-0"
    type="range"
    max={playback.step.duration_ms}
    value={playback.ms}
    aria-label={t('teach.scrub')}
    title={t('teach.scrub')}
    data-testid="step-scrubber"
    oninput={(event) => playback.seek(msOf(event), false)}
    onchange={(event) => teaching.send('seek', { ms: msOf(event) })}
  />
{/if}

<style>
  input {
    flex: 0 1 12rem;
    width: 12rem;
    accent-color: var(--brass);
  }
</style>
