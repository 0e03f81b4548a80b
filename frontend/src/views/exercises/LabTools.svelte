<!-- Undo, restart, waiting, the kubeconfig and handing in. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Dropdown from '../../parts/Dropdown.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { saveLinked } from '../../actions/serverFile';
  import { attempt } from '../../actions/actions';
  import MoveButton from './MoveButton.svelte';
  import { type Api, apiOf } from '../../state/api';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { backend } from '../../backends/current';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { ExerciseRecord } from '../../wire';
  import { attempts } from './attempts.svelte';
  import CurrentHandIn from './CurrentHandIn.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import Marked from './Marked.svelte';

  const { record }: { record: ExerciseRecord } = $props();
  const USUAL_WAIT_S = 30;
  const FAST = 15;
  const USE = navigator.userAgent.includes('Windows')
    ? '`$env:KUBECONFIG = "$HOME/Downloads/orrery.kubeconfig"`'
    : '`export KUBECONFIG=~/Downloads/orrery.kubeconfig`';
  const dialogs = $state({ restart: false, vary: false, kubectl: false, handIn: false });
  const isNarrow = $derived(settings.phone || settings.units < 1700);
  const waitS = $derived(exercise.step(record.step)?.skip_s ?? USUAL_WAIT_S);
  const last = $derived(record.last_action);
  const undoText = $derived(last ? t('exercise.undoOf', { action: last.text }) : t('exercise.nothingToUndo'));
  /** The branch whose clock was sped up, and until when. */
  let hurry = $state.raw<{ run: Api; untilS: number } | null>(null);
  const isFast = $derived(hurry !== null || store.pace.mode === 'fastest' || (store.pace.mode === 'real-time' && store.pace.factor > 1));

  async function setFactor(run: Api, factor: number): Promise<void> {
    await run.control({ action: 'mode', mode: 'real-time' });
    await run.control({ action: 'factor', factor });
  }

  function speedUp(): void {
    hurry = { run: apiOf(currentBranch.id), untilS: store.second + waitS };
    void attempt(setFactor(hurry.run, FAST));
  }

  function slowDown(): void {
    const run = hurry?.run ?? apiOf(currentBranch.id);
    hurry = null;
    if (store.branches.some(({ id }) => id === run.branch)) void attempt(setFactor(run, 1));
  }

  $effect(() => void (hurry && !exercise.moving && (store.second >= hurry.untilS || hurry.run.branch !== currentBranch.id) && slowDown()));
  onDestroy(() => hurry && slowDown());
</script>

<div class="tools aligned gap-6 min-w-0" role="group" aria-label={t('exercise.tools')}>
  {#if record.state !== 'passed'}
    <button class="button undo" disabled={!last || exercise.moving} title={undoText} data-testid="exercise-undo" onclick={() => last && attempts.undo(record.exercise, last)}>
      <Icon name="undo" size={1.1} />{t('exercise.undo')}{#if last}<code class="mono muted clip weight-400">{last.text}</code>{/if}
    </button>
  {/if}
  <button class="button rigid" disabled={exercise.moving} title={t('exercise.restart')} data-testid="exercise-restart" onclick={() => (dialogs.restart = true)}><Icon name="again" size={1.1} /><span class={{ sr: isNarrow }}>{t('exercise.restart')}</span></button>
  <button class="button rigid push-end" aria-pressed={isFast} title={t('exercise.waitHint', { seconds: waitS })} data-testid="exercise-wait" onmousedown={(event) => event.preventDefault()} onclick={isFast ? slowDown : speedUp}><Icon name="skip" size={1.1} /><span class={{ sr: settings.phone && !record.steps }}>{hurry ? t('exercise.skipping', { seconds: Math.max(0, hurry.untilS - store.second) }) : t('exercise.wait', { seconds: waitS })}</span></button>
  {#if !record.steps}
    <Dropdown class="button rigid" label={t('view.more')} testid="exercise-more" opens={settings.phone ? 'above-end' : 'below-end'}>
      {#snippet face()}<Icon name="ellipsis" />{/snippet}
      {#if record.has_variants && !attempts.examOf(record.exercise)}<button class="list-row" data-testid="vary" onclick={() => (dialogs.vary = true)}><Icon name="again" size={1.1} />{t('exercise.vary')}</button>{/if}
      <button class="list-row" data-testid="own-kubectl" onclick={() => (dialogs.kubectl = true)}><Icon name="kubectl" size={1.1} />{t('exercise.kubectl')}</button>
      {#if !attempts.examOf(record.exercise)}<button class="list-row" data-testid="hand-in" onclick={() => (dialogs.handIn = true)}><Icon name="share" size={1.1} />{t('exercise.handIn')}</button>{/if}
      <MoveButton look="list-row" />
    </Dropdown>
  {/if}
</div>

{#each ['restart', 'vary'] as const as action (action)}
  <Dialog bind:open={dialogs[action]} title={t(`exercise.${action}`)} width={30} testid="{action}-dialog">
    <p class="above-6 leading-wide">{t(record.steps ? 'course.restartAsk' : `exercise.${action}Ask`)}</p>
    {#snippet actions()}
      <button class="button" onclick={() => (dialogs[action] = false)}>{t('exercise.cancel')}</button>
      <button class="button primary" data-testid="{action}-yes" onclick={() => ((dialogs[action] = false), attempts.restart(record.exercise, action))}>{t(`exercise.${action}`)}</button>
    {/snippet}
  </Dialog>
{/each}
<Dialog bind:open={dialogs.kubectl} title={t('exercise.kubectl')} width={38} testid="kubectl-dialog">
  <div class="grid gap-12 above-6 leading-wide one-column">
    {#if backend.runsHere(currentBranch.id)}<p>{t(backend.keepsLesson ? 'class.kubectl' : 'site.kubectl')}</p>{:else}
      <p>{t('exercise.kubectlHow')}</p>
      <p><Marked text={USE} code="copy" /></p>
      <p class="muted">{t('exercise.kubectlNote')}</p>
    {/if}
  </div>
  {#snippet actions()}
    <button class="button" onclick={() => (dialogs.kubectl = false)}>{t('toast.close')}</button>
    {#if backend.runsHere(currentBranch.id)}<MoveButton look="button primary" onfail={() => (dialogs.kubectl = false)} />{:else}
      <a class="button primary" href={currentBranch.path('/api/kubeconfig')} download="orrery.kubeconfig" onclick={saveLinked} data-testid="exercise-kubeconfig"><Icon name="save" />{t('access.kubeconfig')}</a>
    {/if}
  {/snippet}
</Dialog>
{#if dialogs.handIn}<CurrentHandIn bind:open={dialogs.handIn} />{/if}

<style>
  .tools {
    flex: 0 1 auto;
  }

  .undo {
    max-width: min(18rem, 55vw);
    overflow: hidden;
  }
</style>
