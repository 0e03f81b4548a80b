<!-- The time that is left in an exam. At its end, the page shows the result. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { api } from '../../state/api';
  import { route } from '../../state/route.svelte';
  import { minutesText } from '../../text/timetable';
  import { t } from '../../text/index.svelte';
  import type { ExamView } from '../../wire';
  import { attempts } from './attempts.svelte';

  const { exam }: { exam: ExamView } = $props();
  const WARNS_S = 300;
  const ASKS_EVERY_MS = 10_000;
  let askedMs = Date.now();
  let nowMs = $state(Date.now());
  const leftS = $derived(Math.max(0, (exam.left_s ?? 0) - Math.max(0, nowMs - attempts.listedMs) / 1000));

  function tick(): void {
    nowMs = Date.now();
    if (leftS > 0) return void (access.view.is_class && nowMs - askedMs >= ASKS_EVERY_MS && checkClosed());
    route.set({ view: 'exercises', part: exam.id, choice: null });
    void attempts.load();
  }

  /** The lecturer can close the exam. Without an answer the clock goes on. */
  async function checkClosed(): Promise<void> {
    const { id } = exam;
    askedMs = nowMs;
    const list = await api.exercises().catch(() => undefined);
    if (!list?.exams.some((each) => each.id === id && each.left_s === 0)) return;
    route.set({ view: 'exercises', part: id, choice: null });
    attempts.take(list);
  }

  onMount(() => {
    const timer = setInterval(tick, 1000);
    return () => clearInterval(timer);
  });
</script>

<span class={['inline-aligned rigid gap-6 weight-650 text-18', { 'text-red': leftS < WARNS_S }]} role="timer" data-testid="exam-clock"><Icon name="clock" /><span class="sr">{t('exam.left')}</span>{minutesText(leftS)}</span>
