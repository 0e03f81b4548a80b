/** The server's HTTP API. Errors are thrown with one sentence for the user. */
import type { ChapterText } from '../model/recording';
import type {
  ActionPreview,
  ActionProgress,
  ActionRequest,
  OfferGroup,
  AccessView,
  ApplyReply,
  BranchView,
  ChaosRequest,
  ChapterView,
  ControlRequest,
  EventPage,
  EventView,
  FaultDefinition,
  FaultRequest,
  RepeatRequest,
  FlowReply,
  LogPage,
  Mark,
  MetricsReply,
  ObjectHistory,
  PresenterView,
  ObjectList,
  ObjectReply,
  PodLogs,
  RunInfo,
  RunLink,
  RunList,
  SceneView,
  ClusterLosses,
  ConceptView,
  ErrorDetail,
  ExplainReply,
  Pace,
  SchemaReply,
  SequenceReply,
  TryReply,
  TimingRequest,
  Figure,
  PictureView,
  ComposedReply,
  ComposedRequest,
  AccessAnswer,
  GrantedRule,
  RequestBody,
  Subject,
  EventBrief,
  Story,
  KeywordView,
  LessonList,
  LessonRequest,
  LessonState,
  LessonView,
  OwnVotes,
  RecordedLesson,
  RecordRequest,
  BallotRequest,
  ExerciseList,
  ExerciseReply,
  ExerciseRequest,
  HandInReply,
  HandInRequest,
  HelpRequest,
  StepRequest,
  CourseView,
  Roster,
  ClassView,
  OpenExamRequest,
  CopyRequest,
  LessonScript,
  Preparation,
  ScriptSection,
} from '../wire';
import { localize } from '../text/index.svelte';
import { currentBranch, PREPARED } from './currentBranch.svelte';
import type { Address, Backend, Sent } from '../backends/backend';
import { backend } from '../backends/current';

export class ApiError extends Error {
  constructor(
    message: string,
    readonly status: number,
    readonly field = '',
  ) {
    super(message);
  }
}

const OF_PREPARED = new RegExp(`[?&]branch=${PREPARED}$`);
let askPrepared: Backend['fetch'] = (address, request) => backend.fetch(address, request);

/** Names who answers the requests about a prepared step. */
export function divertPrepared(ask: Backend['fetch']): void {
  askPrepared = ask;
}

/** The answer at an address of `serverUrl`, if it is no refusal. */
export async function serverFile(url: string, request: Sent = {}): Promise<Response> {
  const address = url.slice(1);
  let response: Response;
  try {
    response = await (OF_PREPARED.test(address)
      ? askPrepared(address.replace(OF_PREPARED, ''), request)
      : backend.fetch(address, request));
  } catch {
    throw new ApiError('', 0);
  }
  if (response.ok) return response;
  const { message, field } = errorOf(parse(await response.text()));
  throw new ApiError(message || `HTTP ${response.status}`, response.status, field);
}

async function send<T>(method: 'GET' | 'POST', path: string, body: unknown, branch: string | undefined): Promise<T> {
  const response = await serverFile(currentBranch.path(path, branch), {
    method,
    headers: body === undefined ? {} : { 'content-type': 'application/json' },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  return parse(await response.text()) as T;
}

function parse(text: string): unknown {
  try {
    return text === '' ? null : JSON.parse(text);
  } catch {
    return null;
  }
}

function errorOf(data: unknown): { message: string; field: string } {
  const error = (data as { error?: Partial<ErrorDetail> } | null)?.error;
  const text = (value: unknown) => (typeof value === 'string' ? value : value == null ? '' : JSON.stringify(value));
  return { message: error?.told ? localize(error.told) : text(error?.message), field: text(error?.field) };
}

export type Asked = Record<string, string | number | boolean | null | undefined | readonly string[]>;

/** A query string; null, empty and false are left out, and lists repeat the parameter. */
function asked(wanted: Asked): string {
  const query = new URLSearchParams();
  for (const [key, value] of Object.entries(wanted)) {
    if (Array.isArray(value)) for (const item of value) query.append(key, item);
    else if (value !== null && value !== undefined && value !== '' && value !== false) query.set(key, String(value));
  }
  return query.toString();
}

/** The server's API for one branch; without it, for the branch that is on the screen when a request is sent. */
export function apiOf(branch?: string) {
  const call = <T>(...[method, path, body]: ['GET', Address<'GET'>] | ['POST', Address<'POST'>, unknown?]) =>
    send<T>(method, path, body, branch);
  return {
    branch: branch ?? '',
    control: (request: ControlRequest) => call<Pace>('POST', '/api/control', request),
    faults: () => call<FaultDefinition[]>('GET', '/api/faults'),
    fault: (request: FaultRequest) => call<unknown>('POST', '/api/fault', request),
    repeat: (request: RepeatRequest) => call<unknown>('POST', '/api/repeat', request),
    retime: (request: TimingRequest) => call<unknown>('POST', '/api/raft/timing', request),
    losses: () => call<ClusterLosses[]>('GET', '/api/raft/losses'),
    chaos: (request: ChaosRequest) => call<unknown>('POST', '/api/chaos', request),
    apply: (text: string, before?: string) => call<ApplyReply>('POST', '/api/apply', { text, before }),
    addShop: () => call<ApplyReply>('POST', '/api/shop'),
    actions: (of: readonly string[], at_ns: number | null) =>
      call<OfferGroup[]>('GET', `/api/actions?${asked({ of, at_ns })}`),
    previewAction: (request: ActionRequest, at_ns: number | null) =>
      call<ActionPreview>('POST', `/api/action/preview?${asked({ at_ns })}`, request),
    act: (request: ActionRequest) => call<ActionProgress>('POST', '/api/action', request),
    actionProgress: (number: number) => call<ActionProgress>('GET', `/api/action/${number}`),
    stopAction: (number: number) => call<unknown>('POST', `/api/action/${number}/stop`),
    event: (id: number) => call<EventView>('GET', `/api/event/${id}`),
    sequence: (flow: number, after: number) => call<SequenceReply>('GET', `/api/sequence/${flow}?after=${after}`),
    flow: (id: number) => call<FlowReply>('GET', `/api/flow/${id}`),
    story: (flow: number, at_ns: number) => call<Story>('GET', `/api/story/flow/${flow}?${asked({ at_ns })}`),
    why: (subject: string, at_ns: number) => call<Story>('GET', `/api/story/why?${asked({ subject, at_ns })}`),
    storyMessages: (event: number, after: number) =>
      call<EventBrief[]>('GET', `/api/story/messages?${asked({ event, after })}`),
    object: (resource: string, namespace: string, name: string, at: { at_ns?: number; revision?: number } = {}) =>
      call<ObjectReply>('GET', `/api/object?${asked({ resource, namespace, name, ...at })}`),
    objects: (at_ns: number | null) => call<ObjectList>('GET', `/api/objects?${asked({ at_ns })}`),
    history: (resource: string, namespace: string, name: string, before: number | null) =>
      call<ObjectHistory>('GET', `/api/object/history?${asked({ resource, namespace, name, before })}`),
    schema: (api_version: string, kind: string) =>
      call<SchemaReply>('GET', `/api/schema?${asked({ api_version, kind })}`),
    tryApply: (text: string, revision: number | null, before: string) =>
      call<TryReply>('POST', '/api/try', { text, revision, before }),
    events: (wanted: Asked) => call<EventPage>('GET', `/api/events?${asked(wanted)}`),
    logs: (wanted: Asked) => call<LogPage>('GET', `/api/logs?${asked(wanted)}`),
    podLogs: (wanted: Asked) => call<PodLogs>('GET', `/api/object/logs?${asked(wanted)}`),
    metrics: (fromNs: number, toNs: number, points: number) =>
      call<MetricsReply>(
        'GET',
        `/api/metrics?${asked({ from_ns: Math.max(0, Math.round(fromNs)), to_ns: Math.round(toNs), points: Math.min(1000, Math.max(10, points)) })}`,
      ),
    atlas: () => call<ConceptView[]>('GET', '/api/atlas'),
    scenes: () => call<SceneView[]>('GET', '/api/scenes'),
    scene: (id: string, name: string) => call<BranchView>('POST', '/api/scene', { id, name }),
    sceneNext: () => call<unknown>('POST', '/api/scene/next'),
    sceneHurry: () => call<unknown>('POST', '/api/scene/hurry'),
    pictures: (name: string) => call<PictureView[]>('GET', `/api/pictures?${asked({ name })}`),
    picture: (name: string, subjects: string) => call<Figure>('GET', `/api/picture?${asked({ name, subjects })}`),
    sceneStop: () => call<unknown>('POST', '/api/scene/stop'),
    keywords: () => call<KeywordView[]>('GET', '/api/keywords'),
    lessons: () => call<LessonList>('GET', '/api/lessons'),
    addLesson: (text: string) => call<LessonView>('POST', '/api/lessons', { text }),
    lesson: (request: LessonRequest) => call<LessonState>('POST', '/api/lesson', request),
    script: (id: string) => call<LessonScript>('GET', `/api/lesson/script?${asked({ id })}`),
    prepare: (id: string, step: number) => call<Preparation>('POST', '/api/lesson/prepare', { id, step }),
    boot: (text: string) => call<ScriptSection>('POST', '/api/lesson/boot', { text }),
    copyOfStep: (request: CopyRequest) => call<string>('POST', '/api/lesson/copy', request),
    ownVotes: () => call<OwnVotes>('GET', '/api/lesson/vote'),
    vote: (request: BallotRequest) => call<OwnVotes>('POST', '/api/lesson/vote', request),
    exercises: () => call<ExerciseList>('GET', '/api/exercises'),
    exercise: (request: ExerciseRequest) => call<ExerciseReply>('POST', '/api/exercise', request),
    help: (request: HelpRequest) => call<unknown>('POST', '/api/exercise/help', request),
    step: (request: StepRequest) => call<unknown>('POST', '/api/exercise/step', request),
    courses: () => call<CourseView[]>('GET', '/api/courses'),
    handIn: (request: HandInRequest) => call<HandInReply>('POST', '/api/exercises/hand-in', request),
    resume: (text: string) => call<ExerciseList>('POST', '/api/exercises/resume', { text }),
    roster: () => call<Roster>('GET', '/api/roster'),
    classView: () => call<ClassView>('GET', '/api/class'),
    loadClassList: async (file: Blob) =>
      (await (await serverFile('./api/class/list', { method: 'POST', file })).json()) as ClassView,
    removeClassList: () => call<ClassView>('POST', '/api/class/list/remove', {}),
    newCode: (student_id: string) => call<ClassView>('POST', '/api/class/code', { student_id }),
    openExam: (request: OpenExamRequest) => call<ClassView>('POST', '/api/class/exam', request),
    showStudent: (exercise: string, student: number) =>
      call<ExerciseReply>('POST', '/api/roster/show', { exercise, student }),
    record: (request: RecordRequest) => call<RecordedLesson>('POST', '/api/record', request),
    chapters: async () => (await call<{ chapters: ChapterView[] }>('GET', '/api/recording')).chapters,
    chapter: (number: number) => call<ChapterText>('GET', `/api/recording/${number}`),
    marks: () => call<Mark[]>('GET', '/api/marks'),
    branches: () => call<BranchView[]>('GET', '/api/branches'),
    fork: (t_ns: number, name: string) => call<BranchView>('POST', '/api/fork', { t_ns, name }),
    changeBranch: (id: string, action: 'rename' | 'close' | 'attach', name = '') =>
      call<BranchView[]>('POST', '/api/branch', { id, action, name }),
    runs: () => call<RunList>('GET', '/api/runs'),
    changeRun: (id: string, action: 'open' | 'rename' | 'delete', name = '') =>
      call<RunList>('POST', '/api/runs', { id, action, name }),
    newRun: (seed: number) => call<RunInfo>('POST', '/api/run', { seed }),
    open: (text: string, is_cluster = false) => call<BranchView>('POST', '/api/open', { text, is_cluster }),
    explain: (objects: string, config: string) =>
      call<ExplainReply>('POST', '/api/explain', { objects, config, documents: false }),
    manifest: (at_ns: number) => call<{ text: string }>('GET', `/api/manifest?${asked({ at_ns })}`),
    subjects: () => call<Subject[]>('GET', '/api/rights/subjects'),
    rights: (user: string, groups: readonly string[], namespace: string) =>
      call<GrantedRule[]>('GET', `/api/rights?${asked({ user, groups: groups.join(','), namespace })}`),
    mayDo: ({ body: _, ...question }: ComposedRequest) =>
      call<AccessAnswer>('GET', `/api/rights/question?${asked(question)}`),
    requestBody: ({ body: _, ...question }: ComposedRequest) =>
      call<RequestBody>('GET', `/api/rights/body?${asked(question)}`),
    request: (request: ComposedRequest) => call<ComposedReply>('POST', '/api/request', request),
    access: () => call<AccessView>('GET', '/api/access'),
    present: (secret: string) => call<AccessView>('POST', '/api/access/presenter', { secret }),
    ownBranch: (name: string, t_ns: number | null) => call<BranchView>('POST', '/api/access/branch', { name, t_ns }),
    showView: (view: PresenterView) => call<unknown>('POST', '/api/access/view', view),
    enterCode: (code: string) => call<AccessView>('POST', '/api/access/code', { code }),
    leaveRole: () => call<AccessView>('POST', '/api/access/leave'),
    link: (withSecrets = false) => call<RunLink>('GET', withSecrets ? '/api/run?secrets=include' : '/api/run'),
  };
}

export type Api = ReturnType<typeof apiOf>;

export const api = apiOf();
