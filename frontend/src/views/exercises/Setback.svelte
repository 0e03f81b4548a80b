<!-- A broken rule or a lost goal, and the action that did it. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { t } from '../../text/index.svelte';
  import type { ExerciseRecord } from '../../wire';
  import { attempts } from './attempts.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import Marked from './Marked.svelte';

  const { record }: { record: ExerciseRecord } = $props();
  const { setback } = $derived(record);
  let dismissedNs = $state(-1);
</script>

{#if setback && setback.t_ns !== dismissedNs}
  {const { action, kind } = $derived(setback)}
  <div class="notice flex items-start gap-8 rigid" style:--hue="var(--{kind === 'rule' ? 'red' : 'amber'})" role="alert" data-testid="setback">
    <div class="grid grow min-w-0 gap-6 one-column">
      <p class="text-18"><b>{t(`exercise.setback.${kind}`)}</b> <Marked text={setback.text} /></p>
      {#if action}<p class="clip" title={action.text}>{t('exercise.setback.after')} <code class="mono">{action.text}</code></p>{/if}
      <p class="toolbar">
        {#if action}<button class="button primary" disabled={exercise.moving} data-testid="continue-before" onclick={() => attempts.undo(record.exercise, action)}><Icon name="undo" size={1.1} />{t('exercise.continueBefore')}</button>
        {:else}<button class="button primary" disabled={exercise.moving} onclick={() => attempts.restart(record.exercise)}>{t('exercise.restart')}</button>{/if}
        <span class="muted">{t(kind === 'rule' ? 'exercise.setback.noPass' : 'exercise.setback.goOn')}</span>
      </p>
    </div>
    {#if kind === 'goal'}<IconButton icon="cross" label={t('toast.close')} onclick={() => (dismissedNs = setback.t_ns)} />{/if}
  </div>
{/if}
