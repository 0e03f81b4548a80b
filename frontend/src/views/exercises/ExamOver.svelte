<!-- In the place of what a student could do, in the task of an exam that is over. -->
<script lang="ts">
  import { t } from '../../text/index.svelte';
  import type { ExamView } from '../../wire';
  import { endingOf } from './progress';

  const { exam }: { exam: ExamView } = $props();
</script>

<div class="grid gap-12 pad-16 content-start text-18" role="status" data-testid="exam-over">
  <p class="notice brass"><b>{t(endingOf(exam))}</b> {t('exam.noMoreWork')}</p>
  <p><a class="button primary" href="#/exercises/{exam.id}">{t('exam.showResult')}</a></p>
</div>
