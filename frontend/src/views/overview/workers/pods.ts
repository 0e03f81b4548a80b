/** The Pods on the map: which there are, their applications, and their words. Pure functions. */
import { groupBy } from '../../../model/groupBy';
import { ADDON_NAMESPACES } from '../../../parts/namespaces';
import { box, podBox, podTitle, REMOVED } from '../../../pictures/figure/make';
import { podLook, shortPodName } from '../../../pictures/stage/pods';
import { localize, t } from '../../../text/index.svelte';
import type { AppRecord, Box, PodRecord } from '../../../wire';
import { firstFitting } from '../layout/rects';
import type { Subjects } from '../subjects';

type Aged = Pick<PodRecord, 'name' | 'created_ns'>;

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet'];
const [COLOURS, SHORTEST_END] = [8, 5];
/** The angles of each pattern's lines. There is one pattern fewer than colours, so that their pairs repeat late. */
const PATTERNS = [[], [135], [0], [45], [90], [45, 135], [0, 90]];

export const byAge = (a: Aged, b: Aged): number => a.created_ns - b.created_ns || (a.name < b.name ? -1 : 1);
export const isHealthy = (pod: PodRecord): boolean => ['running', 'done'].includes(podLook(pod));
export const isAddon = (pod: PodRecord, { marks }: Subjects): boolean =>
  ADDON_NAMESPACES.test(pod.namespace) && !marks.includes(`pod:${pod.uid}`);
export const applicationOf = (pod: PodRecord): string => `${pod.namespace}/${shortPodName(pod).app}`;

/** An application's colour, and the pattern that stands for it where no name fits, as CSS properties. */
export function paintAt(slot: number): string {
  const lines = (PATTERNS[slot % PATTERNS.length] ?? []).map(
    (angle) => `repeating-linear-gradient(${angle}deg, var(--hatch))`,
  );
  return `--app:var(--${slot < 0 ? 'grey' : `app-${slot % COLOURS}`});--pattern:${lines.join() || 'none'}`;
}

/** By the age of their workloads, which outlive their Pods, so that a page that is opened later gives them the same colours. */
export function applicationsByAge(pods: readonly PodRecord[], apps: readonly AppRecord[]): string[] {
  const workloads = apps
    .filter(
      ({ kind, namespace, gone_ns }) =>
        WORKLOADS.includes(kind) && gone_ns === null && !ADDON_NAMESPACES.test(namespace),
    )
    .map(({ namespace, name, created_ns }) => ({ name: `${namespace}/${name}`, created_ns }));
  const all = [...workloads, ...pods.map((pod) => ({ name: applicationOf(pod), created_ns: pod.created_ns }))];
  return [...new Set(all.sort(byAge).map(({ name }) => name))];
}

/** For each application its first letter, with a second one if an earlier application has taken that. */
export function initialsOf(applications: readonly string[]): Map<string, string> {
  const taken = new Set<string>();
  return new Map(
    applications.map((key) => {
      const [first = '', ...others] = key.split('/')[1]!.replace(/\W/g, '');
      const initials =
        [first, ...others.toReversed().map((other) => first + other)].find((each) => !taken.has(each)) ?? first;
      taken.add(initials);
      return [key, initials];
    }),
  );
}

/** "payment" of "paymentservice", if other names end in "service" too. Of several such ends, the most common one goes. */
function withoutSharedEnd(name: string, names: readonly string[]): string {
  const ends = Array.from({ length: name.length - SHORTEST_END - 1 }, (_, at) => name.slice(at + 2));
  const counts = ends.map((end) => names.filter((other) => other.endsWith(end)).length);
  const most = Math.max(...counts);
  return most > 1 ? name.slice(0, -ends[counts.indexOf(most)]!.length) : name;
}

/** For each application the words that can stand for its name, the longest first: its stem, or those that no other name has. */
export function ownWordsOf(applications: readonly string[]): Map<string, string[]> {
  const names = applications.map((key) => key.split('/')[1]!);
  const wordsOf = (key: string) => {
    const name = key.split('/')[1]!;
    return name.includes('-') ? name.split('-') : [withoutSharedEnd(name, names)];
  };
  const uses = groupBy(applications.flatMap(wordsOf), (word) => word);
  const isOwn = (word: string) => (word.length > 2 || /^[a-z]{2}$/.test(word)) && uses.get(word)!.length === 1;
  const stems = groupBy(applications.map(wordsOf), (words) => words.join('-'));
  return new Map(
    applications.map((key) => [
      key,
      wordsOf(key)
        .filter((word, _, all) => isOwn(word) || (all.length === 1 && stems.get(word)!.length === 1))
        .sort((a, b) => b.length - a.length),
    ]),
  );
}

/** In a lesson, a Pod has its whole name, its state, and what the API says if that differs. */
export function spelledOut(pod: PodRecord): Box {
  const made = podBox(pod);
  return { ...made, lines: [], state: [made.state, ...made.lines.map(({ text }) => text)].map(localize).join(' · ') };
}

/** Elsewhere a healthy Pod is quiet: it has the end of its name in the place of its state. */
export function inShort(pod: PodRecord, isCutOff: boolean, faults: ReadonlyMap<string, unknown> = new Map()): Box {
  const { app, suffix } = shortPodName(pod);
  const made = podBox(pod, { title: app, lines: [] });
  if (pod.terminating) return { ...made, tone: 'unknown', state: t('pod.terminating') };
  // kubectl shows how the program has exited, such as Completed, rather than why its kubelet has ended it.
  const reason = /^(\w+):/.exec(pod.message)?.[1] ?? (pod.status === 'Completed' ? pod.phase : '');
  if (pod.phase === 'Failed' && reason) return { ...made, state: reason };
  if (made.tone !== 'ok') return made;
  if (isCutOff) return { ...made, tone: 'bad', state: t('service.unreachable') };
  const has = (fault: string) =>
    pod.containers.some(({ name }) => faults.has(`fault/${fault}/${pod.namespace}/${pod.name}/${name}`));
  const unnoticed = faults.size > 0 && (['hang-container', 'leak-memory'] as const).find(has);
  if (unnoticed) return { ...made, tone: 'wait', state: t(`overview.${unnoticed}`) };
  if (pod.lost) return { ...made, tone: 'wait', state: t('overview.unheard') };
  return { ...made, state: suffix && !pod.owner ? t('overview.released') : suffix || made.state };
}

/** A state such as CrashLoopBackOff, without the last words that do not fit. "ImagePull" alone would sound harmless. */
export function briefState(state: string, room: number): string {
  if (state === 'ImagePullBackOff') return firstFitting([state], room) ?? 'PullBackOff';
  const words = state.split(/(?<=[a-z])(?=[A-Z])(?!Off)/);
  const wordings = words.map((_, at) => words.slice(0, words.length - at).join(''));
  return firstFitting(wordings.slice(0, Math.max(1, words.length - 1)), room) ?? state;
}

export const ghostOf = (pod: PodRecord, isLesson: boolean): Box =>
  box(`pod:${pod.uid}`, isLesson ? podTitle(pod) : shortPodName(pod).app, {
    ...REMOVED,
    tone: 'unknown',
    state: t('apps.deleted'),
  });
