/** The player's source that creates one Pod, and highlights the 16 messages of the lecture next to the stage as they happen. */
import { RUNTIMES } from '../../parts/runtimes';
import { faultPanel } from '../../state/panel.svelte';
import { attempt, control } from '../../actions/actions';
import { inThePresent } from '../../actions/branches';
import { toasts } from '../../state/toasts.svelte';
import { type Problem, problemsAt } from '../../pictures/narration/problems';
import { camera } from '../../pictures/stage/camera.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { t } from '../../text/index.svelte';
import type { FlowRecord, SequenceStep } from '../../wire';
import { player, type Source, type Step } from '../../player/player.svelte';
import { ENDS, instantOf, Pointer, reached } from './lecture';
import { SequenceSource } from './source.svelte';

/** The minimum time for which each message is highlighted. */
const LIT_MS = 900;
const READ_MS = 120;
/** After this time without a further message, the page says what is wrong with the cluster. */
const STUCK_MS = 7000;
/** How much of its way a message has covered when the page pauses at it. */
const ON_ITS_WAY = 0.6;
const NAME = 'nginx';

/** The manifest of a Pod without resource requests, so that it fits in a full cluster. `away`: nodes to avoid because they are
 * down, even if the API server has not noticed yet. */
export function samplePod(name: string, away: readonly string[] = []): string {
  const affinity = `  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - {key: kubernetes.io/hostname, operator: NotIn, values: [${away.join(', ')}]}
`;
  return `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
  namespace: default
  labels:
    app: ${name}
spec:
${away.length > 0 ? affinity : ''}  containers:
    - name: web
      image: nginx:1.27
`;
}

/** "nginx", "nginx-2", …: a name that no Pod has. */
export function freshPod(taken: ReadonlySet<string>): string {
  for (let n = 1; ; n += 1) {
    const name = n === 1 ? NAME : `${NAME}-${n}`;
    if (!taken.has(name)) return name;
  }
}

class SixteenMessages implements Source {
  on = $state(false);
  pod = $state('');
  /** The number of the highlighted message; 0: none yet. */
  at = $state(0);
  /** How many of the messages were sent. */
  count = $state(0);
  stuck = $state(false);
  private sinceNs = 0;
  /** The pace followed the story before, and does so again afterwards. */
  private followedStory = false;
  private stillMs = 0;
  private readonly pointer = new Pointer(LIT_MS);
  private readonly source = new SequenceSource(READ_MS);
  private flow: number | null = null;
  /** The recorded message at which the page is paused. */
  private pinned: { number: number; ns: number } | null = null;

  readonly step = $derived.by((): Step => ({
    id: `message ${this.at}`, scene: '', title: { en: this.pod, ko: this.pod }, number: this.at - 1, count: ENDS.length, say: null, show: null, figures: [], waits: !store.live, state: 'playing', problem: null, isChanged: false,
  }));

  next(): void {
    if (!store.live) this.stand(this.at + 1);
  }

  previous(): void {
    this.stand(this.at - 1);
  }

  /** The recorded step for a message of the lecture, if it was sent. */
  message(number: number): SequenceStep | undefined {
    const sequence = this.source.value;
    const event = [...(sequence?.numbers(`default/${this.pod}`) ?? [])].find(([, known]) => known === number)?.[0];
    return event === undefined ? undefined : sequence?.step(event);
  }

  get done(): boolean {
    return this.at === ENDS.length;
  }

  /** The Pod's node; empty until it is scheduled. */
  get node(): string {
    return [...store.table('pod').values()].find((pod) => pod.name === this.pod && pod.namespace === 'default')?.node ?? '';
  }

  async begin(): Promise<void> {
    if (player.source !== this) await attempt(Promise.resolve(player.source?.close()));
    while (store.prepared) await new Promise(requestAnimationFrame);
    const pods = [...store.table('pod').values()].filter((pod) => pod.namespace === 'default');
    const hosts = [...store.table('host').values()].filter((host) => host.role === 'worker');
    const dead = (host: string) => ['kubelet', ...RUNTIMES].some((name) => (store.table('component').get(`${host}/${name}`)?.state ?? 'running') !== 'running');
    const away = hosts.filter((host) => !host.up || dead(host.name)).map((host) => host.name);
    this.pod = freshPod(new Set(pods.map((pod) => pod.name)));
    this.sinceNs = store.ns;
    this.flow = null;
    this.at = this.count = 0;
    this.pointer.jump(0);
    this.on = true;
    faultPanel.open = false;
    route.set({ view: 'stage', choice: null, open: null });
    camera.home();
    this.followedStory ||= !store.pace.every_message;
    control({ action: 'mode', mode: 'cinematic', every_message: true });
    if (store.live && store.pace.paused) control({ action: 'play' });
    const text = samplePod(this.pod, away.length < hosts.length ? away : []);
    const reply = await attempt(inThePresent((run) => run.apply(text)));
    const failed = reply?.results.find(({ verb }) => verb === 'failed');
    if (failed) toasts.say(t(failed.why ? `deploy.${failed.why}` : 'deploy.failed', { object: failed.object, message: failed.message }), true);
    if (!reply) this.close();
  }

  close(): void {
    this.on = false;
    this.source.stop();
    if (this.followedStory && store.pace.mode === 'cinematic') control({ action: 'mode', mode: 'cinematic', every_message: false });
    this.followedStory = false;
    if (!store.live) store.backToLive();
  }

  /** Plays the recording, starting at a message. */
  replay(number: number): void {
    const ns = this.instantOf(number, 0);
    if (ns === undefined) return;
    store.scrubTo(ns);
    store.playPast(1);
    this.pointer.jump(number);
  }

  /** Pauses the recording while a message is in flight. After the last message, the page returns to the present. */
  stand(number: number): void {
    const ns = this.instantOf(number, ON_ITS_WAY);
    if (number < 1) return;
    if (ns === undefined || number > ENDS.length) return store.backToLive();
    store.scrubTo(ns);
    this.pinned = { number, ns: store.playback.displayNs };
    this.at = number;
  }

  private instantOf(number: number, way: number): number | undefined {
    return instantOf((known) => this.message(known), number, way);
  }

  /** Called when the list of messages is shown. Returns a function that stops the updates. */
  start(): () => void {
    const stopResets = store.onReset(() => this.pointer.jump(this.come(store.playback.displayNs)));
    const stopFrames = store.onFrame((ns, wallMs) => this.pass(ns, wallMs));
    const stopPlaying = player.add(this);
    return () => {
      stopPlaying();
      store.playback.patient = store.playback.held = false;
      stopResets();
      stopFrames();
      this.source.stop();
    };
  }

  private pass(ns: number, wallMs: number): void {
    const record = this.findFlow();
    if (record && store.run) this.source.show(store.run.id, record.flow, record);
    if (this.pinned?.ns === ns) return;
    this.pinned = null;
    const count = this.come(ns);
    this.stillMs = count === this.count && !store.pace.paused ? this.stillMs + wallMs : 0;
    this.count = count;
    this.pointer.pass(wallMs, count);
    if (this.at !== this.pointer.at) this.at = this.pointer.at;
    // Playback waits until the highlight has caught up, so that the highlighted message is the one that moves on the stage.
    store.playback.patient = this.at < ENDS.length;
    store.playback.held = count > this.at || (store.live && store.pace.paused);
    this.stuck = this.stillMs > STUCK_MS && count < ENDS.length && store.live;
  }

  /** The problem in the cluster that may be holding up the next message; null: none found. */
  get problem(): Problem | undefined {
    return this.stuck ? problemsAt((type) => store.table(type))[0] : undefined;
  }

  /** How many messages were sent up to an instant. In the present this never decreases, even while the diagram is reloaded. */
  private come(ns: number): number {
    const come = reached((number) => (this.message(number)?.t_ns ?? Infinity) <= ns);
    return store.live && come > 0 ? Math.max(this.count, come) : come;
  }

  private findFlow(): FlowRecord | undefined {
    if (this.flow !== null) return store.table('flow').get(`flow/${this.flow}`);
    for (const record of store.table('flow').values()) {
      if (record.started_ns < this.sinceNs || record.what !== 'apply' || !new RegExp(`(^|[/ ])${this.pod}$`).test(String(record.arguments['object']))) continue;
      this.flow = record.flow;
      return record;
    }
    return undefined;
  }
}

export const sixteenMessages = new SixteenMessages();
