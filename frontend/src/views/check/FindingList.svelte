<script lang="ts">
  import { localize, t } from '../../text/index.svelte';
  import type { CheckReportView } from '../../wire';
  import { checking } from './checking.svelte';
  import { byCause, findingHue, nameAmong, type Shown } from './report';

  const { report, shown }: { report: CheckReportView; shown: Shown } = $props();
  const subjects = $derived(report.findings.map(({ subject }) => subject));
</script>

<div class="column gap-8" data-testid="check-findings">
  {#each byCause(report.findings) as findings (findings[0]!.cause)}
    <div class="aligned wrapping gap-4-8">
      <h3 class="text-18 hue" style:--hue={findingHue(findings[0]!)}>{localize(findings[0]!.title)}</h3>
      {#each findings as finding (finding.number)}
        {const { number, cause, subject, aspect, severity, accepted } = $derived(finding)}
        <button
          class="button small max-w-full"
          style:--hue={findingHue(finding)}
          aria-pressed={number === shown.finding?.number}
          title={t(`check.${accepted ? 'accepted' : severity}`)}
          onclick={() => (checking.chosen = { cause, subject, aspect })}
          data-testid="check-finding-{number}"
        >
          <b class="hue">{number}</b><span class="clip">{nameAmong(subject, subjects)}</span>
        </button>
      {/each}
    </div>
  {/each}
</div>
