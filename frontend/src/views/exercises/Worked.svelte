<!-- The worked solution of an exercise. -->
<script lang="ts">
  import { t } from '../../text/index.svelte';
  import type { ExerciseRecord } from '../../wire';
  import Commands from '../workspace/Commands.svelte';
  import Paragraphs from './Paragraphs.svelte';

  const { parts }: { parts: ExerciseRecord['worked'] } = $props();
</script>

<section class="grid gap-8 one-column" data-testid="worked">
  <h3>{t('exercise.worked')}</h3>
  {#each parts as { say, run }, index (index)}
    <Paragraphs text={say} />
    {#if run}<Commands lines={[run]} />{/if}
  {/each}
</section>
