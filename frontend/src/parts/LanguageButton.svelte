<script lang="ts">
  import { settings } from '../settings/settings.svelte';
  import { t } from '../text/index.svelte';
</script>

<button class="button" data-testid="language" title={t('top.language')} onclick={() => settings.switchLanguage()}>
  <span class={['muted', { on: settings.language === 'ko' }]} lang="ko">{'한'}</span>
  <span class={['muted', { on: settings.language === 'en' }]} lang="en">{'EN'}</span>
</button>

<style>
  .on {
    color: var(--ink);
    text-decoration: underline;
    text-decoration-color: var(--brass);
    text-decoration-thickness: 0.14rem;
    text-underline-offset: 0.3rem;
  }
</style>
