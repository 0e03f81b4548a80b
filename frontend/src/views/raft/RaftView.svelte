<script lang="ts">
  import { presentation } from '../../settings/presentation.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { player } from '../../player/player.svelte';
  import ElectionCard from './ElectionCard.svelte';
  import Legends from './Legends.svelte';
  import LogGrid from './LogGrid.svelte';
  import MemberRing from './MemberRing.svelte';
  import PresentedRaft from './PresentedRaft.svelte';
  import QuorumCard from './QuorumCard.svelte';
  import { electionsOf, membersOf } from './raft';
  import SafetyInvariants from './SafetyInvariants.svelte';
  import SizesPart from './SizesPart.svelte';
  import TimingCard from './TimingCard.svelte';
  import WhyCard from './WhyCard.svelte';

  /** The maximum number of candidates to show. */
  const ELECTIONS_SHOWN = 2;
  let width = $state(1400);
  const members = $derived(membersOf(store.table('raft').values(), store.table('component'), store.table('host')));
  const quorum = $derived(store.table('quorum').get('quorum'));
  const safety = $derived(store.table('safety').get('safety'));
  const timing = $derived(store.table('timing').get('timing'));
  const elections = $derived(electionsOf(members).slice(0, ELECTIONS_SHOWN));
  /** The ring gets larger with more members; the view scrolls if it does not fit. */
  const ringRem = $derived(members.length > 5 ? 27 : members.length > 3 ? 23 : 18);
  /** If no member can win, the reason is above the candidates. */
  const whyFirst = $derived(quorum?.state === 'lost' || quorum?.state === 'shaken');
  const narrow = $derived(width / settings.rem < 58);
</script>

{#if route.part === 'sizes'}
<SizesPart />
{:else if members.length > 0 && (presentation.on || player.focus)}
<PresentedRaft {members} />
{:else}
<section class={['raft scroll grid h-full gap-12', { narrow }]} aria-label={t('view.raft')} bind:clientWidth={width} data-testid="raft-view">
  <h2 class="sr">{t('view.raft')}</h2>
  {#if members.length === 0}
    <p class="muted">{t('raft.none')}</p>
  {:else}
    {#if safety}<SafetyInvariants {safety} />{/if}
    <div class="above grid min-h-0 gap-16">
      <div class="ring grid min-w-0 min-h-0" style:min-height="{ringRem}rem">
        <MemberRing {members} />
      </div>
      <div class="side"><div class="cards scroll column gap-12">
        {#if quorum}<QuorumCard {quorum} />{/if}
        {#if quorum && whyFirst}<WhyCard {quorum} />{/if}
        {#each elections as candidate (candidate.raft.id)}<ElectionCard {candidate} {members} />{/each}
        {#if quorum && !whyFirst}<WhyCard {quorum} />{/if}
        {#if timing}<TimingCard {timing} />{/if}
      </div></div>
    </div>
    <LogGrid {members} />
    <!-- Empty space at the bottom, so that notes do not cover a row of the log. -->
    <Legends />
  {/if}
</section>
{/if}

<style>
  .raft {
    grid-template-rows: auto minmax(min-content, 1fr) auto auto;
    padding: var(--space-12) var(--space-16) var(--space-8);
  }

  .above {
    grid-template-columns: minmax(0, 1fr) clamp(19rem, 32%, 25rem);
  }

  .ring {
    grid-template-rows: minmax(0, 1fr);
  }

  .side {
    container-type: size;
  }

  .cards {
    max-height: 100cqh;
  }

  /* Parts are below each other at full height, and the view scrolls. */
  .narrow {
    grid-template-rows: repeat(4, max-content);
  }

  .narrow .above {
    grid-template-columns: minmax(0, 1fr);
  }

  .narrow .ring {
    height: 22rem;
  }

  .narrow .side {
    container-type: normal;
  }

  .narrow .cards {
    max-height: none;
  }
</style>
