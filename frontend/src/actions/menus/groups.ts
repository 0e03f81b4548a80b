/** Puts a subject's menu together: the server's commands, the faults, and what only changes the view. */
import type { IconName } from '../../parts/icons';
import { fullName } from '../../parts/names';
import { access } from '../../state/access.svelte';
import { api } from '../../state/api';
import { dialogs } from '../../state/dialogs.svelte';
import type { Subject } from '../../state/menu.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { localize, t } from '../../text/index.svelte';
import type { OfferGroup } from '../../wire';
import { attempt, control } from '../actions';
import type { Action, Group } from './action';
import { faultsFor } from './faultActions';

const podOf = ({ kind, id }: Subject) => (kind === 'pod' ? store.table('pod').get(`pod/${id}`) : undefined);

/** A Node has the actions of its machine. */
function canonical(subject: Subject): Subject {
  const node = /^object\/nodes\/\/(.+)$/.exec(String(subject.id))?.[1];
  return node ? { kind: 'host', id: node } : subject;
}

/** The subject's address in the server's catalogue; empty if it has no commands. */
export function addressOf(subject: Subject): string {
  const [{ kind, id }, pod] = [canonical(subject), podOf(subject)];
  if (pod) return `object/pods/${pod.namespace}/${pod.name}`;
  if (kind === 'host' || kind === 'zone') return `${kind}/${id}`;
  return kind === 'object' ? id : kind === 'cluster' ? kind : '';
}

export function nameOf(subject: Subject): string {
  if (subject.kind === 'cluster') return t('act.cluster');
  if (subject.kind === 'component') return fullName(subject.id);
  if (subject.kind === 'pod') return podOf(subject)?.name ?? '';
  if (subject.kind === 'message') return store.timeline.messages.get(subject.id)?.label ?? '';
  if (subject.kind === 'object') return subject.id.split('/')[3] ?? '';
  if (subject.kind === 'link') return subject.id.replace('link/', '').replace('|', ' – ');
  return String(subject.id);
}

/** The instant at which an action would happen; null: now. */
export const actingAt = (): number | null => (store.live || store.prepared ? null : Math.round(store.ns));

export async function fetchOffers(subjects: readonly Subject[]): Promise<OfferGroup[]> {
  const addresses = subjects.map(addressOf).filter(Boolean);
  const isAnswered = access.may(store.prepared ? 'act' : 'server');
  return addresses.length > 0 && isAnswered ? api.actions(addresses, actingAt()) : [];
}

function commandsOf({ of, offers }: OfferGroup): Action[] {
  return offers.map((offer) => ({
    ...offer,
    label: localize(offer.label),
    section: localize(offer.section),
    icon: offer.icon as IconName,
    hint: localize(offer.note),
    command: { ...offer, of },
  }));
}

/** A running action outlasts its box: after a reload, or in a new branch. */
function stopsOf({ running }: OfferGroup): Action[] {
  return running.map(({ number, label }) => ({
    id: `stop-${number}`,
    label: t('act.stopRunning', { action: localize(label) }),
    icon: 'pause',
    place: 'usual',
    need: 'act',
    show: () => void attempt(api.stopAction(number)),
  }));
}

function viewsOf(subject: Subject): Action[] {
  if (subject.kind === 'cluster')
    return [
      {
        id: 'start-over',
        label: t('act.startOver'),
        icon: 'again',
        place: 'usual',
        need: 'present',
        show: () => (dialogs.runs = true),
      },
    ];
  const flow = (subject.kind === 'message' ? store.timeline.messages.get(subject.id) : podOf(subject))?.flow;
  const place = subject.kind === 'message' ? 'usual' : 'more';
  const found: Action[] = flow
    ? [
        {
          id: 'follow',
          label: t('act.follow'),
          icon: 'eye',
          place,
          need: 'act',
          show: () => control({ action: 'focus', flow }),
        },
      ]
    : [];
  if (subject.kind !== 'pod' && subject.kind !== 'object') return found;
  const inObjects = (part: string) => () => route.set({ view: 'objects', part, choice: subject });
  return [
    ...found,
    {
      id: 'related',
      label: t(subject.id.startsWith('object/deployments/') ? 'act.revisions' : 'act.related'),
      icon: 'events',
      place,
      need: 'pictures',
      show: inObjects(''),
    },
    { id: 'yaml', label: t('act.yaml'), icon: 'yaml', place, need: 'pictures', show: inObjects('yaml') },
  ];
}

/** The subject's own actions, as far as this person may use them. */
export function groupOf(subject: Subject, offered: readonly OfferGroup[]): Group {
  const own = offered.find(({ of }) => of === addressOf(subject));
  const isGone = own?.kind === 'Pod' && own.offers.length === 0;
  const title = `${own?.kind ?? ''} ${nameOf(subject)}`.trim();
  const actions = [
    ...(own ? [...stopsOf(own), ...commandsOf(own)] : []),
    ...viewsOf(subject),
    ...faultsFor(canonical(subject), own?.has_gpu),
  ];
  return {
    key: `${subject.kind} ${subject.id}`,
    title: isGone ? t('act.gone', { title }) : title,
    actions: actions.filter(({ need }) => !isGone && access.may(need)),
  };
}

/** Its own actions, and then those of its workload. */
export function groupsOf(subject: Subject, offered: readonly OfferGroup[]): Group[] {
  // Just after the subject has changed, the offers are still those of the previous one.
  const isOwn = offered[0]?.of === addressOf(subject);
  const owners = (isOwn ? offered.slice(1) : []).map(({ of }) => groupOf({ kind: 'object', id: of }, offered));
  return [groupOf(subject, offered), ...owners.filter(({ actions }) => actions.length > 0)];
}
