<!-- A slider for each fault of the target that has an adjustable amount. -->
<script lang="ts">
  import { sending } from '../../actions/actions';
  import { fillWords } from '../../text/index.svelte';
  import type { FaultDefinition } from '../../wire';
  import { activeAt } from '../../actions/faults/active';
  import { amountOf, definitions } from '../../state/definitions.svelte';
  import { amountText } from '../../actions/faults/requests';
  import Slider from './Slider.svelte';

  const { host, peer = '' }: { host: string; peer?: string } = $props();
  const targets: FaultDefinition['target'][] = $derived(peer ? ['link'] : ['host', 'clock', 'disk']);
  const where = $derived(peer ? { host, peer } : { host });
</script>

<div class="grid gap-8" data-need="faults">
  {#each definitions.faultsOf(targets) as definition (definition.name)}
    {const amount = $derived(amountOf(definition))}
    {#if amount}
      <Slider
        label={fillWords(definition.action)}
        steps={amount.steps}
        value={Number(activeAt(definition.name, peer ? `${host}|${peer}` : host)?.arguments[amount.name] ?? 0)}
        say={(value) => amountText(amount, value)}
        apply={(value) => sending({ fault: definition.name, ...where, [amount.name]: value })}
        testid="slide-{definition.name}"
      />
    {/if}
  {/each}
</div>
