/** The actions that the search finds. A cluster has too many to list, so only the likeliest subjects are asked for theirs. */
import { activate } from '../../actions/menus/click.svelte';
import { groupOf, nameOf } from '../../actions/menus/groups';
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import { definitions } from '../../state/definitions.svelte';
import { anchorOf, CLUSTER, type Subject } from '../../state/menu.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { searchable, wordsOf } from '../../text/search';
import type { OfferGroup } from '../../wire';
import { COMMANDS } from '../commands';
import type { Finding } from './ranking';

const MOST_SUBJECTS = 40;
/** What a class calls it. */
const KILL = { en: 'kill', ko: '죽이기' };
const LIKELY = ['Deployment', 'StatefulSet', 'DaemonSet', 'Service'];

/** All subjects, the likeliest first. */
export function allSubjects(): Subject[] {
  const isOwn = ({ namespace }: { namespace: string }) => !ADDON_NAMESPACES.test(namespace);
  const objects = [...store.table('object').values()].filter(({ kind }) => kind !== 'Event');
  const likely = objects.filter(({ kind }) => LIKELY.includes(kind));
  const pods = [...store.table('pod').values()];
  const zones = [...store.table('node').values()].map(({ zone }) => zone).filter(Boolean);
  const object = ({ id }: { id: string }): Subject => ({ kind: 'object', id });
  const pod = ({ uid }: { uid: string }): Subject => ({ kind: 'pod', id: uid });
  const hosts = [...store.table('host').values()].sort((a, b) => b.role.localeCompare(a.role));
  const all = [
    route.choice ?? CLUSTER,
    CLUSTER,
    ...likely.filter(isOwn).map(object),
    ...zones.map((id): Subject => ({ kind: 'zone', id })),
    ...hosts.map(({ name }): Subject => ({ kind: 'host', id: name })),
    ...pods.filter(isOwn).map(pod),
    ...[...store.table('component').keys()].map((id): Subject => ({ kind: 'component', id })),
    ...likely.map(object),
    ...pods.map(pod),
    ...objects.map(object),
  ];
  return [...new Map(all.map((each) => [`${each.kind} ${each.id}`, each])).values()];
}

/** The first subject of each kind, and those whose names have the most of the search's words. */
export function subjectsFor(all: readonly Subject[], search: string): Subject[] {
  const words = wordsOf(search).filter(({ length }) => length > 1);
  const scored = all.map((subject) => {
    const name = subject.kind === 'pod' ? nameOf(subject) : String(subject.id).toLowerCase();
    return { subject, score: words.filter((word) => name.includes(word)).length };
  });
  const sorted = scored.sort((a, b) => b.score - a.score).map(({ subject }) => subject);
  const firsts = new Map(all.toReversed().map((each) => [each.kind, each])).values();
  const chosen = new Set([...new Set([...firsts, ...sorted])].slice(0, MOST_SUBJECTS));
  return words.length > 0 ? all.filter((each) => chosen.has(each)) : [];
}

export function actionFindings(subjects: readonly Subject[], offered: readonly OfferGroup[]): Finding[] {
  return subjects.flatMap((subject) => {
    const { title, actions } = groupOf(subject, offered);
    const own = subject === CLUSTER ? actions.filter(({ id }) => !(id in COMMANDS || id.includes('zone'))) : actions;
    return own.map((action): Finding => ({
      kind: action.faults ? 'fault' : 'command',
      title: action.label,
      detail: title,
      line: action.command?.line?.split('\n')[0] ?? '',
      icon: action.icon,
      names: searchable(
        action.label,
        action.faults ? action.id : '',
        action.command?.label ?? definitions.get(action.id)?.action ?? '',
        title,
        String(subject.id),
      ),
      about: searchable(action.command?.line ?? '', /^(crash|delete)/.test(action.id) ? KILL : ''),
      run: () => activate(action, anchorOf()),
    }));
  });
}
