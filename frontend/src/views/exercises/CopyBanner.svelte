<!-- Says that the cluster on the screen is a copy in which a goal about the future has failed. -->
<script lang="ts">
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import type { ExerciseRecord } from '../../wire';
  import { attempts } from './attempts.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import Marked from './Marked.svelte';

  const { record }: { record: ExerciseRecord } = $props();
  const goal = $derived(record.goals.find(({ id }) => id === record.tried));
</script>

<div class="notice aligned wrapping gap-4-16 rigid" style:--hue="var(--violet)" role="status" data-testid="copy-banner">
  <div>
    <p class="text-18"><b>{t('exercise.copyOf')}</b> <Marked text={goal?.text ?? ''} /></p>
    <p class="muted">{t('exercise.copyNote')}</p>
  </div>
  {#if access.isOwnHere}<button class="button primary push-end" disabled={exercise.moving} data-testid="leave-copy" onclick={() => attempts.leaveCopy(record.exercise)}><Icon name="undo" size={1.1} />{t('exercise.leaveCopy')}</button>{/if}
</div>
