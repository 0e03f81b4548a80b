<!-- For a cluster in which nothing runs yet. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { addShop } from './actions';
</script>

<button class="button" data-need="faults" disabled={store.restoring} data-testid="add-shop" onclick={addShop}>
  <Icon name="applications" size={1.1} tone="brass" />{t('shop.add')}
</button>
