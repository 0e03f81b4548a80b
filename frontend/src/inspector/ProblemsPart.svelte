<!-- Everything that is wrong now. Each problem leads to its object, its story and, for a fault, its repair. -->
<script lang="ts">
  import { fault } from '../actions/actions';
  import { isMomentary, undoOf } from '../actions/faults/requests';
  import { choiceOf } from '../pictures/figure/addresses';
  import { problemsAt } from '../pictures/narration/problems';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';

  const MOST = 50;
  const problems = $derived(problemsAt((type) => store.table(type)));
</script>

<h3 data-testid="inspector-title">{t('problems.title')}</h3>
{#if problems.length === 0}<p class="muted">{t('problems.none')}</p>{/if}
<ul class="grid gap-16 one-column" data-testid="problems">
  {#each problems.slice(0, MOST) as { id, title, text, address, story, fault: injected } (id)}
    {const repair = $derived(
      injected && !isMomentary(injected.fault) && undoOf({ ...injected.arguments, fault: injected.fault }),
    )}
    <li class="grid gap-6 one-column">
      <p class="leading-wide keep-words">{text ?? title}</p>
      <div class="flex wrapping gap-8">
        {#if address}
          <button class="button small" data-testid="problem-open" onclick={() => route.choose(choiceOf(address))}>
            {t('problems.open')}
          </button>
        {/if}
        {#if story}
          <button class="button small" data-testid="problem-why" onclick={() => route.choose(choiceOf(story))}>
            {t('story.why')}
          </button>
        {/if}
        {#if repair}
          <button class="button small" data-need="repair" data-testid="problem-repair" onclick={() => fault(repair)}>
            {t('problems.repair')}
          </button>
        {/if}
      </div>
    </li>
  {/each}
</ul>
{#if problems.length > MOST}<p class="muted">{t('problems.rest', { count: problems.length - MOST })}</p>{/if}
