<!-- Asks a student for their personal code of the class list. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { attempt } from '../../actions/actions';
  import { api } from '../../state/api';
  import { t } from '../../text/index.svelte';
  import { access } from '../../state/access.svelte';

  let busy = $state(false);
  let code = $state('');
  let wrong = $state('');

  /** The page's connections and branches are those of the person that it was before. */
  async function enter(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    [busy, wrong] = [true, ''];
    if (await attempt(api.enterCode(code), (sentence) => (wrong = sentence))) location.reload();
    else busy = false;
  }
</script>

<Dialog bind:open={access.enteringCode} title={t('class.enterCode')} width={30} testid="code-dialog">
  <form id="personal-code" class="grid gap-12 above-6 one-column" onsubmit={enter}>
    <p class="muted leading-wide">{t('class.codeWhy')}</p>
    <label class="grid gap-4 weight-600">{t('class.code')}<input class="mono" bind:value={code} required maxlength="40" autocomplete="off" autocapitalize="characters" spellcheck="false" data-testid="code" /></label>
    {#if wrong}<p class="notice red" role="alert">{wrong}</p>{/if}
  </form>
  {#snippet actions()}
    <button class="button" onclick={() => (access.enteringCode = false)}>{t('access.close')}</button>
    <button class="button primary" form="personal-code" disabled={busy || code.trim() === ''} data-testid="code-go">{t('class.signIn')}</button>
  {/snippet}
</Dialog>
