/** Applications without Services or requests: who owns what. Pure functions. */
import { arrow, border, box } from '../../pictures/figure/make';
import type { AppRecord, Arrow, Border, Box, Graph, PodRecord } from '../../wire';
import { type Application, type Group, isTied, podAddress, podsOf, type Selection } from './applications';
import { chipsOf, claimBox, gonePodBox, idOf, livePodBox, missingBoxes, objectBox, ownerBox, shortened, standingOf, volumeBox } from './boxes';

const MOST_IN_COLUMN = 7;
const MOST_IN_ROWS = 12;
const MOST_GROUPS = 4;
const MOST_CHIPS = 60;
const MOST_NAMED_CHIPS = 16;
const MOST_CLAIMS = 6;

export const groupId = ({ owner, pods, gone }: Group): string => `pods of ${owner?.id ?? pods[0]?.uid ?? gone[0]?.id}`;

/** The boxes of the groups' Pods. Deleted ones fill the room up to `most`; with more Pods than that, each group is one box. */
export function podBoxesOf(groups: readonly Group[], most: number, withNodes: boolean): Map<Group, Box[]> {
  let room = most - groups.reduce((sum, group) => sum + group.pods.length + missingBoxes(group).length, 0);
  const isCrowded = room < 0;
  return new Map(groups.map((group) => {
    const { owner, pods } = group;
    if (isCrowded && pods.length > 1) return [group, [box(groupId(group), `Pod ×${pods.length}`, { chips: chipsOf(pods, MOST_CHIPS, pods.length <= MOST_NAMED_CHIPS) })]];
    const gone = room > 0 ? group.gone.slice(-room) : [];
    room -= gone.length;
    const boxes = [...pods.map((pod) => ({ of: pod, box: livePodBox(pod, withNodes || owner?.kind === 'DaemonSet') })), ...gone.map((pod) => ({ of: pod, box: gonePodBox(pod) }))];
    boxes.sort((a, b) => (owner?.kind === 'StatefulSet' ? 0 : a.of.created_ns - b.of.created_ns) || a.of.name.localeCompare(b.of.name, 'en', { numeric: true }));
    return [group, [...boxes.map((each) => each.box), ...(isCrowded ? [] : missingBoxes(group))]];
  }));
}

/** The box that stands for a Pod: its own, or that of its group. */
export function placesOf(boxes: ReadonlyMap<Group, Box[]>): Map<string, string> {
  return new Map([...boxes].flatMap(([group, drawn]): [string, string][] => (
    drawn[0]?.id === groupId(group) ? group.pods.map((pod) => [podAddress(pod), groupId(group)]) : drawn.map(({ id }) => [id, id])
  )));
}

/** A ReplicaSet is known by its image, which is what a rollout changes; by its hash if another of the `groups` has the same. */
export function ownerBorder(owner: AppRecord, items: Border['items'], fields: Partial<Border> = {}, groups: readonly Group[] = []): Border {
  const isShared = groups.some((each) => each.owner && each.owner.id !== owner.id && each.owner.detail === owner.detail);
  const name = owner.kind === 'ReplicaSet' && owner.owner && owner.detail ? (isShared ? owner.name.replace(/.*-/, '') : owner.detail) : owner.name;
  return border(idOf(owner), `${owner.kind} ${shortened(name)}`, items, { address: owner.gone_ns === null ? owner.address : '', ...standingOf(owner), ...fields });
}

/** The columns of claims and of their volumes, with arrows from the Pods. */
export function storageOf(others: readonly AppRecord[], pods: readonly PodRecord[], places: ReadonlyMap<string, string>): { columns: Box[][]; arrows: Arrow[] } {
  const claims = others.filter(({ role }) => role === 'claim').slice(0, MOST_CLAIMS);
  const bound = claims.filter(({ outside }) => outside);
  const users = (claim: AppRecord) => new Set(pods.filter((pod) => isTied(claim, pod)).map((pod) => places.get(podAddress(pod)) ?? ''));
  return {
    columns: [claims.map(claimBox), bound.map(volumeBox)],
    arrows: [
      ...claims.flatMap((claim) => [...users(claim)].map((pod) => arrow(pod, idOf(claim), { tone: 'orange', dashed: claim.state !== 'Bound' }))),
      ...bound.map((claim) => arrow(idOf(claim), volumeBox(claim).id, { tone: 'orange' })),
    ],
  };
}

export const lastGroups = ({ groups }: Application): Group[] => groups.slice(-MOST_GROUPS);

export const hasRollout = ({ applications }: Selection): boolean => applications.some(({ groups }) => groups.length > 1);

/** `rollsOut`: each ReplicaSet is a row with its Pods. `isNarrow`: the ReplicaSets are left out. */
export function ownersGraph({ applications, others }: Selection, withNodes: boolean, rollsOut: boolean, isNarrow = false): Graph {
  const inRows = rollsOut && !isNarrow && !others.some(({ role }) => role === 'claim');
  const boxes = podBoxesOf(applications.flatMap(lastGroups), inRows ? MOST_IN_ROWS : MOST_IN_COLUMN, withNodes);
  const [tops, middles, pods, arrows]: [Box[], Box[], (Box | Border)[], Arrow[]] = [others.filter(({ role }) => role === 'custom').map((each) => objectBox(each)), [], [], []];
  const owns = (owner: AppRecord, id: string, isRemoved = false) => arrows.push(arrow(idOf(owner), id, owner.gone_ns === null && !isRemoved ? { tone: 'blue' } : { dashed: true, faint: true }));
  for (const application of applications) {
    const { top } = application;
    if (top) tops.push(ownerBox(top));
    for (const group of lastGroups(application)) {
      const [owner, drawn] = [isNarrow ? top : group.owner, boxes.get(group)!];
      const isBetween = top !== null && owner !== null && owner.id !== top.id;
      if (isBetween) owns(top, idOf(owner), owner.gone_ns !== null);
      if (isBetween && inRows) {
        pods.push(ownerBorder(owner, drawn, { per_row: drawn.length === 4 ? 4 : 3 }, lastGroups(application)));
        continue;
      }
      if (isBetween) middles.push(ownerBox(owner));
      pods.push(...drawn);
      if (owner) for (const { id, removed } of drawn) owns(owner, id, removed);
    }
  }
  const storage = storageOf(others, applications.flatMap(podsOf), placesOf(boxes));
  return { form: 'graph', columns: [tops, middles, pods, ...storage.columns], arrows: [...arrows, ...storage.arrows] };
}

/** A namespace around what is in it. */
export function namespaceGraph(namespace: AppRecord, { applications, others }: Selection): Graph {
  const groups = applications.flatMap(lastGroups);
  const owners = new Map([...applications.map(({ top }) => top), ...groups.map(({ owner }) => owner)].flatMap((owner) => (owner ? [[owner.id, owner] as const] : [])));
  const objects = [...owners.values(), ...others.filter((each) => each.namespace === namespace.name)].map((each) => objectBox(each, each.gone_ns === null && !each.deleting ? { state: '' } : {}));
  const pods = [...podBoxesOf(groups, MOST_IN_COLUMN, false).values()].flat().map((each) => ({ ...each, kind: 'Pod' }));
  const items = [...objects.slice(0, MOST_IN_ROWS), ...pods];
  const standing = namespace.gone_ns === null && !namespace.deleting ? { tone: 'blue' as const } : { dashed: true };
  return { form: 'graph', columns: [[ownerBorder(namespace, items, { per_row: items.length > 9 ? 4 : 3, ...standing })]], arrows: [] };
}
