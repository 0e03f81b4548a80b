<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ExplainedPod } from '../../wire';
  import { explaining } from './explaining.svelte';
  import { fixText } from './fixing';

  const { answer }: { answer: ExplainedPod } = $props();
  const FEW = 3;
  let all = $state(false);
  const shown = $derived(all ? answer.fixes : answer.fixes.slice(0, FEW));
</script>

<div class="verdict grid rigid gap-8" aria-live="polite">
  <p class={['notice brass why flex items-start gap-8', { red: answer.selected === null }]} data-testid="explain-why"><Icon name={answer.selected ? 'star' : 'cross'} size={1.1} fill={answer.selected !== null} /><span><b class="weight-650">{t('explain.why')}</b> {localize(answer.why)}{#each answer.causes as cause, i (i)}<span class="cause block weight-600" data-testid="explain-cause">{localize(cause)}</span>{/each}</span></p>
  {#if answer.fixes.length > 0}
    <div class="fixes grid gap-6" data-testid="explain-fixes">
      <b class="weight-650">{t('explain.fixes')}</b>
      <ul class="grid gap-6">
        {#each shown as fix, i (i)}
          <li class="card flex items-start gap-8">
            <Icon name="bolt" size={1.1} />
            <span class="text grow">{fixText(fix)}{#each fix.commands as command (command)}<code class="mono muted block break-anywhere">{command}</code>{/each}</span>
            {#if fix.edits.length > 0}<button class="button small rigid" onclick={() => explaining.apply(fix)} data-testid="explain-fix">{t('explain.fix')}</button>{/if}
          </li>
        {/each}
      </ul>
      {#if answer.fixes.length > FEW}<p><button class="button small rigid" aria-expanded={all} onclick={() => (all = !all)}>{t(all ? 'explain.fewerFixes' : 'explain.moreFixes', { count: answer.fixes.length - FEW })}</button></p>{/if}
    </div>
  {/if}
</div>

<style>
  .why :global(svg),
  li > :global(svg) {
    margin-top: 0.12em;
    color: var(--brass);
  }

  .why.red :global(svg) {
    color: var(--red-ink);
  }

  .cause {
    margin-top: var(--space-6);
  }

  li {
    padding: var(--space-6) var(--space-8) var(--space-6) var(--space-16);
  }

  .text {
    align-self: center;
  }
</style>
