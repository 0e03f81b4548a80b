<script lang="ts">
  import { access } from '../state/access.svelte';
  import { untrack } from 'svelte';
  import Dialog from '../parts/Dialog.svelte';
  import Icon from '../parts/Icon.svelte';
  import { t } from '../text/index.svelte';
  import { apply } from '../actions/actions';
  import { noteTyped } from '../model/typedTexts';
  import { freshName, sampleDeployment } from './sampleDeployment';
  import { defineImage, dialogs } from '../state/dialogs.svelte';

  let { open = $bindable() }: { open: boolean } = $props();
  let text = $state('');
  let sample = $state('');
  let busy = $state(false);
  let wrong = $state.raw<string[]>([]);
  const isImage = $derived(/^kind: Image$/m.test(text));

  $effect(() => {
    void dialogs.draft;
    if (open) untrack(reset);
  });

  $effect(() => noteTyped('orrery-pasted', text === sample ? null : text));

  /** Runs when the dialog opens or gets a draft. A change in the cluster must not clear what is being read or typed. */
  function reset(): void {
    if (dialogs.draft) [text, dialogs.draft] = [dialogs.draft, ''];
    if (text.trim() === '') text = sample = sampleDeployment(freshName());
    wrong = [];
  }

  async function submit(): Promise<void> {
    if (busy) return;
    busy = true;
    wrong = [];
    const well = await apply(text, (sentence) => (wrong = [...wrong, sentence]));
    busy = false;
    if (!well) return;
    text = '';
    open = false;
  }
</script>

<Dialog bind:open title={t('deploy.title')} width={52} testid="yaml-dialog">
  <p class="muted" id="yaml-hint">{t(isImage ? 'deploy.imageHint' : 'deploy.hint')}</p>
  <textarea
    class="mono"
    bind:value={text}
    readonly={busy}
    spellcheck="false"
    aria-label={t('deploy.title')}
    aria-describedby="yaml-hint"
    data-testid="yaml-text"
    onkeydown={(event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && submit()}
  ></textarea>
  {#if wrong.length > 0}
    <ul class="notice red scroll" role="alert" data-testid="yaml-error">{#each wrong as sentence, i (i)}<li>{sentence}</li>{/each}</ul>
  {/if}
  {#snippet actions()}
    {#if text === sample && access.may('images')}<button class="button" onclick={() => defineImage('course/app:v1')}>{t('deploy.image')}</button>{/if}
    <button class="button" onclick={() => (open = false)}>{t('deploy.cancel')}</button>
    <button class="button primary" disabled={busy || text.trim() === ''} onclick={submit} data-testid="yaml-apply">
      <Icon name="play" fill size={1} />{t('deploy.apply')}
    </button>
  {/snippet}
</Dialog>

<style>
  p {
    margin: var(--space-4) 0 var(--space-12);
  }

  textarea {
    height: min(28rem, 55dvh);
    tab-size: 2;
  }

  ul {
    max-height: 8rem;
    margin-top: var(--space-8);
  }
</style>
