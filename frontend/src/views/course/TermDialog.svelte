<!-- One term of the glossary, over whatever is on the screen. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { dialogs } from '../../state/dialogs.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { courses } from './courses.svelte';
  import TermCard from './TermCard.svelte';

  const term = $derived(courses.terms.get(dialogs.term));
  const close = () => (dialogs.term = '');
  void courses.need();
</script>

{#if term}
  <Dialog bind:open={() => true, close} title={localize(term.name)} width={44} testid="term-dialog">
    <div class="above-6"><TermCard {term} /></div>
    {#snippet actions()}<button class="button primary" onclick={close}>{t('share.close')}</button>{/snippet}
  </Dialog>
{/if}
