<script lang="ts">
  import { localize, t } from '../../text/index.svelte';
  import type { CheckFixView } from '../../wire';
  import { hueOf, sharesOf } from './report';

  const { fix }: { fix: CheckFixView } = $props();
  const bars = $derived([
    { effect: fix.before, title: t('check.before', { kind: localize(fix.tried_in) }) },
    { effect: fix.after, title: t(fix.with_others ? 'check.afterAll' : 'check.after') },
  ]);
  const shares = $derived(sharesOf([fix.before, fix.after]));
</script>

<h4>{t('check.fix', { title: localize(fix.title) })}</h4>
{#each bars as { effect, title }, at (at)}
  <div class="column gap-2" style:--hue={hueOf(effect)}>
    <p class="flex between gap-8">
      <span class="muted">{title}</span><b class="hue nowrap">{localize(effect.label)} {localize(effect.length)}</b>
    </p>
    <div class="bar rounded-small overflow-hidden"><div class="h-full" style:width="{shares[at]! * 100}%"></div></div>
  </div>
{/each}
{#if fix.diff.length > 0}
  <pre
    class="mono rigid border rounded on-ground pad-8-12 leading-tight"
    data-testid="check-diff">{#each fix.diff as line, at (at)}<span
        class={['block', { 'text-ok': line.startsWith('+'), 'text-red': line.startsWith('-') }]}>{line}</span
      >{/each}</pre>
{/if}

<style>
  .bar {
    height: 1rem;
    background: color-mix(in srgb, var(--ok) 30%, var(--card));
  }

  .bar > div {
    margin-left: 8%;
    background: var(--hue);
  }

  pre {
    margin: 0;
    white-space: pre-wrap;
  }

  pre span {
    padding-left: 12ch;
    text-indent: -12ch;
  }
</style>
