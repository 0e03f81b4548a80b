<!-- The live picture beside a task. What the last change has added is marked, and what it has removed stays crossed out. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { ExerciseRecord, Graph } from '../../wire';
  import ApplicationsView from '../applications/ApplicationsView.svelte';
  import OverviewView from '../overview/OverviewView.svelte';
  import Beyond from './Beyond.svelte';
  import { type Named, withDetails } from './details';

  type Picture = NonNullable<ExerciseRecord['show']>;
  const {
    suited,
    changedNs,
    isChapter,
    withCpu = false,
    hidesWaits = false,
  }: { suited: Picture; changedNs: number; isChapter: boolean; withCpu?: boolean; hidesWaits?: boolean } = $props();
  const ICONS = { applications: 'applications', nodes: 'node', overview: 'overview', machines: 'stage' } as const;
  const WORDS = {
    applications: 'view.applications',
    nodes: 'workspace.nodes',
    overview: 'view.overview',
    machines: 'view.stage',
  } as const;
  const PICTURES = Object.keys(ICONS) as Picture[];
  const details = $derived(store.table('details').get('details'));
  /** The nodes have no place for other objects. */
  const first = $derived(
    suited === 'nodes' && (details?.related.length || details?.namespaces.length) ? 'applications' : suited,
  );
  /** The student's choice lasts until the task suits another picture. */
  let shown = $derived(first);
  let room = $state<HTMLElement>();
  const names = $derived(
    new Map<string, Named>([
      ...[...store.table('app').values()].map((each) => [each.address, each] as const),
      ...[...store.table('pod').values()].map((pod) => [`pod:${pod.uid}`, pod] as const),
    ]),
  );
  const isSideBySide = $derived(settings.upright && shown === 'applications');
  const decorate = (graph: Graph) => withDetails(graph, names, details, isSideBySide);
</script>

<section
  class={['task-picture flex grow min-h-0', { upright: settings.upright, 'hides-waits': hidesWaits }]}
  aria-label={t('workspace.picture')}
  data-testid="task-picture"
  data-shows={shown}
>
  <div
    class={['grow min-w-0 min-h-0 relative', { compact: shown === 'applications' && !isSideBySide }]}
    bind:this={room}
  >
    {#if shown === 'applications'}<ApplicationsView
        task={{ changedNs, decorate, choosesNamespace: !isChapter, hasRelated: !!details?.related.length }}
      />
    {:else if shown === 'nodes'}<OverviewView task={{ withCpu, changedNs, lines: details?.lines ?? {} }} />
    {:else if shown === 'overview'}<OverviewView {isChapter} />
    {:else}{#await import('../../pictures/stage/Stage.svelte') then { default: Stage }}<Stage />{/await}{/if}
    {#if !settings.upright}<Beyond {room} isOnEdges />{/if}
  </div>
  <div class="choice flex gap-4 pad-4-8 rigid" role="group" aria-label={t('picture.switch')}>
    {#each PICTURES as each (each)}
      <button
        class="button"
        aria-pressed={shown === each}
        aria-label={t(WORDS[each])}
        title={t(WORDS[each])}
        data-testid="task-picture-{each}"
        onmousedown={(event) => event.preventDefault()}
        onclick={() => (shown = each)}
      >
        <Icon name={ICONS[each]} size={1.2} />
      </button>
    {/each}
    {#if settings.upright}<span class="grow"></span><Beyond {room} isOnEdges={false} />{/if}
  </div>
</section>

<style>
  .choice,
  .upright {
    flex-direction: column;
  }

  .upright .choice {
    flex-direction: row;
  }

  .hides-waits :global(.countdown) {
    visibility: hidden;
  }

  /* Names are typed from here, so l must differ from I. */
  .task-picture :global(.fig-title) {
    font-feature-settings:
      'tnum' 1,
      'cv11' 1,
      'cv05' 1;
  }

  .choice button {
    padding: 0 var(--space-8);
  }

  /* The picture is wide and low, so a Pod's words stand in rows. */
  .compact :global(.fig-box[data-thing^='pod:']) {
    flex-flow: row wrap;
    justify-content: center;
    gap: 0 0.7em;
    width: min-content;
    min-width: 100%;
    padding-block: 0.2em;
  }

  .compact :global(.fig-box[data-thing^='pod:'] .fig-title) {
    font-size: 1em;
    white-space: nowrap;
  }

  .compact :global(.graph:not(.upright) > .gap:not(.empty-gap)) {
    padding-inline: 1em;
  }

  .compact :global(.applications) {
    --label-width: 9em;
  }

  .compact :global(.figure-content) {
    padding: 0.4em 0.6em;
  }

  .compact :global(.fig-badge) {
    position: static;
    order: 1;
  }
</style>
