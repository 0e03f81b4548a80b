<!-- The time that is left in an exam. At its end, the page shows the result. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { minutesText } from '../../teaching/timetable';
  import { t } from '../../text/index.svelte';
  import type { ExamView } from '../../wire';
  import { attempts } from './attempts.svelte';

  const { exam }: { exam: ExamView } = $props();
  const WARNS_S = 300;
  let nowMs = $state(Date.now());
  const leftS = $derived(Math.max(0, (exam.left_s ?? 0) - Math.max(0, nowMs - attempts.listedMs) / 1000));

  function tick(): void {
    nowMs = Date.now();
    if (leftS > 0) return;
    route.set({ view: 'exercises', part: exam.id, choice: null });
    void attempts.load();
  }

  onMount(() => {
    const timer = setInterval(tick, 1000);
    return () => clearInterval(timer);
  });
</script>

<span class="inline-aligned rigid gap-6 weight-650 text-18" class:text-red={leftS < WARNS_S} role="timer" data-testid="exam-clock"><Icon name="clock" /><span class="sr">{t('exam.left')}</span>{minutesText(leftS)}</span>
