<!-- less, in the place of the terminal's text. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { t } from '../../text/index.svelte';
  import type { Paging } from './paging.svelte';

  const { paging }: { paging: Paging } = $props();
  let sheet: HTMLElement;
  let field: HTMLInputElement;
  let typed = $state('');
  const line = () => parseFloat(getComputedStyle(sheet).lineHeight);
  const pages = (count: number) => () => sheet.scrollBy(0, count * (sheet.clientHeight - line()));
  const lines = (count: number) => () => sheet.scrollBy(0, count * line());
  const KEYS: Record<string, () => unknown> = {
    ' ': pages(1),
    f: pages(1),
    b: pages(-1),
    d: pages(0.5),
    u: pages(-0.5),
    j: lines(1),
    Enter: lines(1),
    k: lines(-1),
    g: () => sheet.scrollTo(0, 0),
    G: () => sheet.scrollTo(0, sheet.scrollHeight),
    n: () => go(1),
    N: () => go(-1),
    '/': () => field.select(),
    q: () => paging.quit(),
    Q: () => paging.quit(),
    Escape: () => paging.quit(),
  };

  onMount(() => sheet.focus());

  async function reveal(): Promise<void> {
    await tick();
    const found = sheet.querySelector<HTMLElement>('mark[aria-current]');
    if (found) sheet.scrollTo(0, found.offsetTop - line());
  }

  function go(by: 1 | -1): void {
    paging.next(by);
    void reveal();
  }

  /** A search begins at the top of what is shown. */
  async function search(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    sheet.focus();
    if (typed === paging.query) return go(1);
    paging.query = typed;
    await tick();
    paging.at = Math.max(
      0,
      [...sheet.querySelectorAll('mark')].findIndex(({ offsetTop }) => offsetTop >= sheet.scrollTop),
    );
    await reveal();
  }

  /** No key reaches the page. The arrow keys and Page Down scroll by themselves. */
  function keys(event: KeyboardEvent): void {
    event.stopPropagation();
    if (event.ctrlKey && event.key === 'c' && getSelection()?.isCollapsed) return paging.quit();
    if (event.target === field && event.key === 'Escape') return sheet.focus();
    const act = event.target === sheet && !event.ctrlKey && !event.metaKey ? KEYS[event.key] : undefined;
    if (act) event.preventDefault();
    act?.();
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="file-editor column cover on-ground" onkeydown={keys} data-testid="pager">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre
    class="grow min-h-0 scroll mono relative pad-4-16"
    tabindex="0"
    role="region"
    aria-label={t('pager.text')}
    bind:this={sheet}>{#each paging.pieces as piece, index (index)}{#if index % 2}<mark
          aria-current={index === 2 * paging.at + 1 || undefined}>{piece}</mark
        >{:else}{piece}{/if}{/each}</pre>
  <form class="aligned wrapping gap-8 pad-4-8 on-bar line-top rigid" onsubmit={search}>
    <input
      class="mono grow min-w-0"
      aria-label={t('pager.search')}
      placeholder="/ {t('pager.search')}"
      maxlength="200"
      autocapitalize="off"
      spellcheck="false"
      data-testid="pager-search"
      bind:this={field}
      bind:value={typed}
    />
    <span class="muted" role="status">
      {paging.query ? (paging.count ? `${paging.at + 1}/${paging.count}` : t('pager.none')) : ''}
      {paging.isCut ? t('pager.cut') : ''}
    </span>
    <span class="muted no-phone">{t('pager.keys')}</span>
    <button type="button" class="button small" data-testid="pager-quit" onclick={() => paging.quit()}>
      {t('editor.quit')}
    </button>
  </form>
</div>

<style>
  pre {
    margin: 0;
    line-height: 1.4;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    font-variant-ligatures: none;
    outline-offset: calc(-1 * var(--space-4));
  }

  mark {
    background: color-mix(in srgb, var(--brass) 35%, transparent);
    color: inherit;
  }

  mark[aria-current] {
    background: var(--brass);
    color: var(--on-brass);
  }
</style>
