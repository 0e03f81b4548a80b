<script lang="ts">
  import { Latest, type Send } from './latest';

  interface Props {
    label: string;
    /** The values of the slider, smallest first. */
    steps: readonly number[];
    value: number;
    say: (value: number) => string;
    /** Returns the request that sets the value. */
    apply: (value: number) => Send;
    disabled?: boolean;
    /** The normal value; any other is highlighted. */
    usual?: number;
    testid: string;
  }
  const { label, steps, value, say, apply, disabled = false, usual = 0, testid }: Props = $props();
  const nearest = $derived(steps.reduce((best, step, i) => (Math.abs(step - value) < Math.abs(steps[best]! - value) ? i : best), 0));
  // The chosen value stays until the cluster reports it, so that the next key press continues from it.
  let wanted = $state<number | null>(null);
  const place = $derived(wanted ?? nearest);
  const latest = new Latest();
  const SETTLED_MS = 1500;
  let sent = $state(true);
  let settling: ReturnType<typeof setTimeout> | undefined;
  $effect(() => {
    if (sent && wanted === nearest) wanted = null;
  });

  async function choose(index: number): Promise<void> {
    wanted = index;
    sent = false;
    clearTimeout(settling);
    await latest.send(apply(steps[index] ?? 0));
    sent = true;
    clearTimeout(settling);
    settling = setTimeout(() => (wanted = null), SETTLED_MS); // the server rejected it
  }
</script>

<label class={['grid items-center gap-8', { set: steps[nearest] !== usual }]}>
  <span>{label}</span>
  <input class="w-full"
    type="range"
    min="0"
    max={steps.length - 1}
    step="1"
    value={place}
    {disabled}
    aria-valuetext={say(steps[place] ?? 0)}
    data-testid={testid}
    oninput={(event) => { wanted = Number(event.currentTarget.value); sent = false; clearTimeout(settling); }}
    onchange={(event) => void choose(Number(event.currentTarget.value))}
  />
  <output class="text-end">{say(steps[place] ?? 0)}</output>
</label>

<style>
  label {
    grid-template-columns: 8rem 1fr 5rem;
  }

  input {
    accent-color: var(--brass);
  }

  .set input {
    accent-color: var(--red);
  }

  .set output {
    color: var(--red-ink);
    font-weight: 600;
  }
</style>
