<!-- A command to read and copy. A manifest in it is folded at first. -->
<script lang="ts">
  import { attempt } from '../../actions/actions';
  import { copyText } from '../../parts/clipboard';
  import CommandText from '../../parts/CommandText.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { t } from '../../text/index.svelte';

  /** `isBrief`: one line without buttons. */
  const { line, isBrief = false }: { line: string; isBrief?: boolean } = $props();
  let isWhole = $state(false);
  let copied = $state('');
  const shown = $derived(isWhole ? line : line.split('\n')[0]!);
</script>

{#if isBrief}<span class="clip" title={shown} data-testid="click-line"><CommandText line={shown} /></span>{:else}
  <div class="flex items-start on-chip rounded">
    <p class="grow min-w-0 pad-8 leading-tight">
      <span data-testid="click-line"><CommandText line={shown} /></span>
      {#if shown !== line}<button type="button" class="link" data-testid="click-whole" onclick={() => (isWhole = true)}>
          {t('act.manifest')}
        </button>{/if}
    </p>
    <IconButton
      type="button"
      icon={copied === line ? 'tick' : 'copy'}
      size={1}
      label={t('act.copy')}
      onclick={() => attempt(copyText(line).then(() => (copied = line)))}
    />
  </div>
{/if}
