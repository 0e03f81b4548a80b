<!-- What this file is, what it lacks, and the way to a live cluster. -->
<script lang="ts">
  import { download } from '../../../actions/download';
  import { backend } from '../../../backends/current';
  import { t } from '../../../text/index.svelte';
  import type { Omissions } from '../contents';
  import LeftOut from '../LeftOut.svelte';
  import { contents } from './start';

  const run = contents.part<string>('/run/file');
</script>

<div class="grid gap-12 pad-4-0 leading-wide" data-testid="saved-about">
  <p>{t(backend.hasEnd ? 'saved.about.run' : 'saved.about.lesson')}</p>
  <LeftOut omissions={contents.part<Omissions>('/contents/omissions')!} />
  <p class="flex wrapping gap-8">
    {#if run}<button class="button primary" data-testid="saved-document" onclick={() => download('orrery-run.json', 'application/json', run)}>{t('saved.document')}</button>{/if}
    <button class="button" onclick={() => download('licences.md', 'text/markdown', contents.part<string>('/contents/licences')!)}>{t('saved.licences')}</button>
  </p>
</div>
