<script lang="ts">
  import { box, line } from '../../../pictures/figure/make';
  import Opener from '../../../pictures/figure/Opener.svelte';
  import { signOf } from '../../../pictures/figure/tones';
  import { isOwn, serviceAddress, serviceName } from '../../../pictures/services/services';
  import { access } from '../../../state/access.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { LINE, textWidth } from '../layout/rects';
  import { all, steady, useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import Thing from '../Thing.svelte';
  import { isAddon } from '../workers/pods';
  import { addonChips } from './roles';

  const [PADDING, SIGN] = [1, 1.3];
  const map = useMap();
  const chips = steady(() =>
    addonChips(
      all('pod').filter((pod) => isAddon(pod, map.subjects)),
      all('availability')
        .filter(
          ({ service, state, is_starting }) =>
            access.may('why') && !isOwn(service) && (state === 'down' || state === 'partly') && !is_starting,
        )
        .map(({ service, state }) =>
          line(serviceName(service), { tone: state === 'down' ? 'bad' : 'wait', address: serviceAddress(service) }),
        ),
      ({ node }) => map.machines.get(node ?? '')?.isCutOff ?? false,
    ),
  );
  /** The box is still read while the map is being removed, when there may be no add-on any more. */
  const first = $derived(chips()[0] ?? line(''));
  const name = $derived(localize(first.text));
  const count = $derived(chips().filter(({ address }) => address.startsWith('pod:')).length);
  const title = $derived(`${t('overview.addons')}${count > 1 ? ` ×${count}` : ''}`);
  const { w, h } = $derived(map.plan.addons);
  const isTall = $derived(h > 2 * LINE);
</script>

{#if chips().length > 0}
  <Thing
    box={box('addons', t('overview.addons'), { tone: first.tone, faint: first.tone === 'ok' && map.isAside('addons') })}
    rect={map.plan.addons}
    name={chips()
      .map(({ text }) => localize(text))
      .join(', ')}
  >
    <div class={['flex middle gap-0-8', { wrapping: isTall }]}>
      {#if isTall || textWidth(title + name) + (first.tone === 'ok' ? PADDING : PADDING + SIGN) < w}<span
          class="minor muted clip"
        >
          {title}
        </span>{/if}
      <NoteView
        note={{ text: name, tone: first.tone, ...((isTall || first.tone !== 'ok') && { icon: signOf(first.tone)! }) }}
      />
    </div>
    <Opener address={first.address} {name} all={chips()} />
  </Thing>
{/if}
