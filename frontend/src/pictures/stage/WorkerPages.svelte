<!-- Turns the pages of workers when they do not all fit at a readable size. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import { rem } from './units';
  import type { Pager } from './workers';

  const { pager, turn }: { pager: Pager; turn: (page: number) => void } = $props();
</script>

<div class="aligned nowrap weight-600 gap-8 absolute boxed" role="group" aria-label={t('workers.pages')} style:left={rem(pager.x)} style:top={rem(pager.y)} style:height={rem(pager.h)} data-still data-testid="worker-pages">
  <button class="centered h-full pad-0-8" aria-label={t('workers.before')} title={t('workers.before')} disabled={pager.page === 0} onclick={() => turn(pager.page - 1)}><span class="left"><Icon name="chevron" size={1.1} /></span></button>
  <span role="status">{t('workers.page', { first: pager.first, last: pager.last, count: pager.all })}</span>
  <button class="centered h-full pad-0-8" aria-label={t('workers.after')} title={t('workers.after')} disabled={pager.page === pager.pages - 1} data-testid="workers-after" onclick={() => turn(pager.page + 1)}><span class="right"><Icon name="chevron" size={1.1} /></span></button>
</div>

<style>
  .left {
    rotate: 90deg;
  }

  .right {
    rotate: -90deg;
  }
</style>
