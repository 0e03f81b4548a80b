<!-- A question with its options. After the choice: what was chosen, and once it is known, whether that was right. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import type { PredictionView } from '../../wire';
  import Marked from '../exercises/Marked.svelte';

  const { question, onchoose }: { question: PredictionView; onchoose?: ((option: number) => void) | undefined } =
    $props();
  const { ask, options, chosen, right, why } = $derived(question);
</script>

<div
  class="grid gap-8 one-column keep-words"
  data-testid="prediction"
  data-result={right === null ? '' : right === chosen}
>
  <p class={['text-18 leading-wide', { 'weight-600': chosen === null }]}><Marked text={ask} /></p>
  {#if chosen === null}
    {#each options as option, index (index)}
      <button
        class="boxed hoverable pad-8-12 text-18 text-start"
        disabled={!onchoose}
        data-testid="option-{index}"
        onclick={() => onchoose?.(index)}
      >
        <Marked text={option} />
      </button>
    {/each}
  {:else}
    <div class="grid gap-4 one-column" role="status">
      <p
        class={[
          'flex gap-6 text-18 weight-600',
          { 'text-ok': right === chosen, 'text-amber': right !== null && right !== chosen },
        ]}
      >
        {#if right !== null}<Icon name={right === chosen ? 'tick' : 'cross'} />{/if}
        <span class="min-w-0">
          <span class="muted weight-400">
            {t(right === null ? 'course.chosen' : right === chosen ? 'course.right' : 'course.wrong')}
          </span>
          <Marked text={options[chosen] ?? ''} />
        </span>
      </p>
      {#if right !== null && right !== chosen}
        <p class="flex gap-6 text-18 weight-600 text-ok">
          <Icon name="tick" /><span class="min-w-0">
            <span class="muted weight-400">{t('course.answer')}</span>
            <Marked text={options[right] ?? ''} />
          </span>
        </p>
        {#if why}<p class="text-18 leading-wide"><Marked text={why} /></p>{/if}
      {/if}
    </div>
  {/if}
</div>
