<!-- After a pass: what the fault was, and how the student repaired it. -->
<script lang="ts">
  import StoryLines from '../../inspector/StoryLines.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { minutesText } from '../../text/timetable';
  import { t } from '../../text/index.svelte';
  import type { Debrief, ExerciseRecord } from '../../wire';
  import Marked from './Marked.svelte';
  import Paragraphs from './Paragraphs.svelte';
  import Worked from './Worked.svelte';

  const { record, debrief }: { record: ExerciseRecord; debrief: Debrief } = $props();
  const since = (ns: number) => minutesText(Math.max(0, ns - record.begun_ns) / 1e9);
  // The lines do not open: their messages belong in the side panel, which this view does not have.
  const fault = $derived(debrief.fault.map((line) => ({ ...line, event: 0 })));
</script>

<section class="grid gap-12 one-column" data-testid="debrief">
  <p class="tinted rounded aligned wrapping gap-4-8 pad-8-12" style:--hue="var(--ok)">
    <Icon name="tick" size={1.5} tone="ok" /><b class="grow text-20">{t('exercise.passed')}</b>
    {since(record.passed_ns ?? 0)} · {t('exercise.hintsUsed', { count: record.hints_used })}
  </p>
  <Paragraphs text={debrief.text} />
  {#if fault.length > 0}
    <h3>{t('exercise.fault')}</h3>
    <StoryLines lines={fault} />
  {/if}
  <h3>{t('exercise.repair')}</h3>
  <ol class="grid gap-6 one-column" data-testid="repair">
    {#each debrief.repair as { t_ns, action, goal }, index (index)}
      <li class="flex gap-12">
        <span class="mono muted rigid">{since(t_ns)}</span>
        {#if goal}<span class="flex min-w-0 gap-6 weight-600"><Icon name="tick" tone="ok" /><span class="min-w-0"><Marked text={goal} /></span></span>{:else}<code class="mono break-anywhere">{action}</code>{/if}
      </li>
    {/each}
  </ol>
  {#if record.worked.length > 0}<Worked parts={record.worked} />{/if}
</section>
