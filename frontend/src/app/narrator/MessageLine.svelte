<!-- At the pace of every message: the message in focus that was sent last. -->
<script lang="ts">
  import { hopSentence } from '../../pictures/narration/messageSentence';
  import { store } from '../../state/store.svelte';

  /** A message that has ended is described for so long. */
  const STAYS_NS = 1e9;
  const message = $derived.by(() => {
    const { ns, pace, messages } = store;
    const own = ({ flow, quiet }: { flow: number; quiet: boolean }) => flow === pace.focus && !quiet;
    const arrived = messages.endedBetween(ns - 1000, ns + 1000).findLast(own);
    return arrived ?? messages.inFlight(ns).findLast(own) ?? messages.endedBetween(ns - STAYS_NS, ns).findLast(own);
  });
  const outcome = $derived(message && store.messages.outcome(message.id));
</script>

<p class="rigid clip muted text-18" data-testid="narration-message">
  {message ? hopSentence(message, outcome && outcome.t_ns <= store.ns ? outcome : null) : '\u00a0'}
</p>
