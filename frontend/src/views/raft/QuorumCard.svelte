<script lang="ts">
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import type { QuorumRecord } from '../../wire';
  import QuorumDial from './QuorumDial.svelte';

  const { quorum }: { quorum: QuorumRecord } = $props();
  const language = $derived(settings.language);
  const held = $derived(quorum.state === 'held');
</script>

<section class={['card', { bad: !held }]} aria-label={t('raft.quorum')} data-testid="quorum" data-state={quorum.state}>
  <div class="top aligned gap-16">
    <QuorumDial {quorum} />
    <div data-testid="quorum-verdict">
      <h3 class="text-ok">{t(`raft.quorum.${quorum.state}`)}</h3>
      <p>{quorum.say[language]}</p>
      <a class="link" href="#/raft/sizes" data-testid="open-sizes">{t('raft.sizes.open')}</a>
    </div>
  </div>
</section>

<style>
  .bad {
    border: var(--stroke-strong) solid var(--red);
  }

  .card {
    container-type: inline-size;
  }

  @container (max-width: 20rem) {
    .top :global(svg) {
      width: 6.4rem;
      height: 6.4rem;
    }

    /* The sentence next to it says how many members are a quorum. */
    .top :global(.count span) {
      display: none;
    }
  }

  .bad h3 {
    color: var(--red-ink);
  }
</style>
