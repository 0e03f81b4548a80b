<script lang="ts">
  /** Collects captions with their instants and pictures. The run knows what was done in between. */
  import { download } from '../actions/download';
  import { attempt } from '../actions/actions';
  import { toasts } from '../state/toasts.svelte';
  import { apiOf } from '../state/api';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import type { RecordedStep } from '../wire';
  import { addLesson } from './opening';
  import { teaching } from '../actions/teaching.svelte';

  const MOST_STEPS = 100;
  const from_ns = Math.round(store.ns);
  let steps = $state<RecordedStep[]>([]);
  let say = $state('');

  function add(event?: Event): void {
    event?.preventDefault();
    if (!say.trim()) return;
    if (steps.length >= MOST_STEPS) return toasts.say(t('teach.recordFull', { count: MOST_STEPS }), true);
    const t_ns = Math.max(Math.round(store.recording.live.endNs), steps.at(-1)?.t_ns ?? from_ns);
    steps.push({ say: say.trim(), t_ns, view: [route.view, route.part].filter(Boolean).join('/'), subject: route.choice ? `${route.choice.kind}:${route.choice.id}` : '' });
    say = '';
  }

  async function finish(): Promise<void> {
    add();
    const recorded = await attempt(apiOf(currentBranch.id).record({ title: t('teach.recorded'), from_ns, steps }));
    if (!recorded) return;
    teaching.recording = false;
    download('lesson.yaml', 'application/yaml', recorded.text);
    await addLesson(recorded.text, 'lesson.yaml');
  }
</script>

<form class="aligned wrapping gap-8 pad-8 on-bar line-top" onsubmit={add} data-testid="recorder">
  <b class="text-red nowrap">{t('teach.recording', { count: steps.length })}</b>
  <input class="grow" type="text" bind:value={say} maxlength="500" placeholder={t('teach.recordHint')} aria-label={t('teach.recordHint')} data-testid="record-say" />
  <button class="button" disabled={!say.trim()} data-testid="record-add">{t('teach.recordAdd')}</button>
  <button class="button primary" type="button" disabled={steps.length === 0 && !say.trim()} data-testid="record-finish" onclick={finish}>{t('teach.recordFinish')}</button>
  <button class="button" type="button" onclick={() => (teaching.recording = false)}>{t('deploy.cancel')}</button>
</form>
