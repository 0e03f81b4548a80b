<!-- The QR code and address with which a class joins. If this computer has several addresses, the presenter picks one. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { serverUrl } from '../../backends/backend';
  import { access } from '../../state/access.svelte';
  import { localize, t } from '../../text/index.svelte';

  const REFRESH_MS = 3000;
  const address = $derived(access.joinAddress);

  // The laptop may change networks. If the server is down, the page already says so.
  onMount(() => {
    const refresh = () => void access.loadAddresses().catch(() => undefined);
    const timer = setInterval(refresh, REFRESH_MS);
    refresh();
    return () => clearInterval(timer);
  });
</script>

{#if address}
  <p class="address" data-testid="invitation-address">{address}</p>
  <img src={serverUrl(`/api/access/code.svg?address=${encodeURIComponent(address)}`)} alt={address} />
  <p>{t('access.scan')}</p>
  {#if access.view.addresses.length > 1}
    <label>
      <span class="muted">{t('access.otherAddress')}</span>
      <select
        value={address}
        data-testid="invitation-choice"
        onchange={(event) => access.chooseAddress(event.currentTarget.value)}
      >
        {#each access.view.addresses as each (each.url)}
          <option value={each.url}>{[new URL(each.url).hostname, each.interface].filter(Boolean).join(' · ')}</option>
        {/each}
      </select>
    </label>
  {/if}
{:else}
  <div data-testid="invitation-closed">{localize(access.view.address_advice)}</div>
{/if}

<style>
  p {
    margin: var(--space-12) 0;
    text-align: center;
  }

  .address {
    font-size: var(--text-32);
    font-weight: 650;
    overflow-wrap: anywhere;
  }

  img {
    display: block;
    width: min(24rem, 48dvh, 100%);
    aspect-ratio: 1;
    margin: 0 auto;
    border-radius: var(--radius);
  }

  label {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-8);
    align-items: center;
    justify-content: center;
  }

  select {
    max-width: 100%;
  }
</style>
