<script lang="ts">
  import { t } from '../../text/index.svelte';
  import { type Lesson, LESSONS, linesOf, MORE, ports, written } from './lessons';
  import { shells } from './shells.svelte';

  const { onrun = () => {} }: { onrun?: () => void } = $props();

  function run(lesson: Lesson): void {
    const shell = shells.ensure();
    shell.run(linesOf(lesson, shell.host));
    onrun();
  }
</script>

{#snippet list(lessons: readonly Lesson[])}
  <ol class="grid gap-6">
    {#each lessons as lesson (lesson.id)}
      <li>
        <button class="card lesson grid w-full text-start gap-4" data-testid="lesson-{lesson.id}" onclick={() => run(lesson)}>
          <span class="what">{t(lesson.text, ports())}</span>
          <code class="mono muted">{#each written(lesson.line).split(' ') as word, i (i)}{i > 0 ? ' ' : ''}<span>{word}</span>{/each}</code>
        </button>
      </li>
    {/each}
  </ol>
{/snippet}

<div class="scroll h-full pad-16" tabindex="-1">
  <h2 class="text-18">{t('terminal.lecture')}</h2>
  <p class="muted">{t('terminal.lectureHint')}</p>
  {@render list(LESSONS)}
  <h2 class="text-18">{t('terminal.more')}</h2>
  {@render list(MORE)}
</div>

<style>
  h2:not(:first-child) {
    margin-top: var(--space-16);
  }

  p {
    margin: var(--space-2) 0 var(--space-4);
  }

  ol {
    margin-top: var(--space-8);
  }

  .lesson {
    padding: var(--space-8) var(--space-12);
  }

  .lesson:hover {
    border-color: var(--line-strong);
    background: var(--card-high);
  }

  /* Whole words move to the next line; a word longer than a line is broken. */
  code span {
    display: inline-block;
    max-width: 100%;
    line-break: anywhere;
  }
</style>
