/** What a part of the cluster is for, in a sentence or two, from the atlas if it has an entry. */
import { api } from '../state/api';
import type { Choice } from '../state/route.svelte';
import { settings } from '../settings/settings.svelte';
import { store } from '../state/store.svelte';
import { t, tryText } from '../text/index.svelte';
import type { ConceptView } from '../wire';
import { programOf } from './names';

/** A component's concept in the atlas. */
const CONCEPTS: Partial<Record<string, string>> = {
  'kube-apiserver': 'ARCH-01',
  etcd: 'ARCH-02',
  'kube-scheduler': 'ARCH-03',
  'kube-controller-manager': 'ARCH-04',
  'cloud-controller-manager': 'ARCH-05',
  kubelet: 'ARCH-06',
  'kube-proxy': 'ARCH-07',
  containerd: 'ARCH-08',
  crio: 'RT-02',
  dockerd: 'RT-03',
  kindnetd: 'PROXY-15',
};

/** The same for a Pod of an add-on, by the last part of its image's name. */
const ADDONS = new Map(Object.entries({ coredns: 'ARCH-09', dashboard: 'ARCH-10', prometheus: 'ARCH-11', alertmanager: 'ARCH-11' }));

class Atlas {
  concepts = $state.raw<ReadonlyMap<string, ConceptView> | null>(null);
  private asked = false;

  /** Fetches the atlas at the first selection. */
  load(): void {
    if (this.asked) return;
    this.asked = true;
    api.atlas().then(
      (all) => (this.concepts = new Map(all.map((concept) => [concept.id, concept]))),
      () => (this.asked = false),
    );
  }
}

const atlas = new Atlas();
const textOf = (concept: string) => atlas.concepts?.get(concept)?.text[settings.language] ?? '';

/** Empty if there is no text, or if it is not loaded yet. */
export function purposeOf(choice: Choice): string {
  if (choice.kind === 'pod') {
    const programs = store.table('pod').get(`pod/${choice.id}`)?.containers.map(({ image }) => programOf(image)) ?? [];
    return textOf(programs.map((name) => ADDONS.get(name)).find(Boolean) ?? '') || t('purpose.pod');
  }
  if (choice.kind === 'host') {
    const role = store.table('host').get(`host/${choice.id}`)?.role;
    return role ? tryText(`purpose.${role}`, '') : '';
  }
  const name = choice.kind === 'component' ? (store.table('component').get(choice.id)?.name ?? '') : '';
  const concept = CONCEPTS[name];
  return concept ? textOf(concept) : name ? tryText(`purpose.${name}`, '') : '';
}

export const loadPurposes = (): void => atlas.load();
