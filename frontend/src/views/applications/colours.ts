/** The colours that the Overview gives to applications. */
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import { slotsOf } from '../overview/layout/seats';
import { memoryOf } from '../overview/memory';
import { applicationsByAge } from '../overview/workers/pods';
import type { Tables } from './picture';

/** Returns a run's applications in the order of their colours. Both views remember that order in the same place. */
export function colourOrder(run: string, { records, pods }: Tables): readonly string[] {
  const memory = memoryOf(run);
  const own = pods.filter(({ namespace }) => !ADDON_NAMESPACES.test(namespace));
  memory.applications = slotsOf(memory.applications, applicationsByAge(own, [...records.values()]));
  return memory.applications;
}
