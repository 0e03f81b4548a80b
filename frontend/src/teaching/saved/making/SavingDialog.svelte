<!-- Makes a file, with its progress, and then says what was left out of it. -->
<script lang="ts" module>
  import { mount, unmount } from 'svelte';
  import type { Made, Making } from './draft';
  import SavingDialog from './SavingDialog.svelte';

  type Make = (making: Making) => Promise<Made>;

  export function saveFile(make: Make): void {
    const dialog = mount(SavingDialog, { target: document.body, props: { make, onclose: () => void unmount(dialog) } });
  }
</script>

<script lang="ts">
  import { onMount } from 'svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import { download } from '../../../actions/download';
  import { t } from '../../../text/index.svelte';
  import LeftOut from '../LeftOut.svelte';

  const { make, onclose }: { make: Make; onclose: () => void } = $props();
  let open = $state(true);
  let share = $state(0);
  let made = $state.raw<Made>();
  let wrong = $state('');
  const save = () => made && download(made.name, 'text/html', made.html);

  onMount(() => {
    const cancel = new AbortController();
    make({ signal: cancel.signal, progress: (now) => (share = Math.max(share, now)) }).then(
      (file) => {
        made = file;
        save();
      },
      (error: Error) => (wrong = error.message || t('app.failed')),
    );
    return () => cancel.abort();
  });
  $effect(() => void (open || onclose()));
</script>

<Dialog bind:open title={t('saved.save')} width={40} testid="saving-dialog">
  <div class="grid gap-12 pad-4-0 leading-wide">
    {#if wrong}<p class="notice red" role="alert" data-testid="saving-error">{t('saved.failed', { reason: wrong })}</p>
    {:else if made}
      <p role="status" data-testid="saving-done">{t('saved.done', { name: made.name, size: (made.html.length / 1e6).toFixed(1) })}</p>
      <LeftOut omissions={made.omissions} />
    {:else}
      <p>{t('saved.making', { percent: Math.floor(share * 100) })}</p>
      <progress class="w-full" value={share} aria-label={t('saved.save')} data-testid="saving-progress"></progress>
    {/if}
  </div>
  {#snippet actions()}
    {#if made}<button class="button" onclick={save}>{t('saved.again')}</button>{/if}
    <button class={['button', { primary: made }]} data-testid="saving-close" onclick={() => (open = false)}>{t(made || wrong ? 'share.close' : 'deploy.cancel')}</button>
  {/snippet}
</Dialog>
