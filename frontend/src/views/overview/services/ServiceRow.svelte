<!-- The Services, with the requests between them if they form a chain. -->
<script lang="ts">
  import AddShop from '../../../actions/AddShop.svelte';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { signOf } from '../../../pictures/figure/tones';
  import { presentation } from '../../../settings/presentation.svelte';
  import { exercise } from '../../../state/exercise.svelte';
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { MOST_IN_CHAIN, servicePlaces } from '../layout/layout';
  import { firstFitting, fitted, styleOf } from '../layout/rects';
  import { all, steady, useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import Thing from '../Thing.svelte';
  import { applicationOf } from '../workers/pods';
  import CallLine from './CallLine.svelte';
  import { atMost, chainOf, clientsLink, inSteadyOrder } from './chain';

  const map = useMap();
  const { plan } = $derived(map);
  const row = steady(() => {
    const { memory } = map;
    const services = inSteadyOrder(all('availability'), memory.needs);
    memory.needs = new Map(services.map(({ service, needs }) => [service, needs]));
    const hasRoom = !plan.isUpright && services.length > 0 && services.length < MOST_IN_CHAIN.wide;
    const first = hasRoom ? services[0]!.service : '';
    const link = first ? clientsLink(first, all('traffic'), store.table('pod')) : undefined;
    if (link) memory.clients = { of: first, link };
    const known = memory.clients?.of === first ? memory.clients.link : undefined;
    const seen = link ?? known;
    const own = map.pods.filter((pod) => applicationOf(pod) === seen?.application);
    const count = own.filter(({ actual }) => actual === 'running').length;
    const clients =
      seen && own.length > 0
        ? { ...seen, box: { ...seen.box, state: t('overview.clients', { count }), address: `pod:${own[0]!.uid}` } }
        : link;
    const places = servicePlaces(plan, services.length + Number(hasRoom));
    const links = atMost(chainOf(services, !!clients), places.length);
    return [...(hasRoom ? [clients] : []), ...links].flatMap((link, at) =>
      link ? [{ ...link, rect: places[at]! }] : [],
    );
  });

  /** That of the Pods that it selects, or else of those with its name. */
  function paintOf(service: string): string {
    const app = store.table('app').get(`app/${service.replace('/', '/Service/')}`);
    const pod = map.pods.find(
      ({ namespace, owner, uid }) =>
        namespace === app?.namespace && app.pods.some((each) => each === owner || each === uid),
    );
    return map.paintOf(pod ? applicationOf(pod) : service);
  }
</script>

{#if row().length > 0}
  <div class="services" data-testid="service-row">
    {#each row() as { box, service, application, brief, isCalled, rect }, at (box.id)}
      {@const [name, isLow] = [localize(box.title), rect.h < 2.5]}
      {#if isCalled && !isLow}<CallLine {service} from={row()[at - 1]!.rect} to={rect} />{/if}
      <Thing {box} {rect} paint={service ? paintOf(service) : map.paintOf(application)}>
        <span class="words">
          <i class="painted rigid"></i>
          <b class="clip weight-650">
            {(service && !isLow && !plan.isUpright && firstFitting([t('service.title', { name })], rect.w - 3)) ||
              fitted(name, rect.w - (isLow ? 3 : 1.7))}
          </b>
          {#if isLow}<Sign name={signOf(box.tone)} />{/if}
        </span>
        {#if !isLow}<NoteView
            note={{ text: localize(box.state), brief, tone: box.tone, ...(service && { icon: signOf(box.tone)! }) }}
            room={rect.w - 1}
          />{/if}
      </Thing>
    {/each}
  </div>
{:else if map.pods.length === 0 && !presentation.on && !exercise.record}
  <div class="absolute centered" style={styleOf(plan.services)}><AddShop /></div>
{/if}

<style>
  .services > :global(.thing) {
    border-radius: 1.4em;
  }

  i {
    width: 0.85em;
    height: 0.85em;
    border-radius: 25%;
  }
</style>
