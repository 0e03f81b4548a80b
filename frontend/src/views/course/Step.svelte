<!-- One step of a chapter: its text, the prediction, and the task. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import type { ChapterStepRecord } from '../../wire';
  import Marked from '../exercises/Marked.svelte';
  import Paragraphs from '../exercises/Paragraphs.svelte';
  import { PLACEHOLDER } from '../terminal/editor';
  import Commands from '../workspace/Commands.svelte';
  import Choices from './Choices.svelte';

  const {
    step,
    onpredict,
  }: {
    step: ChapterStepRecord;
    onpredict?: ((option: number) => void) | undefined;
  } = $props();
  const isDone = $derived(step.state === 'done');
</script>

{#snippet prediction()}
  {#if step.prediction}
    <section class="grid gap-4 one-column" data-newest={step.state === 'asking' || undefined}>
      <h3 class="text-brass text-16">{t('course.predict')}</h3>
      <Choices question={step.prediction} onchoose={onpredict} />
      {#if isDone && step.prediction.right === null}<p class="muted">{t('course.undecided')}</p>{/if}
    </section>
  {/if}
{/snippet}

<div class="grid gap-12 one-column" data-testid="step-say"><Paragraphs text={step.say} /></div>
{#if step.state === 'preparing' && !step.damage}<p class="muted text-18" role="status">{t('course.preparing')}</p>{/if}
{#if !isDone}{@render prediction()}{/if}
{#if step.task}
  <section
    class="task grid gap-8 one-column pad-8-12 rounded on-card"
    style:--hue="var(--{isDone ? 'ok' : 'brass'})"
    data-testid="step-task"
    data-newest={(!isDone && step.prediction !== null) || undefined}
  >
    <h3 class="aligned gap-6 hue text-16">
      {#if isDone}<Icon name="tick" />{/if}{t(isDone ? 'course.done' : 'course.try')}
    </h3>
    <div class="grid gap-8 one-column weight-600"><Paragraphs text={step.task} /></div>
    <Commands lines={step.commands} />
    {#if !isDone && step.commands.some((line) => PLACEHOLDER.test(line))}<p class="muted">{t('course.gap')}</p>{/if}
    {#if step.found}<p class="muted leading-wide" data-testid="step-found"><Marked text={step.found} /></p>{/if}
  </section>
{/if}
<div class="grid gap-12 one-column" aria-live="polite">
  {#if isDone}
    {#if step.prediction || step.then}
      <div class="grid gap-12 one-column" data-newest data-testid="step-then">
        {@render prediction()}{#if step.then}<Paragraphs text={step.then} />{/if}
      </div>
    {/if}
  {:else}
    {#each step.hints as hint, index (index)}
      <div class="notice brass grid gap-4 one-column" data-testid="hint" data-newest>
        <b>{t('exercise.hint', { number: index + 1 })}</b><Paragraphs text={hint} />
      </div>
    {/each}
    {#if step.solution.length > 0}
      <div class="notice brass grid gap-6 one-column" data-testid="step-solution" data-newest>
        <b>{t('course.solution')}</b>
        <Commands lines={step.solution} />
      </div>
    {/if}
  {/if}
  {#if step.remark}<div
      class="notice grid gap-4 one-column"
      style:--hue="var(--amber)"
      data-testid="step-remark"
      data-newest
    >
      <Paragraphs text={step.remark} />
    </div>{/if}
  {#if step.is_checking && !step.damage}<p class="muted" data-testid="step-checking">{t('course.checking')}</p>{/if}
</div>

<style>
  .task {
    border: var(--stroke-strong) solid var(--hue);
  }
</style>
