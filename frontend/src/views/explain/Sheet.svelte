<script lang="ts">
  import { onMount } from 'svelte';
  import { t } from '../../text/index.svelte';
  import type { YamlEditor } from '../objects/editor';
  import { explaining, type Sheet } from './explaining.svelte';

  const { sheet, shown }: { sheet: Sheet; shown: boolean } = $props();
  let place = $state<HTMLElement>();
  let editor = $state.raw<YamlEditor>();
  let failed = $state(false);
  const wrong = $derived(explaining.problems.filter((one) => one.sheet === sheet));

  onMount(() => {
    let gone = false;
    import('../objects/editor').then(
      ({ YamlEditor: Editor }) => {
        if (gone || !place) return;
        editor = new Editor(place, explaining[sheet], { typed: (text, replaced) => explaining.typed(sheet, text, replaced), save: () => void explaining.decide(), label: t(`explain.sheet.${sheet}`), judged: true });
      },
      () => (failed = true),
    );
    return () => {
      gone = true;
      editor?.destroy();
    };
  });
  $effect(() => {
    if (explaining.put >= 0) editor?.show(explaining[sheet]);
  });
  // Problems without a line are only listed below the text.
  $effect(() => editor?.complain(wrong.flatMap(({ text, line, severity }) => (line === undefined ? [] : [{ path: '', text, severity, line }]))));

  export function goTo(line: number): void {
    editor?.goTo(line);
  }
</script>

<div class={['sheet cover', { hidden: !shown }]} data-testid="explain-{sheet}">
  {#if failed}<p class="muted pad-16">{t('app.failed')}</p>{:else if !editor}<p class="muted pad-16">{t('inspect.loading')}</p>{/if}
  <div class="cover" bind:this={place}></div>
</div>

<style>
  .hidden {
    visibility: hidden;
  }
</style>
