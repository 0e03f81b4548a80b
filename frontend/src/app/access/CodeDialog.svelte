<!-- Asks a student for their personal code of the class list. While the browser has the data of a student who is no
  longer signed in, it covers the page, and stays until that student is back or the data is removed. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { attempt } from '../../actions/actions';
  import { storedStudent } from '../../model/browserData';
  import { api } from '../../state/api';
  import { t } from '../../text/index.svelte';
  import { access } from '../../state/access.svelte';
  import BrowserWork from './BrowserWork.svelte';
  import { clusters } from './browserWork';
  import { signIn } from './signIn.svelte';

  const { isLocked } = $derived(signIn);
  /** Counts how often a locked dialog was closed, which opens a new one. */
  let closed = $state(0);
  let busy = $state(false);
  let code = $state('');
  let wrong = $state('');

  /** The page's connections and branches are those of the person that it was before. */
  async function enter(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    [busy, wrong] = [true, ''];
    const entered = await attempt(api.enterCode(code), (sentence) => (wrong = sentence));
    if (!entered) busy = false;
    else if (signIn.admit(entered.student_id)) location.reload();
  }

  function close(): void {
    if (isLocked) closed += 1;
    else access.enteringCode = false;
  }

  $effect(() => {
    document.documentElement.toggleAttribute('data-locked', isLocked);
    if (isLocked) access.enteringCode = true; // so that a wrong code is reported here
  });
</script>

{#key closed}
<Dialog bind:open={() => true, close} title={t('class.enterCode')} width={30} testid="code-dialog">
  <form id="personal-code" class="grid gap-12 above-6 one-column" onsubmit={enter}>
    <p class={['leading-wide', { muted: !isLocked }]}>{isLocked ? t(access.view.needs_code ? 'class.signedOut' : 'class.leftBehind') : t('class.codeWhy')}</p>
    {#if !isLocked || access.view.needs_code}<label class="grid gap-4 weight-600">{t('class.code')}<input class="mono" bind:value={code} required maxlength="40" autocomplete="off" autocapitalize="characters" spellcheck="false" data-testid="code" /></label>{/if}
    {#if wrong}<p class="notice red" role="alert">{wrong}</p>{/if}
    <!-- The person at a locked page may be the next student, so saving needs the code, unless the class has none. -->
    {#if storedStudent() && !(isLocked && access.view.needs_code)}<BrowserWork hasUnsent={clusters?.wasUsed ?? false} />{/if}
  </form>
  {#snippet actions()}
    {#if isLocked}<button class="button" data-testid="remove-work" onclick={() => signIn.removeData()}>{t('class.removeWork')}</button>
    {:else}<button class="button" onclick={close}>{t('access.close')}</button>{/if}
    {#if !isLocked || access.view.needs_code}<button class="button primary" form="personal-code" disabled={busy || code.trim() === ''} data-testid="code-go">{t('class.signIn')}</button>{/if}
  {/snippet}
</Dialog>
{/key}

<style>
  :global([data-locked] #app) {
    visibility: hidden;
  }

  :global([data-locked] [data-testid='code-dialog']) {
    visibility: visible;
  }
</style>
