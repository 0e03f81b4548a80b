<!-- The buttons that choose files or a folder to check. -->
<script lang="ts">
  import { t } from '../../text/index.svelte';
  import { checking } from './checking.svelte';
  import { chosenIn } from './files';

  let [files, folder] = $state<HTMLInputElement[]>([]);

  function choose({ currentTarget: field }: { currentTarget: HTMLInputElement }): void {
    if (field.files?.length) void checking.take(chosenIn(field.files));
  }
</script>

<button class="button primary" onclick={() => files?.click()}>{t('check.chooseFiles')}</button>
<button class="button" onclick={() => folder?.click()}>{t('check.chooseFolder')}</button>
<input hidden type="file" multiple bind:this={files} onchange={choose} data-testid="check-files" />
<input hidden type="file" webkitdirectory bind:this={folder} onchange={choose} data-testid="check-folder" />
