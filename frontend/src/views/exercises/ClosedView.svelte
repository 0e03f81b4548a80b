<!-- In the place of a view that an exercise or an exam does not allow. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import AidOffer from '../../inspector/AidOffer.svelte';
  import { attempts } from './attempts.svelte';
  import ExamOver from './ExamOver.svelte';
  import { exercise, type Permission } from '../../state/exercise.svelte';

  const { need }: { need?: Permission | undefined } = $props();
  const id = $derived(exercise.record?.exercise ?? '');
</script>

{#snippet back()}<button class="button primary" onclick={() => attempts.show(id)}>{t('exercise.back')}</button>{/snippet}

<div class="centered h-full pad-16 scroll" data-testid="closed-view">
  <section class="grid gap-12 text-18">
    <h2 class="aligned gap-8"><Icon name="lock" size={1.5} />{t(`view.${route.view}`)}</h2>
    {#if attempts.ended}<ExamOver exam={attempts.ended} />
    {:else if attempts.examOf(id)}
      <p>{t('exam.closed')}</p>
      <p>{@render back()}</p>
    {:else if store.inExam}
      <p>{t('exam.running')}</p>
      <p><a class="button primary" href="#/exercises">{t('exam.toExams')}</a></p>
    {:else if need === 'pictures' || need === 'why'}<AidOffer aid={need}>{@render back()}</AidOffer>
    {:else}
      <p>{t('exercise.noScenes')}</p>
      <p class="toolbar"><button class="button" onclick={() => attempts.leave()}>{t('exercise.leave')}</button>{@render back()}</p>
    {/if}
  </section>
</div>

<style>
  section {
    max-width: 34rem;
  }
</style>
