<!-- Splits the hosts into up to three groups that cannot reach each other. -->
<script lang="ts">
  import { fault } from '../../actions/actions';
  import { t } from '../../text/index.svelte';
  import type { HostRecord } from '../../wire';
  import { SIDES, groupsOf } from './splitting';
  import { watchText } from '../../actions/faults/requests';

  const { hosts }: { hosts: readonly HostRecord[] } = $props();
  let sides = $state<Record<string, number>>({});
  const groups = $derived(groupsOf(hosts.map((host) => host.name), sides));
</script>

<details data-testid="split-hosts">
  <summary>{t('faults.split')}</summary>
  <table class="w-full">
    <thead>
      <tr><th class="text-center pad-4-8" scope="col">{t('faults.host')}</th>{#each SIDES as side (side)}<th class="text-center pad-4-8" scope="col">{side}</th>{/each}</tr>
    </thead>
    <tbody>
      {#each hosts as host (host.id)}
        <tr>
          <th class="text-center pad-4-8" scope="row">{host.name}</th>
          {#each SIDES as side, place (side)}
            <td class="text-center pad-4-8">
              <input
                type="radio"
                name="side-{host.name}"
                aria-label={t('faults.onSide', { host: host.name, side })}
                checked={(sides[host.name] ?? 0) === place}
                onchange={() => (sides[host.name] = place)}
                data-testid="side-{host.name}-{side}"
              />
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="muted">{groups.length > 1 ? watchText({ fault: 'partition', groups }) : t('faults.splitHint')}</p>
  <button class="button" disabled={groups.length < 2} data-testid="split" onclick={() => void fault({ fault: 'partition', groups })}>{t('faults.splitNow')}</button>
</details>

<style>
  details[open] {
    display: grid;
    gap: var(--space-8);
  }

  table {
    border-collapse: collapse;
  }

  th[scope='row'],
  th:first-child {
    text-align: start;
    font-weight: 400;
  }

  tbody tr:nth-child(odd) {
    background: color-mix(in srgb, var(--blue) 6%, transparent);
  }

  input {
    width: 1.25rem;
    height: 1.25rem;
    accent-color: var(--blue);
  }

  .button {
    justify-self: start;
  }
</style>
