<!-- Says what a chapter is missing, and leads back to the last step at which it was intact. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { t } from '../../text/index.svelte';
  import type { ChapterStepRecord } from '../../wire';
  import { attempts } from '../exercises/attempts.svelte';
  import Marked from '../exercises/Marked.svelte';

  const { chapter, step }: { chapter: string; step: ChapterStepRecord } = $props();
</script>

{#if step.damage}
  {const damage = $derived(step.damage)}
  <div class="notice grid gap-8 one-column rigid" style:--hue="var(--amber)" role="status" data-testid="step-damage">
    <p class="keep-words leading-wide">
      <Marked text={damage.text} />
      {t(step.is_checking ? 'course.checking' : 'course.repairOrReturn')}
    </p>
    <button
      class="button primary"
      disabled={exercise.moving}
      onclick={() => attempts.repeatFrom(chapter, damage.back_ns)}
    >
      <Icon name="undo" size={1.1} />{t(
        exercise.moving ? 'course.returning' : damage.back_to === step.number ? 'course.repeat' : 'course.backTo',
        {
          number: damage.back_to + 1,
        },
      )}
    </button>
  </div>
{/if}
