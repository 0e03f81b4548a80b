import { beforeEach, expect, it } from 'vitest';
import { definitions } from '../../state/definitions.svelte';
import { DEFINITIONS } from '../../actions/faults/faults.fixture';
import { settings } from '../../settings/settings.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import type { AnyRecord, Batch, Mark, MessageView, MessageOutcome, Pace, RecordSnapshot } from '../../wire';
import { narrator } from './narration.svelte';
import { hopSentence } from './messageSentence';
import { markSentence } from './sentences';
import { moment } from '../../model/moments.fixture';
import { story } from '../../model/stories.fixture';
import { readingMs } from '../../model/reading';

const MS = 1e6;
const PACE: Pace = { mode: 'cinematic', paused: false, factor: 1, rate: 0.01, focus: 7, waiting_requests: 0, every_message: false, frame_ms: 25, most_rate: null };
const host = (name: string, up = true) => ({ type: 'host', id: `host/${name}`, name, role: name === 'cp-1' ? 'control-plane' : 'worker', order: 1, ip: '', up, clock_skew_ns: 0, disk_slow_ns: 0 }) as AnyRecord;
const process = (id: string, state = 'running') => ({ type: 'component', id, host: id.split('/')[0], name: id.split('/')[1], state, since_ns: 0 }) as AnyRecord;
const down = (name: string) => ({ type: 'fault', id: `fault/crash-host/${name}`, fault: 'crash-host', subject: name, arguments: { host: name } }) as AnyRecord;
const crashed = (id: string) => ({ type: 'fault', id: `fault/crash-process/${id}`, fault: 'crash-process', subject: id, arguments: { component: id } }) as AnyRecord;
const raft = (role: string) => ({ type: 'raft', id: 'raft/cp-1/etcd', component: 'cp-1/etcd', member: 'cp-1/etcd', role, term: 2 }) as AnyRecord;
const CALM = [host('cp-1'), host('worker-1'), process('cp-1/kube-apiserver'), process('cp-1/etcd'), process('worker-1/kubelet'), process('outside/load-balancer'), raft('leader')];

let now = 0;
let seq = 0;

/** The server's next batch: `ms` of virtual time shown in `ms` of real time. */
function tell(ms: number, what: { records?: AnyRecord[]; gone?: AnyRecord[]; messages?: MessageView[]; outcomes?: MessageOutcome[]; marks?: Mark[]; pace?: Partial<Pace> } = {}): void {
  seq += 1;
  const from = now;
  now += ms * MS;
  const changes = [...(what.records ?? []).map((record) => ({ t_ns: from + 1, id: record.id, record })), ...(what.gone ?? []).map(({ id }) => ({ t_ns: from + 1, id, record: null }))];
  const batch = { type: 'batch', seq, stretch: { from_ns: from, to_ns: now, wall_ms: ms }, changes, messages: what.messages ?? [], outcomes: what.outcomes ?? [], marks: what.marks ?? [], pace: { ...PACE, ...what.pace } };
  store.take(batch as Batch);
  pass(ms);
}

function pass(ms: number): void {
  for (let spent = 0; spent < ms; spent += 50) store.frame(50);
}

const narration = () => narrator.current.text;
const mark = (id: number, kind: Mark['kind'], subject: string, args: Mark['args'] = {}, over: number[] = []): Mark => ({ id, kind, subject, args, over, t_ns: now + 10 * MS, flow: 0, prominent: true });
const message = (id: number, source: string, target: string, protocol: MessageView['protocol'], label: string, tookMs = 400): MessageView =>
  ({ id, event: id, source, target, protocol, label, sent_ns: now + MS, arrives_ns: now + tookMs * MS, flow: 7, cause: 0, count: 1, quiet: false, kind: label });

beforeEach(() => {
  route.view = 'stage';
  definitions.set(DEFINITIONS);
  settings.language = 'en';
  now += 1000 * MS;
  seq = 0;
  store.take({
    type: 'snapshot', seq, run: { id: `run-${now}`, branch: 'main', horizon_ns: now, digest: '', seed: 1, cluster: 'c', kinds: { pods: 'Pod' } }, now_ns: now, records: CALM, messages: [], marks: [], pace: PACE, branches: [],
  } as unknown as RecordSnapshot);
  pass(200);
});

it('reports an idle cluster only while nothing is broken', () => {
  expect(narration()).toContain('ready');
  tell(6000, { records: [host('worker-1', false), down('worker-1')], pace: { focus: null } });
  expect(narration()).toBe('Host worker-1 is down.');
  tell(6000, { records: [host('worker-1'), process('cp-1/etcd', 'crashed'), crashed('cp-1/etcd')], gone: [down('worker-1')], pace: { focus: null } });
  expect(narration()).toBe('etcd has no leader: writes must wait.');
  expect(narrator.problems).toBe(2);
  tell(6000, { records: [process('cp-1/etcd')], gone: [crashed('cp-1/etcd')], pace: { focus: null } });
  expect(narration()).toContain('ready');
});

it('says what the cluster cannot do at present', () => {
  const what = { en: 'Nobody schedules Pods', ko: 'Pod를 스케줄링하지 않습니다' };
  tell(6000, { records: [{ type: 'outage', id: 'outage/scheduler', kind: 'scheduler', what, why: { en: 'because none runs.', ko: '' } } as AnyRecord], pace: { focus: null } });
  expect(narration()).toBe(`${what.en} because none runs.`);
});

const words = (en: string) => ({ en, ko: en });
const problem = (id: string, about: string, text: string, more = {}) =>
  ({ type: 'problem', id, about, address: '', downtime: '', title: words(text), text: words(text), ...more }) as AnyRecord;

it('puts an outage before a fault, and a fault before a Pod', () => {
  const rest = { pace: { focus: null } };
  tell(6000, { records: [problem('pod', 'workload', 'web is waiting for a node.')], ...rest });
  expect(narration()).toBe('web is waiting for a node.');
  tell(6000, { records: [host('worker-1', false), down('worker-1')], ...rest });
  expect(narration()).toBe('Host worker-1 is down.');
  tell(6000, { records: [problem('cart', 'service', 'cart is down.', { is_outage: true })], ...rest });
  expect([narration(), narrator.problems]).toEqual(['cart is down.', 3]);
});

it('calls a tie a tie', () => {
  expect(markSentence(mark(13, 'scheduled', 'web-1', { node: 'worker-1', score: 480, nodes: 4, ties: 3 }))).toContain('picked at random from 3 nodes that all scored 480');
});

it('does not call the cluster idle while clients send requests', () => {
  tell(1000, { records: [{ type: 'load', id: 'load', server: 'web', until_ns: now + 5000 * MS }], pace: { focus: null } });
  expect(narration()).toBe('Clients are sending requests, most recently to web.');
  tell(6000, { pace: { focus: null } });
  expect(narration()).toBe('The cluster is ready.');
});

it('allows more time for Korean syllables than for Latin letters', () => {
  expect(readingMs('호스트 worker-1이 꺼져 있습니다.')).toBeGreaterThan(readingMs('worker-1 is down now, all'));
});

it('says that a leader has exited because it lost its Lease, and that a leak has ended in a kill', () => {
  const id = 'cp-1/kube-scheduler';
  tell(200, { records: [{ ...process(id, 'crashed'), leader: false, blocked: words('Its API server cannot answer.') } as AnyRecord] });
  pass(200);
  expect(markSentence(mark(12, 'component-crash', id, { reason: 'exited' }))).toMatch(/could not renew its Lease and has exited\. Its API server cannot answer\.$/);
  expect(markSentence(mark(14, 'heal', 'shop/cart/cart', { fault: 'heal-leak-memory', ended: 'memory' }))).toContain('OOMKilled');
});

it('describes a message with its sender and receiver, and says why it is lost or delayed', () => {
  const news = message(1, 'outside/load-balancer', 'worker-1/kubelet', 'watch', 'MODIFIED web-1');
  const lost: MessageOutcome = { message: 1, state: 'dropped', where: 'target', reason: 'the process is down', t_ns: now, arrives_ns: null };
  expect([null, lost, { ...lost, state: 'delayed' as const, reason: 'it is hung' }].map((outcome) => hopSentence(news, outcome))).toEqual([
    'The load balancer forwards a watch event to kubelet: web-1 was modified.',
    'A watch event about web-1 does not reach kubelet: the process is down.',
    'A watch event about web-1 is delayed on its way to kubelet: it is hung.',
  ]);
  expect(hopSentence(message(3, 'cp-1/kube-apiserver', 'worker-1/kubelet', 'api', 'POST exec/default/web-1/nginx'))).toBe('The API server on cp-1 asks the kubelet on worker-1 to run a command in Pod web-1.');
  expect(hopSentence(message(1, 'worker-1/shop:curl', 'worker-1/web', 'traffic', 'GET /'))).toMatch(/^shop/);
});

it('shows the step of the instant, with the counter of that instant, and keeps the last one', () => {
  const told = story(7, [now + MS, now + 500 * MS], { state: 'running' });
  const counted = (text: string) => ({ ...told, steps: [told.steps[0]!, { ...told.steps[1]!, sentence: { en: text, ko: '하나' } }] });
  const [beginNs, pace] = [now, { mode: 'real-time' as const }];
  tell(400, { records: [{ ...told, steps: told.steps.slice(0, 1) }], pace });
  expect(narration()).toBe('Step 1 of story 7.');
  tell(1000, { records: [counted('1 of 3')], pace });
  const { key } = narrator.current;
  tell(60_000, { records: [{ ...counted('3 of 3'), state: 'done' }], pace });
  expect([narration(), narrator.current.key]).toEqual(['3 of 3', key]);
  store.scrubTo(beginNs + 900 * MS);
  pass(50);
  expect(narration()).toBe('1 of 3');
  settings.language = 'ko';
  expect(narration()).toBe('하나');
  store.backToLive();
});

it('gives the first sentence of a story its time when the past is played', () => {
  const beginNs = now;
  tell(9000, { records: [story(7, [now + 333 * MS, now + 334 * MS])] });
  store.tellsStories = true;
  store.scrubTo(beginNs + 2);
  store.playPast(1);
  pass(2000);
  expect(narration()).toBe('Step 1 of story 7.');
  pass(1000);
  expect(narration()).toBe('Step 2 of story 7.');
  store.tellsStories = false;
  store.backToLive();
});

it('replays an older story to its ending at other paces, although a newer one began meanwhile', () => {
  const [older, newer] = [story(7, [now + 100 * MS, now + 2000 * MS]), story(8, [now + 1000 * MS])];
  tell(9000, { records: [older, newer], pace: { mode: 'real-time' } });
  store.tellsStories = true;
  store.playStory(older);
  pass(1500);
  expect(narration()).toBe('Step 1 of story 7.');
  pass(5000);
  expect([narration(), store.direction]).toEqual(['Step 2 of story 7.', 0]);
  store.playStory(older, store.playback.displayNs);
  pass(1000);
  expect(narration()).toBe('Step 1 of story 8.');
  store.tellsStories = false;
  store.backToLive();
});

it('gives an outage a notice unless the story is about it', () => {
  const outage = problem('problem/shop/cart', 'service', 'cart is down.', { is_outage: true });
  tell(400, { records: [story(7, [now + MS], { explains: [outage.id] }), outage] });
  expect(narrator.notice).toBeUndefined();
  tell(400, { records: [story(8, [now + MS])] });
  expect([narration(), narrator.notice?.title]).toEqual(['Step 1 of story 8.', 'cart is down.']);
});

it('plays the recorded sentences and animations of an earlier release', () => {
  const line = { actor: 'Scheduler', text: 'took over', setting: 'lease=15s', tone: 'blue', event: 1, start_ns: now, end_ns: now + 1 };
  const [beginNs, stop] = [now, store.playMoments()];
  tell(1500, { records: [{ type: 'story', id: 'story/7', flow: 7, steps: 2, latest: line } as AnyRecord] });
  expect(narration()).toBe('Scheduler took over (lease=15s).');
  tell(3000, { records: [moment(now + MS, { flow: 7, sentence: 'etcd stores the new Pod web.' })] });
  store.scrubTo(beginNs + 1400 * MS);
  store.playPast(1);
  pass(600);
  expect([narration(), store.moment?.ms]).toEqual(['etcd stores the new Pod web.', 1000]);
  store.backToLive();
  stop();
});
