<!-- Within the controller manager's box: which of its controllers decides, and what it wants, sees and does. -->
<script lang="ts">
  import type { Rect } from '../../../pictures/figure/geometry';
  import { localize, t } from '../../../text/index.svelte';
  import type { Reconciliation } from '../../../wire';
  import { styleOf } from '../layout/rects';

  const { decision, place }: { decision: Reconciliation; place: Rect } = $props();
  const PARTS = ['wants', 'sees', 'does'] as const;
</script>

<div class="decision absolute column no-pointer" style={styleOf(place)} data-testid="decision">
  <b class="clip text-center weight-650">{localize(decision.controller)}</b>
  <div class="parts flex">
    {#each PARTS as part (part)}
      <div class="column nowrap {part}">
        <span class="minor muted">{t(`subject.${part}`)}</span><b class="clip weight-650">{localize(decision[part])}</b>
      </div>
    {/each}
  </div>
</div>

<style>
  .decision {
    justify-content: space-evenly;
    line-height: 1.15;
  }

  .parts {
    gap: 0.25em;
  }

  .parts > div {
    flex: auto;
    min-width: 0;
    padding-inline: 0.35em;
    border-radius: 0.35em;
    background: var(--chip);
  }

  .parts > .does {
    background: color-mix(in srgb, var(--blue) 9%, var(--card));
  }

  .does > b,
  .decision > b {
    color: var(--blue);
  }
</style>
