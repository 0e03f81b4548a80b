<script lang="ts">
  import FigureView from '../../figure/FigureView.svelte';
  import { border, podBox } from '../../figure/make';
  import { groupBy } from '../../model/groupBy';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';

  const owners = $derived([...groupBy(store.table('pod').values(), (pod) => pod.owner ?? pod.name)].map(([owner, pods]) => border(owner, owner, pods.map((pod) => podBox(pod)), { per_row: 4 })));
</script>

<FigureView figure={{ across: false, panels: [{ title: '', body: { form: 'graph', columns: [owners], arrows: [] } }] }} label={t('view.applications')} />
