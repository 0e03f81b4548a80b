<!-- The fields of an action, with the command that their values make. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Command } from '../../actions/menus/action';
  import { actingAt } from '../../actions/menus/groups';
  import type { ActionPreview } from '../../generated/records';
  import { Loader } from '../../inspector/loader.svelte';
  import { api } from '../../state/api';
  import { localize, t } from '../../text/index.svelte';
  import CommandLine from './CommandLine.svelte';

  const { command, onsubmit }: { command: Command; onsubmit: (values: Record<string, string>) => unknown } = $props();
  const fields = untrack(() => command.form ?? []);
  const values = $state(Object.fromEntries(fields.map(({ name, value }) => [name, value])));
  const preview = new Loader<ActionPreview>();
  let form: HTMLElement | undefined;

  $effect(() => {
    const request = { action: command.id, of: command.of, values: { ...values } };
    untrack(() => void preview.ask(JSON.stringify(request), () => api.previewAction(request, actingAt()), true));
  });
  // The popup first notes who had the focus. A whole frame later, somebody may be typing in another field already.
  onMount(() => queueMicrotask(focusFirstField));

  function focusFirstField(): void {
    const first = form?.querySelector<HTMLElement>('input, select, [type=submit]');
    first?.focus();
    if (first instanceof HTMLInputElement) first.select();
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (preview.loading || !preview.failed) onsubmit({ ...values });
  }
</script>

<form class="grid gap-8 one-column" bind:this={form} onsubmit={submit}>
  <div class="grid gap-8 {fields.length > 2 ? 'two-columns' : 'one-column'}">
    {#each fields as { name, label, choices, is_number } (name)}
      <label class="grid gap-2 one-column">
        <span class="muted">{localize(label)}</span>
        {#if choices.length > 0}
          <select data-testid="field-{name}" bind:value={values[name]}>
            {#each choices as choice (choice)}<option>{choice}</option>{/each}
          </select>
        {:else}
          <input
            class="mono"
            inputmode={is_number ? 'numeric' : undefined}
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            data-testid="field-{name}"
            bind:value={values[name]}
          />
        {/if}
      </label>
    {/each}
  </div>
  {#if preview.failed}
    <p class="notice red" role="alert" data-testid="form-problem">
      {preview.failed === '?' ? t('app.failed') : preview.failed}
    </p>
  {:else}
    {#each preview.value?.remarks ?? [] as remark (remark.en)}
      <p class="notice" role="status" data-testid="form-remark">{localize(remark)}</p>
    {/each}
    {#if command.line}<CommandLine line={preview.value?.line ?? command.line} />{/if}
  {/if}
  <button type="submit" class="button {command.danger ? 'danger' : 'primary'}" data-testid="click-confirm">
    {!command.danger ? t('act.run') : localize(command.label ?? '')}
  </button>
</form>
