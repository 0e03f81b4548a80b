<script lang="ts">
  /** The lecture's keywords. Each opens the list of its concepts. */
  import Fitted from '../pictures/figure/Fitted.svelte';
  import { groupBy } from '../model/groupBy';
  import Icon from '../parts/Icon.svelte';
  import type { IconName } from '../parts/icons';
  import { presentation } from '../settings/presentation.svelte';
  import { localize, t } from '../text/index.svelte';
  import { sceneSearch } from './scenes/search.svelte';
  import { keywords as all } from './keywords';

  const HUES = ['blue', 'teal', 'violet', 'green'];
  const ICONS: Record<string, IconName> = {
    'control-plane': 'overview', worker: 'node', distributed: 'globe', 'api-server': 'kube-apiserver', etcd: 'etcd', scheduler: 'kube-scheduler', kubelet: 'kubelet',
    tls: 'lock', authentication: 'person', authorization: 'key', watch: 'eye', raft: 'raft', declarative: 'file', eventual: 'clock',
  };
  const groups = $derived([...groupBy(all, ({ group }) => localize(group))]);
</script>

<Fitted content={groups} label={t('teach.keywords')}>
  <div class="groups flex wrapping middle grow" data-testid="keywords">
    {#each groups as [title, keywords], index (title)}
      <div class="fig-border" style:--hue="var(--{HUES[index % HUES.length]})" data-thing={title}>
        <h2 class="fig-title hue">{title}</h2>
        {#each keywords as keyword (keyword.id)}
          <div class="fig-box">
            <span class="fig-title"><Icon name={ICONS[keyword.id] ?? 'atlas'} size={1.7} />{localize(keyword.title)}</span>
            {#if presentation.hasControls}<button class="cover" aria-label={localize(keyword.title)} data-testid="keyword-{keyword.id}" onclick={() => sceneSearch.index(keyword)}></button>{/if}
          </div>
        {/each}
      </div>
    {/each}
  </div>
</Fitted>

<style>
  .groups {
    align-content: center;
    gap: 0.7em;
  }

  .fig-box {
    min-height: 3.2em;
  }

  .fig-title {
    font-size: 1em;
  }

  .groups:not(:global([data-upright]) *) {
    flex-wrap: nowrap;
    align-items: center;
  }
</style>
