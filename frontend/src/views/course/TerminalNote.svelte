<!-- Says that the terminal is not at its usual prompt, and offers the way back. -->
<script lang="ts">
  import { t } from '../../text/index.svelte';
  import Marked from '../exercises/Marked.svelte';
  import { shells } from '../terminal/shells.svelte';
  import { type Situation, situationOf } from '../terminal/situation';

  /** A pasted listing or a short command passes through these situations. */
  const SETTLES_MS = 800;
  const RUNS_LONG_MS = 12_000;
  const shell = $derived(shells.current);
  const now = $derived(shell && !shell.editing && !shell.paging ? situationOf(shell) : null);
  let shown = $state<Situation | null>(null);
  const isElsewhere = $derived(shown === 'container' || shown === 'host');

  $effect(() => {
    const next = now;
    const timer = setTimeout(
      () => (shown = next),
      next === 'running' && !shell?.hasTypedAhead ? RUNS_LONG_MS : SETTLES_MS,
    );
    return () => clearTimeout(timer);
  });

  function leave(): void {
    if (isElsewhere) shell?.startAfresh();
    else shell?.feed('\x03');
    shown = null;
    shell?.focus();
  }
</script>

{#if shown && shell}
  {const hosts = $derived({ host: shell.machine, home: shell.firstMachine })}
  <div class="aligned between gap-8 pad-4-8 tinted rigid" style:--hue="var(--amber)" data-testid="terminal-note">
    <p class="min-w-0 keep-words" role="status"><Marked text={t(`course.terminal.${shown}`, hosts)} /></p>
    {#if shown !== 'directory'}<button class="button rigid" onclick={leave}>
        {isElsewhere ? t('course.terminal.back', hosts) : 'Ctrl-C'}
      </button>{/if}
  </div>
{/if}
