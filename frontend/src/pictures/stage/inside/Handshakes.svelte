<!-- A component's last TLS handshakes. Each message of one can be opened. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { clockText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import { Items } from './items';
  import Section from './Section.svelte';

  /** `event`: the handshake to show, until another one is chosen. */
  const { of, event = 0 }: { of: string; event?: number } = $props();
  /** Newest first. */
  const handshakes = $derived(new Items(store.table('interior').values(), of).all('handshake').toSorted((a, b) => b.part.t_ns - a.part.t_ns));
  let chosen = $state('');
  let opened = $state<number | null>(null);
  const asked = $derived(handshakes.find(({ part }) => part.event === event));
  const shown = $derived(handshakes.find(({ id }) => id === chosen) ?? asked ?? handshakes[0]);
  const messages = $derived(shown?.part.messages ?? []);
  /** At first, the message that decides. */
  const at = $derived(opened !== null && opened < messages.length ? opened : messages.findLastIndex(({ name }) => name === 'Certificate' || name === 'Alert'));
  const message = $derived(messages[at]);
</script>

{#if shown}
  <Section title={t('inside.handshake')} hue="blue" note={shown.part.version}>
    {#if event && !asked}<p class="muted">{t('inside.handshakeGone')}</p>{/if}
    <div class="flex wrapping items-center gap-6" data-testid="handshake">
      <select class="mono client" aria-label={t('inside.handshake')} value={shown.id} onchange={(change) => ([chosen, opened] = [change.currentTarget.value, null])}>
        {#each handshakes as { id, part } (id)}<option value={id}>{part.server ? `→ ${part.server}` : part.client || t('inside.noCertificate')} · {clockText(part.t_ns)}</option>{/each}
      </select>
      {#each messages as { sender, name }, i (i)}
        <button class={['button small mono', { 'text-red': name === 'Alert' }]} aria-pressed={i === at} onclick={() => ([chosen, opened] = [shown.id, i])}>{sender === 'client' ? `${name} →` : `← ${name}`}</button>
      {/each}
    </div>
    {#if message}
      <p class="break-anywhere" data-testid="handshake-message">
        <b>{t(message.sender === 'client' ? 'inside.fromClient' : 'inside.fromServer', { name: message.name })}</b>
        <span class="mono">{message.fields.join(' · ')}</span>
      </p>
    {/if}
    {#if shown.part.refused && messages.at(-1)?.name !== 'Alert'}<p>{t('inside.unauthorized')}</p>{/if}
    {#if shown.part.refused}<p class="text-red break-anywhere">{shown.part.refused}</p>{/if}
  </Section>
{/if}

<style>
  .client {
    max-width: 25rem;
  }
</style>
