<!-- Shows the command that exports the current scene or lesson step as a clip. -->
<script lang="ts">
  import '../text/later';
  import { teaching } from '../actions/teaching.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import { player } from '../player/player.svelte';
  import { settings } from '../settings/settings.svelte';
  import { dialogs } from '../state/dialogs.svelte';
  import { store } from '../state/store.svelte';
  import { clipCommand, DEFAULT_SEED, isOwnLesson, stepsAround } from '../teaching/clips/command';
  import { t } from '../text/index.svelte';
  import CommandLine from './clicks/CommandLine.svelte';

  const [EXAMPLE, USUAL_FILE] = ['pod-creation', 'lesson.yaml'];
  // Read once: a scene may continue behind the dialog.
  const [{ playing }, { step }] = [teaching, player];
  const detour = playing?.desk?.detours.find(({ title }) => title.en === playing.away?.en)?.scene;
  const scene = detour || step?.scene || playing?.lesson.scene;
  const lesson = scene ? null : playing;
  const isOwn = !!lesson && isOwnLesson(lesson.lesson.id);
  const count = detour ? 1 : (playing?.lesson.steps ?? (scene ? step!.count : 1));
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  let [first, last] = $state(lesson ? stepsAround(lesson) : [1, count]);
  let file = $state(USUAL_FILE);
  let format = $state('mp4');
  const source = $derived(isOwn ? file.trim() || USUAL_FILE : scene || (lesson?.lesson.id ?? EXAMPLE));
  const { language, theme } = $derived(settings);
  const seed = $derived(store.run?.seed ?? DEFAULT_SEED);
</script>

<Dialog bind:open={dialogs.clip} title={t('saved.clip')} width={54} testid="clip-dialog">
  <div class="column gap-12 pad-4-0">
    <p class="muted leading-wide">{t('clip.hint')}</p>
    {#if !scene && !lesson}<p>{t('clip.example')}</p>{:else if lesson?.away}<p>{t('clip.detour')}</p>{/if}
    {#if isOwn}
      <label class="aligned wrapping gap-8">
        {t('clip.file')}<input class="mono grow" bind:value={file} spellcheck="false" data-testid="clip-file" />
      </label>
    {/if}
    <div class="flex wrapping gap-16">
      {#if count > 1}
        <label class="aligned gap-8">
          {t('clip.first')}
          <select bind:value={first} onchange={() => (last = Math.max(first, last))} data-testid="clip-first">
            {#each numbers as number (number)}<option value={number}>{number}</option>{/each}
          </select>
        </label>
        <label class="aligned gap-8">
          {t('clip.last')}
          <select bind:value={last} onchange={() => (first = Math.min(first, last))} data-testid="clip-last">
            {#each numbers as number (number)}<option value={number}>{number}</option>{/each}
          </select>
        </label>
      {/if}
      <label class="aligned gap-8">
        {t('clip.format')}
        <select bind:value={format} data-testid="clip-format">
          {#each ['mp4', 'gif'] as each (each)}<option value={each}>{each.toUpperCase()}</option>{/each}
        </select>
      </label>
    </div>
    <CommandLine line={clipCommand({ source, first, last, count, format, language, theme, seed })} />
  </div>
  {#snippet actions()}<button class="button" onclick={() => (dialogs.clip = false)}>
      {t('share.close')}
    </button>{/snippet}
</Dialog>
