<!-- The Services, with the requests between them if they form a chain. -->
<script lang="ts">
  import AddShop from '../../../actions/AddShop.svelte';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { signOf } from '../../../pictures/figure/tones';
  import { presentation } from '../../../settings/presentation.svelte';
  import { exercise } from '../../../state/exercise.svelte';
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { firstFitting, fitted, styleOf } from '../layout/rects';
  import { useMap } from '../map.svelte';
  import NoteView from '../NoteView.svelte';
  import Thing from '../Thing.svelte';
  import { applicationOf } from '../workers/pods';
  import CallLine from './CallLine.svelte';

  const map = useMap();
  const { plan } = $derived(map);
  const row = map.serviceRow;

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
    {#each row() as { box, service, application, brief, isCalled, rect, isLow, shorter }, at (box.id)}
      {const name = $derived(localize(box.title))}
      {const isSubject = $derived(!!service && service === map.focus?.service)}
      {const faint = $derived(!!map.focus && !isSubject && (box.tone === 'ok' || box.tone === 'plain'))}
      {const hasSign = $derived(isLow && (plan.isUpright || box.tone !== 'ok'))}
      {const room = $derived(rect.w - (hasSign ? 3.3 : 2.2))}
      {const titles = $derived([...(service && !isLow ? [t('service.title', { name })] : []), name, ...shorter])}
      {#if isCalled && !isLow}<CallLine {service} from={row()[at - 1]!.rect} to={rect} />{/if}
      <Thing
        box={{ ...box, faint }}
        {rect}
        look={isSubject ? 'subject' : ''}
        paint={service ? paintOf(service) : map.paintOf(application)}
      >
        <span class="words">
          <i class="painted rigid"></i>
          <b class="clip weight-650">{firstFitting(titles, room) ?? fitted(shorter[1] ?? titles.at(-1)!, room)}</b>
          {#if hasSign}<Sign name={signOf(box.tone)} />{/if}
        </span>
        {#if !isLow}<NoteView
            note={{ text: localize(box.state), brief, tone: box.tone, ...(service && { icon: signOf(box.tone)! }) }}
            room={rect.w - 1}
          />{/if}
        {#if isSubject && !isLow && map.parts}<map.parts.SuccessChart {service} />{/if}
      </Thing>
    {/each}
  </div>
{:else if map.pods.length === 0 && !presentation.on && !exercise.record}
  <div class="absolute centered" style={styleOf(plan.services)}><AddShop /></div>
{/if}

<style>
  .services > :global(.thing.subject) {
    border: 0.14em solid var(--pink);
  }

  .services > :global(.thing) {
    padding-inline: 0.5em;
    border-radius: 1em;
    line-height: 1.22;
  }

  i {
    width: 0.85em;
    height: 0.85em;
    border-radius: 25%;
  }
</style>
