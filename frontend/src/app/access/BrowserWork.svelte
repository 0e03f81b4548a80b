<!-- Offers to save the work that exists only in this browser. `hasUnsent`: the server lacks attempts of this browser. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { attempt } from '../../actions/actions';
  import { download } from '../../actions/download';
  import { storedStudent } from '../../model/browserData';
  import { access } from '../../state/access.svelte';
  import { t } from '../../text/index.svelte';
  import { learner } from '../../views/course/learner.svelte';
  import { askOtherTabs, clusters, ownEntries } from './browserWork';
  import { workTexts } from './workTexts';

  const { hasUnsent }: { hasUnsent: boolean } = $props();
  let entries = $state.raw(ownEntries());
  let wrong = $state('');
  const texts = $derived(workTexts(entries));
  const { progress } = $derived(learner);
  const name = access.view.name || storedStudent();
  const files = $derived([
    ...(hasUnsent
      ? [{ title: t('class.save.attempts'), file: 'orrery.hand-in.json', text: () => clusters!.handIn(name) }]
      : []),
    ...(progress.done.length + progress.missed.length > 0
      ? [{ title: t('class.save.progress'), file: 'orrery-progress.json', text: async () => JSON.stringify(progress) }]
      : []),
    ...(texts.text ? [{ title: texts.title, file: 'orrery-texts.txt', text: async () => texts.text }] : []),
    ...(clusters?.branches ?? [])
      .filter(({ is_private }) => !is_private)
      .map(({ id, name }) => ({
        title: t('class.save.branch', { name }),
        file: 'orrery-run.json',
        text: () => clusters!.runFile(id),
      })),
  ]);

  async function save({ file, text }: (typeof files)[number]): Promise<void> {
    wrong = '';
    const content = await attempt(text(), (sentence) => (wrong = sentence));
    if (content !== undefined) download(file, 'application/octet-stream', content);
  }

  onMount(() => askOtherTabs((more) => (entries = [...entries, ...more])));
</script>

{#if files.length > 0}
  <p class="leading-wide">{t('class.saveFirst')}</p>
  <div class="toolbar">
    {#each files as each, index (index)}<button
        type="button"
        class="button"
        data-testid="save-{each.file}"
        onclick={() => save(each)}
      >
        <Icon name="save" size={1.1} />{each.title}
      </button>{/each}
  </div>
{/if}
{#if wrong}<p class="notice red" role="alert">{wrong}</p>{/if}
