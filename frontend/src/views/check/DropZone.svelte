<script lang="ts">
  import { backend } from '../../backends/current';
  import Icon from '../../parts/Icon.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { checking } from './checking.svelte';
  import FilePickers from './FilePickers.svelte';

  const EXPORT =
    'kubectl get nodes,ns,pods,deploy,rs,sts,ds,svc,ing,netpol,cm,pdb,hpa,pv,pvc,sc,quota,limits,priorityclasses,mutatingwebhookconfigurations,validatingwebhookconfigurations -A -o json > cluster.json';
</script>

<div class="start column gap-16">
  <h2 class="text-24">{t('check.title')}</h2>
  <p class="text-18">{t('check.intro')}</p>
  <div class="zone column items-center gap-12 rounded-card text-center">
    <Icon name="yaml" size={2.5} tone="brass" />
    <b class="text-20">{t('check.drop')}</b>
    <div class="toolbar middle">
      <FilePickers />
      <button
        class="button"
        onclick={() => checking.begin({ name: 'shop', files: [], is_example: true })}
        data-testid="check-example"
      >
        {t('check.example')}
      </button>
    </div>
    <p class="muted">{t(backend.runsHere('main') ? 'check.staysHere' : 'check.goesToServer')}</p>
  </div>
  {#if checking.error}<p class="notice red" role="alert" data-testid="check-error">{localize(checking.error)}</p>{/if}
  <p class="muted">{t('check.export')}</p>
  <code class="mono break-anywhere on-card rounded pad-8-12">{EXPORT}</code>
</div>

<style>
  .start {
    max-width: 52rem;
    margin-inline: auto;
  }

  .zone {
    padding: var(--space-32) var(--space-16);
    border: var(--stroke-strong) dashed var(--line-strong);
  }

  code {
    user-select: all;
  }
</style>
