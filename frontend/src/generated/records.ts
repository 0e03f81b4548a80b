// Made by `make types` from the models in backend/orrery/records: not to be edited.
// schema sha256 d7575347106dcf9386681570792653280dba32bc516641d26272c139917e83fb

export type Records = unknown;
export type ServerFrame =
  RecordSnapshot | Batch | PresenterView | SilentBranches | LessonState | BranchList | ClosedLocks;

/**
 * What a person's act became: the flow that follows from it.
 */
export interface Accepted {
  flow: number;
}
/**
 * GET /api/rights/question. `allowed`: every API server allows it, whatever a webhook says. The rules and roles
 * are those of RBAC, if it is asked.
 */
export interface AccessAnswer {
  allowed: boolean;
  chains: AuthorizerChain[];
  checked: RuleCheck[];
  /**
   * @default []
   */
  roles: string[];
  /**
   * @default ""
   */
  rule: string;
  verdict: "allowed" | "refused" | "webhook" | "varies";
}
/**
 * The authorizers of the API servers on some hosts, in the order in which they are asked.
 */
export interface AuthorizerChain {
  opinions: AuthorizerOpinion[];
  servers: string[];
  verdict: "allowed" | "refused" | "webhook";
}
/**
 * `pass`: it has no opinion. `unknown`: a webhook, which only a request asks. `unasked`: an earlier one decides.
 */
export interface AuthorizerOpinion {
  authorizer: string;
  reason: string;
  says: "allow" | "deny" | "pass" | "unknown" | "unasked";
}
export interface RuleCheck {
  allows: boolean;
  rule: string;
  source: string;
}
/**
 * GET /api/access: what this person may do. Without a class everybody is a presenter.
 */
export interface AccessView {
  address: string;
  address_advice: Words | string;
  addresses: JoinAddress[];
  check_refusal: Words | string;
  has_listed_name: boolean;
  is_class: boolean;
  is_in_exam: boolean;
  is_shared: boolean;
  name: string;
  needs_code: boolean;
  person: string;
  refusal: Words | string;
  role: "presenter" | "participant" | "viewer";
  student_id: string;
}
/**
 * A text in both languages of the page.
 */
export interface Words {
  en: string;
  ko: string;
}
/**
 * An address at which other devices may be able to open the page.
 */
export interface JoinAddress {
  interface: string;
  url: string;
}
export interface ActionOffer {
  danger: boolean;
  effect: "command" | "report" | "terminal" | "logs" | "machine";
  face: string;
  form: FormField[] | null;
  icon: string;
  id: string;
  label: Words;
  line: string;
  need: "server" | "act" | "faults";
  note: Words | string;
  place: "stepper" | "usual" | "more";
  section: Words | string;
  undo: string;
  watch: Words | string;
}
export interface FormField {
  choices: string[];
  is_number: boolean;
  label: Words;
  name: string;
  value: string;
}
/**
 * What a form would do with its current values.
 */
export interface ActionPreview {
  line: string;
  remarks: Words[];
}
export interface ActionProgress {
  line: string;
  number: number;
  output: string;
  /**
   * @default []
   */
  path: RequestHop[];
  status: number | null;
}
/**
 * One step on the path of a request.
 */
export interface RequestHop {
  is_dns: boolean;
  is_ok: boolean;
  pod: string;
  result: Words | string;
  service: string;
}
/**
 * POST /api/action runs it; POST /api/action/preview only describes it.
 */
export interface ActionRequest {
  action: string;
  /**
   * @default "en"
   */
  language?: "en" | "ko";
  of: string;
  values?: {
    [k: string]: string;
  };
}
/**
 * A cell with an age between two texts, such as "3 (12s ago)". The page counts it as its clock moves.
 */
export interface AgeCell {
  after: string;
  before: string;
  since_s: number;
}
export interface AlarmView {
  alarm: string;
  member: string;
}
export interface AlertView {
  name: string;
  state: string;
  summary: string;
}
/**
 * The active alerts of a Prometheus.
 */
export interface AlertsPart {
  alerts: AlertView[];
  count: number;
  /**
   * @default "alerts"
   */
  kind: "alerts";
  rules: number;
}
export interface Amount {
  amount: string;
  resource: string;
}
export interface AnswerCount {
  code: number;
  count: number;
  verb: string;
}
/**
 * How many requests an API server has answered. Heartbeats and health checks are counted only in its component
 * record.
 */
export interface AnswersPart {
  counts: AnswerCount[];
  /**
   * @default "answers"
   */
  kind: "answers";
}
/**
 * POST /api/answers: many GET requests to a run at once, such as "/event/7". The reply has [status, body] for as
 * many of the first ones as the run had time for, perhaps none.
 */
export interface AnswersRequest {
  /**
   * @maxItems 400
   */
  paths: string[];
}
/**
 * An object that belongs to an application. Pods have a `PodRecord`, and this one only when they are gone.
 */
export interface AppRecord {
  /**
   * @default 0
   */
  actual: number;
  address: string;
  /**
   * @default null
   */
  admits: (Words | string)[] | null;
  /**
   * @default false
   */
  affinity: boolean;
  /**
   * @default 0
   */
  created_ns: number;
  /**
   * @default false
   */
  deleting: boolean;
  /**
   * @default null
   */
  desired: number | null;
  /**
   * @default ""
   */
  detail: string;
  /**
   * @default []
   */
  endpoints: string[];
  /**
   * @default null
   */
  gone_ns: number | null;
  id: string;
  kind: string;
  name: string;
  namespace: string;
  /**
   * @default 0
   */
  node_port: number;
  /**
   * @default ""
   */
  outside: string;
  /**
   * @default null
   */
  owner: string | null;
  /**
   * @default []
   */
  pods: string[];
  /**
   * @default null
   */
  reaches: (Words | string)[] | null;
  /**
   * @default 0
   */
  revision: number;
  role: "owner" | "custom" | "pod" | "service" | "ingress" | "policy" | "claim" | "namespace";
  /**
   * @default []
   */
  routes: IngressRoute[];
  /**
   * @default ""
   */
  state: string;
  /**
   * @default "app"
   */
  type: "app";
}
export interface IngressRoute {
  rule: string;
  service: string;
}
/**
 * What became of an act, and the flow that follows from it. No results: the cluster has not answered in time.
 */
export interface ApplyReply {
  flow: number;
  /**
   * @default ""
   */
  message: Words | string;
  results: ApplyResult[];
}
export interface ApplyResult {
  /**
   * @default ""
   */
  message: string;
  object: string;
  verb: "created" | "configured" | "unchanged" | "deleted" | "failed";
  /**
   * @default ""
   */
  why: "" | "no-quorum" | "unreachable";
}
/**
 * POST /api/apply: YAML or JSON, several documents too, as `kubectl apply -f -` takes them.
 */
export interface ApplyRequest {
  /**
   * @default ""
   */
  before?: string;
  text: string;
}
/**
 * A message, or a relation, between two boxes or borders.
 */
export interface Arrow {
  /**
   * @default 1
   */
  count: number;
  /**
   * @default false
   */
  dashed: boolean;
  /**
   * @default false
   */
  faint: boolean;
  /**
   * @default true
   */
  head: boolean;
  /**
   * @default ""
   */
  label: Words | string;
  /**
   * @default 0
   */
  number: number;
  /**
   * @default false
   */
  refused: boolean;
  source: string;
  target: string;
  /**
   * @default false
   */
  thick: boolean;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * The inputs of an attempt in a browser, and how far it has come. The same of an earlier attempt in this browser,
 * if that was better.
 */
export interface AttemptReportInput {
  attempt: string;
  /**
   * @default ""
   */
  best_attempt?: string;
  /**
   * @default ""
   */
  best_progress?: string;
  progress: string;
}
/**
 * The inputs of an attempt in a browser, and how far it has come. The same of an earlier attempt in this browser,
 * if that was better.
 */
export interface AttemptReportOutput {
  attempt: string;
  /**
   * @default ""
   */
  best_attempt: string;
  /**
   * @default ""
   */
  best_progress: string;
  progress: string;
}
/**
 * POST /api/browser/report. `takes`: from now on the attempt is this browser's. Otherwise the answer is 409 if it
 * continues elsewhere.
 */
export interface AttemptReportRequest {
  holder: string;
  report: AttemptReportInput;
  takes: boolean;
}
/**
 * A HorizontalPodAutoscaler with the metric that asks for most Pods, or else with its first.
 */
export interface AutoscalerRecord {
  address: string;
  id: string;
  least: number;
  metric: string;
  most: number;
  target: string;
  /**
   * @default "autoscaler"
   */
  type: "autoscaler";
  value: string;
  workload: string;
}
/**
 * A Service that has a selector, or that Pods call.
 */
export interface AvailabilityRecord {
  /**
   * @default []
   */
  answering: string[];
  /**
   * @default ""
   */
  because: string;
  created_ns: number;
  /**
   * @default 0
   */
  endpoints: number;
  id: string;
  /**
   * @default false
   */
  is_assumed: boolean;
  /**
   * @default false
   */
  is_erring: boolean;
  /**
   * @default false
   */
  is_missing: boolean;
  /**
   * @default false
   */
  is_starting: boolean;
  /**
   * @default false
   */
  is_unreachable: boolean;
  /**
   * @default []
   */
  needs: string[];
  service: string;
  /**
   * @default []
   */
  silent: string[];
  state: "up" | "partly" | "down" | "failing";
  /**
   * @default null
   */
  success: number | null;
  /**
   * @default "availability"
   */
  type: "availability";
  /**
   * @default 0
   */
  working: number;
}
/**
 * An API server behind the load balancer.
 */
export interface BackendPart {
  backend: string;
  /**
   * @default "backend"
   */
  kind: "backend";
  reason: Words | string;
  since_ns: number;
  up: boolean;
}
/**
 * POST /api/lesson/vote
 */
export interface BallotRequest {
  option: number;
  question: string;
  round: number;
}
export interface Bar {
  /**
   * @default ""
   */
  address: string;
  /**
   * @default false
   */
  faint: boolean;
  /**
   * @default ""
   */
  kind: Words | string;
  /**
   * @default []
   */
  pins: Pin[];
  /**
   * @default null
   */
  result: Line | null;
  /**
   * @default []
   */
  stretches: Stretch[];
  title: Words | string;
}
/**
 * A point of an axis.
 */
export interface Pin {
  at: number;
  /**
   * @default ""
   */
  label: Words | string;
  /**
   * @default ""
   */
  symbol:
    | ""
    | "person"
    | "key"
    | "lock"
    | "certificate"
    | "file"
    | "disk"
    | "gear"
    | "clock"
    | "bell"
    | "chip"
    | "globe"
    | "shield"
    | "layers"
    | "node"
    | "etcd"
    | "kube-apiserver"
    | "kube-scheduler"
    | "kube-controller-manager"
    | "kubelet"
    | "kube-proxy"
    | "containerd"
    | "kubectl"
    | "load-balancer"
    | "registry"
    | "cloud-controller-manager";
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A few words with a tone. `struck`: crossed out, because it is gone or was replaced.
 */
export interface Line {
  /**
   * @default ""
   */
  address: string;
  /**
   * @default false
   */
  mono: boolean;
  /**
   * @default false
   */
  struck: boolean;
  text: Words | string;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A part of an axis.
 */
export interface Stretch {
  end: number;
  /**
   * @default false
   */
  hollow: boolean;
  /**
   * @default ""
   */
  label: Words | string;
  start: number;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * Rows on one axis: amounts, times or revisions. `rules` cross all rows; `ticks` stand below them.
 */
export interface Bars {
  /**
   * @default "bars"
   */
  form: "bars";
  high: number;
  /**
   * @default 0
   */
  low: number;
  rows: Bar[];
  /**
   * @default []
   */
  rules: Pin[];
  /**
   * @default []
   */
  ticks: Pin[];
}
export interface Batch {
  /**
   * @default null
   */
  branches: BranchView[] | null;
  /**
   * @default []
   */
  changes: RecordChange[];
  /**
   * @default null
   */
  digest: string | null;
  /**
   * @default []
   */
  marks: Mark[];
  /**
   * @default []
   */
  messages: MessageView[];
  /**
   * @default []
   */
  outcomes: MessageOutcome[];
  /**
   * @default null
   */
  pace: Pace | null;
  seq: number;
  stretch: PlaybackSegment;
  /**
   * @default "batch"
   */
  type: "batch";
}
/**
 * One of the server's runs: the first, one that was forked from another, or one opened from a link or file.
 */
export interface BranchView {
  /**
   * @default false
   */
  clients: boolean;
  /**
   * @default ""
   */
  digest: string;
  forked_ns: number | null;
  id: string;
  /**
   * @default false
   */
  is_private: boolean;
  /**
   * @default false
   */
  is_used_by_clients: boolean;
  /**
   * @default null
   */
  left_s: number | null;
  /**
   * @default ""
   */
  message: Words | string;
  name: string;
  /**
   * @default 0
   */
  now_ns: number;
  /**
   * @default ""
   */
  owner: string;
  /**
   * @default 0
   */
  pages: number;
  parent: string | null;
  /**
   * @default 0
   */
  progress: number;
  /**
   * @default null
   */
  same: boolean | null;
  seed: number;
  state: "making" | "ready" | "failed" | "stored";
}
/**
 * A new version of a record from `t_ns` on; None: the thing is gone.
 */
export interface RecordChange {
  id: string;
  record:
    | HostRecord
    | ComponentRecord
    | LinkRecord
    | RaftRecord
    | NodeRecord
    | PodRecord
    | ObjectRecord
    | AppRecord
    | TrafficRecord
    | NeedsRecord
    | AvailabilityRecord
    | DowntimeRecord
    | ConsequenceRecord
    | ProblemRecord
    | DecisionRecord
    | BindingRecord
    | PlacementRecord
    | PreemptionRecord
    | QueueRecord
    | SchedulerRecord
    | FlowRecord
    | HopRecord
    | MomentRecord
    | WatchesRecord
    | StoryRecord
    | FlowProgressRecord
    | StoryLineRecord
    | WaitRecord
    | ReconciliationRecord
    | UsageRecord
    | AutoscalerRecord
    | BudgetRecord
    | VolumeRecord
    | SceneRecord
    | TimerRecord
    | QuorumRecord
    | WaitingWritesRecord
    | SafetyRecord
    | TimingRecord
    | InteriorRecord
    | ChaosRecord
    | FaultRecord
    | SettingsRecord
    | OutageRecord
    | LoadRecord
    | ExerciseRecord
    | ChapterStepRecord
    | DetailsRecord
    | null;
  t_ns: number;
}
export interface HostRecord {
  /**
   * @default 0
   */
  clock_skew_ns: number;
  /**
   * @default false
   */
  deleted: boolean;
  /**
   * @default false
   */
  disk_damaged: boolean;
  /**
   * @default false
   */
  disk_full: boolean;
  /**
   * @default false
   */
  disk_lies: boolean;
  /**
   * @default 0
   */
  disk_slow_ns: number;
  /**
   * @default false
   */
  disk_tears: boolean;
  id: string;
  ip: string;
  name: string;
  order: number;
  role: "client" | "load-balancer" | "control-plane" | "etcd" | "worker" | "outside";
  /**
   * @default "host"
   */
  type: "host";
  up: boolean;
}
export interface ComponentRecord {
  /**
   * @default ""
   */
  blocked: Words | string;
  host: string;
  id: string;
  /**
   * @default []
   */
  ignored: string[];
  /**
   * @default null
   */
  leader: boolean | null;
  name: string;
  /**
   * @default ""
   */
  reason: Words | string;
  /**
   * @default 0
   */
  requests: number;
  /**
   * @default 0
   */
  restarts: number;
  since_ns: number;
  state: "running" | "hung" | "crashed" | "stopped";
  /**
   * @default "component"
   */
  type: "component";
}
export interface LinkRecord {
  a: string;
  b: string;
  cut: "no" | "both" | "a-to-b" | "b-to-a";
  /**
   * @default 0
   */
  drop: number;
  id: string;
  /**
   * @default 0
   */
  slow_ns: number;
  /**
   * @default "link"
   */
  type: "link";
}
export interface RaftRecord {
  applied: number;
  /**
   * @default {}
   */
  ballots: {
    [k: string]: "granted" | "refused" | "waiting";
  };
  /**
   * @default null
   */
  cast: CastVote | null;
  commit: number;
  component: string;
  /**
   * @default null
   */
  counting: ElectionCount | null;
  first_index: number;
  id: string;
  last_index: number;
  leader: string | null;
  /**
   * @default []
   */
  log: LogEntry[];
  member: string;
  /**
   * @default []
   */
  peers: Peer[];
  role: "follower" | "pre-candidate" | "candidate" | "leader";
  /**
   * @default "voter"
   */
  standing: "voter" | "learner" | "outside";
  term: number;
  /**
   * @default "raft"
   */
  type: "raft";
  vote: string | null;
}
/**
 * The last vote that a member cast, and why.
 */
export interface CastVote {
  candidate: string;
  granted: boolean;
  pre: boolean;
  reason: Words;
  t_ns: number;
  term: number;
}
/**
 * The vote count of a candidate, or of the election that the leader won. `ballots` has the votes.
 */
export interface ElectionCount {
  needed: number;
  outcome: "pending" | "won" | "lost";
  pre: boolean;
  term: number;
}
export interface LogEntry {
  index: number;
  term: number;
  /**
   * @default ""
   */
  text: string;
}
/**
 * A leader's view of another member: their logs agree up to `match`, and the leader sends from `next` on.
 */
export interface Peer {
  match: number;
  member: string;
  next: number;
  state: "probing" | "replicating" | "snapshotting";
}
export interface NodeRecord {
  cpu_milli: number;
  cpu_requested_milli: number;
  host: string;
  id: string;
  /**
   * @default []
   */
  images: string[];
  lease_renewed_ns: number | null;
  memory_bytes: number;
  memory_requested_bytes: number;
  name: string;
  /**
   * @default ""
   */
  os: string;
  pods: number;
  pods_max: number;
  ready: "True" | "False" | "Unknown";
  ready_since_ns: number;
  /**
   * @default []
   */
  taints: string[];
  /**
   * @default "node"
   */
  type: "node";
  unschedulable: boolean;
  /**
   * @default ""
   */
  zone: string;
}
export interface PodRecord {
  actual: "running" | "hung" | "stopped" | "off" | null;
  /**
   * @default []
   */
  containers: ContainerView[];
  /**
   * @default 0
   */
  cpu_milli: number;
  created_ns: number;
  /**
   * @default null
   */
  decision: string | null;
  flow: number;
  id: string;
  ip: string | null;
  /**
   * @default false
   */
  lost: boolean;
  /**
   * @default 0
   */
  memory_bytes: number;
  /**
   * @default ""
   */
  message: string;
  name: string;
  namespace: string;
  node: string | null;
  owner: string | null;
  phase: "Pending" | "Running" | "Succeeded" | "Failed" | "Unknown";
  ready: boolean;
  /**
   * @default 0
   */
  restarts: number;
  /**
   * @default ""
   */
  revision: string;
  /**
   * @default 0
   */
  running: number;
  /**
   * @default ""
   */
  scheduler: string;
  status: string;
  /**
   * @default ""
   */
  tag: string;
  terminating: boolean;
  /**
   * @default "pod"
   */
  type: "pod";
  uid: string;
}
export interface ContainerView {
  image: string;
  name: string;
  ready: boolean;
  /**
   * @default ""
   */
  reason: string;
  restarts: number;
  state: "waiting" | "running" | "terminated";
}
/**
 * Any other object, in one line. /api/object returns the whole object.
 */
export interface ObjectRecord {
  /**
   * @default false
   */
  deleting: boolean;
  id: string;
  kind: string;
  name: string;
  namespace: string;
  /**
   * @default null
   */
  owner: string | null;
  resource: string;
  resource_version: number;
  summary: string;
  /**
   * @default "object"
   */
  type: "object";
}
/**
 * Requests or DNS queries of one flow that took the same way and ended alike.
 */
export interface TrafficRecord {
  asked: string;
  balancer: string;
  client: string;
  count: number;
  ended: "ok" | "error" | "service" | "ingress" | "egress" | "server";
  first_ns: number;
  id: string;
  last_ns: number;
  node: string;
  protocol: "traffic" | "dns";
  result: Words | string;
  server: string;
  service: string;
  /**
   * @default "traffic"
   */
  type: "traffic";
}
/**
 * The Services that some Pods call, or name in their variables, arguments or ConfigMaps.
 */
export interface NeedsRecord {
  id: string;
  namespace: string;
  pods: string;
  services: string[];
  /**
   * @default "needs"
   */
  type: "needs";
}
/**
 * A time in which a Service was not up. GET /api/story/why?subject=downtime:NUMBER tells its story.
 */
export interface DowntimeRecord {
  /**
   * @default ""
   */
  because: string;
  /**
   * @default 0
   */
  failed: number;
  from_ns: number;
  id: string;
  /**
   * @default false
   */
  is_assumed: boolean;
  /**
   * @default false
   */
  is_erring: boolean;
  /**
   * @default false
   */
  is_starting: boolean;
  service: string;
  state: "up" | "partly" | "down" | "failing";
  /**
   * @default "downtime"
   */
  type: "downtime";
  /**
   * @default null
   */
  until_ns: number | null;
}
/**
 * What the latest crash or outage means for the applications, in one or two sentences.
 */
export interface ConsequenceRecord {
  began_ns: number;
  hosts: string[];
  /**
   * @default "consequence"
   */
  id: string;
  /**
   * @default null
   */
  improvement: Improvement | null;
  text: Words;
  tone: "ok" | "wait" | "bad";
  /**
   * @default "consequence"
   */
  type: "consequence";
}
/**
 * One change of a workload with which the same faults should do less harm.
 */
export interface Improvement {
  /**
   * @default 0
   */
  from_ns: number;
  label: Words | string;
  name: string;
  namespace: string;
  resource: string;
  spec: {
    [k: string]: unknown;
  };
  /**
   * @default []
   */
  steps: RepeatedStep[];
}
/**
 * A fault or repair with its arguments, or, if `fault` is empty, the drain of a node.
 */
export interface RepeatedStep {
  after_ns: number;
  arguments: {
    [k: string]: unknown;
  };
  fault: string;
}
/**
 * Services that do not work now for the same cause; or a node, or the Pods of one workload.
 */
export interface ProblemRecord {
  /**
   * @default "service"
   */
  about: "service" | "node" | "workload";
  address: string;
  /**
   * @default ""
   */
  downtime: string;
  id: string;
  /**
   * @default false
   */
  is_outage: boolean;
  /**
   * @default false
   */
  needs_edit: boolean;
  text: Words;
  title: Words;
  /**
   * @default "problem"
   */
  type: "problem";
}
/**
 * A decision of a scheduler in the cluster.
 */
export interface DecisionRecord {
  all_nodes: number;
  attempt: number;
  began_ns: number;
  constraints: ConstraintView[];
  evaluated: number;
  event: number;
  failed: boolean;
  feasible: number;
  filters: Filter[];
  flow: number;
  gated: boolean;
  id: string;
  message: string;
  nodes: NodeVerdictView[];
  nominated: string | null;
  pod: string;
  pod_uid: string;
  preemption: PreemptionView | null;
  priority: number;
  profile: string;
  recorded: string;
  refusals: RefusalView[];
  refused_by: string[];
  remedies: RemedyView[];
  requests: Amount[];
  scheduler: string;
  scorers: ScorerView[];
  selected: string | null;
  tied: string[];
  ties: number;
  time_ns: number;
  /**
   * @default "decision"
   */
  type: "decision";
  victims: string[];
  way_in: WayInView | null;
}
export interface ConstraintView {
  field: "nodeSelector" | "required" | "preferred" | "toleration" | "devices";
  text: string;
}
export interface Filter {
  plugin: string;
  /**
   * @default false
   */
  skipped: boolean;
}
/**
 * A node in a decision. Scores are in the order of the decision's scorers, those that skipped left out.
 */
export interface NodeVerdictView {
  node: string;
  /**
   * @default []
   */
  normalized: number[];
  /**
   * @default []
   */
  raw: number[];
  /**
   * @default null
   */
  refusal: number | null;
  /**
   * @default []
   */
  remedies: number[];
  /**
   * @default null
   */
  total: number | null;
  /**
   * @default []
   */
  weighted: number[];
}
/**
 * The Pods that are evicted for another, and where.
 */
export interface PreemptionView {
  budget_violations: number;
  candidates: CandidateView[];
  node: string;
  reprieved: VictimView[];
  victims: VictimView[];
}
/**
 * Another node where preemption would have worked, and the criterion by which it lost.
 */
export interface CandidateView {
  budget_violations: number;
  node: string;
  victims: VictimView[];
  why_not: string;
}
export interface VictimView {
  pod: string;
  priority: number;
}
export interface RefusalView {
  code: "Unschedulable" | "UnschedulableAndUnresolvable" | "Error";
  /**
   * @default false
   */
  in_advance: boolean;
  /**
   * @default 0
   */
  nodes: number;
  plugin: string;
  /**
   * @default []
   */
  reasons: string[];
}
/**
 * One change that would satisfy a plugin.
 */
export interface RemedyView {
  /**
   * @default {}
   */
  arguments: {
    [k: string]: string | number;
  };
  kind: string;
  plugin: string;
  text: Words | string;
}
export interface ScorerView {
  plugin: string;
  /**
   * @default false
   */
  skipped: boolean;
  weight: number;
}
/**
 * The smallest change that would make the Pod fit.
 */
export interface WayInView {
  node: string;
  nodes: number;
  remedies: RemedyView[];
}
/**
 * The binding of a decision, up to now.
 */
export interface BindingRecord {
  /**
   * @default null
   */
  answered: number | null;
  /**
   * @default null
   */
  answered_ns: number | null;
  decision: string;
  id: string;
  message: string;
  node: string;
  pod: string;
  requested_ns: number;
  /**
   * @default null
   */
  revision: number | null;
  state: "requested" | "bound" | "failed";
  /**
   * @default null
   */
  stored_ns: number | null;
  /**
   * @default "binding"
   */
  type: "binding";
}
/**
 * The steps between a Pod's decision and its binding, if plugins of its profile have something to do there.
 */
export interface PlacementRecord {
  decision: string;
  id: string;
  node: string;
  phases: Phase[];
  pod: string;
  state: "reserved" | "waiting" | "preparing" | "binding" | "bound" | "given-back";
  /**
   * @default "placement"
   */
  type: "placement";
}
/**
 * One step between a decision and its binding, or back.
 */
export interface Phase {
  began_ns: number;
  code: string;
  ended_ns: number | null;
  plugin: string;
  point: "Reserve" | "Permit" | "WaitOnPermit" | "PreBind" | "PostBind" | "Unreserve";
  reasons: string[];
  /**
   * @default []
   */
  waits: PermitWait[];
}
export interface PermitWait {
  plugin: string;
  until_ns: number;
}
/**
 * Pods being evicted from a node for another Pod.
 */
export interface PreemptionRecord {
  began_ns: number;
  decision: string;
  ended_ns: number | null;
  id: string;
  node: string;
  plugin: string;
  pod: string;
  reason: string;
  state: "begun" | "done" | "failed";
  /**
   * @default "preemption"
   */
  type: "preemption";
  victims: string[];
}
export interface QueueRecord {
  active: WaitingPod[];
  backoff: WaitingPod[];
  component: string;
  counts: number[];
  id: string;
  /**
   * @default null
   */
  in_hand: WaitingPod | null;
  /**
   * @default []
   */
  nominated: NominatedPod[];
  /**
   * @default []
   */
  permits: PermitPod[];
  /**
   * @default "queue"
   */
  type: "queue";
  unschedulable: WaitingPod[];
}
export interface WaitingPod {
  attempts: number;
  due_ns: number;
  pod: string;
  priority: number;
  /**
   * @default []
   */
  refused_by: string[];
  since_ns: number;
  uid: string;
  /**
   * @default ""
   */
  woken_by: string;
}
export interface NominatedPod {
  node: string;
  pod: string;
}
/**
 * A Pod that has its node and waits until plugins permit its binding.
 */
export interface PermitPod {
  node: string;
  pod: string;
  since_ns: number;
  uid: string;
  waits: PermitWait[];
}
/**
 * One scheduler process. `profile`, `points`: of the first of its profiles.
 */
export interface SchedulerRecord {
  component: string;
  hints: Hints[];
  id: string;
  points: Point[];
  profile: string;
  /**
   * @default []
   */
  profiles: ProfileView[];
  /**
   * @default "scheduler"
   */
  type: "scheduler";
}
export interface Hints {
  events: string[];
  plugin: string;
}
/**
 * An extension point of the cycle and the plugins that are called there, in order.
 */
export interface Point {
  plugins: string[];
  point: string;
}
export interface ProfileView {
  name: string;
  points: Point[];
  weights: {
    [k: string]: number;
  };
}
export interface FlowRecord {
  /**
   * @default {}
   */
  arguments: {
    [k: string]: string | number;
  };
  flow: number;
  id: string;
  in_flight: number;
  kind: "request" | "fault" | "election" | "eviction" | "controller" | "kubelet" | "other";
  last_ns: number;
  started_ns: number;
  steps: number;
  subject: string;
  title: string;
  /**
   * @default "flow"
   */
  type: "flow";
  /**
   * @default ""
   */
  what: string;
}
/**
 * The messages of one kind between two roles, in one flow. A role is "kubectl", a component of the control plane
 * without its host ("etcd"), or one of a worker with its host ("worker-1/kubelet").
 */
export interface HopRecord {
  /**
   * @default ""
   */
  controller: Words | string;
  count: number;
  event: number;
  failed: boolean;
  flow: number;
  id: string;
  label: Words | string;
  last_ns: number;
  protocol: "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp";
  source: string;
  target: string;
  /**
   * @default "hop"
   */
  type: "hop";
}
/**
 * One thing that has happened at `time_ns`. A page that plays it takes `ms` from `from_ns` to `to_ns`. These spans
 * do not overlap, so that the instant on the screen decides what is drawn.
 */
export interface MomentRecord {
  /**
   * @default 0
   */
  cpu_milli: number;
  event: number;
  flow: number;
  from_ns: number;
  id: string;
  /**
   * @default false
   */
  is_last: boolean;
  /**
   * @default false
   */
  is_lost: boolean;
  kind:
    | "fault"
    | "vote"
    | "message"
    | "stored"
    | "asks"
    | "filter"
    | "fits"
    | "score"
    | "lot"
    | "choice"
    | "refused"
    | "preemption"
    | "bound"
    | "sandbox"
    | "image"
    | "container";
  /**
   * @default ""
   */
  label: Words | string;
  /**
   * @default 0
   */
  memory_bytes: number;
  ms: number;
  /**
   * @default ""
   */
  node: string;
  /**
   * @default []
   */
  nodes: NodeResult[];
  /**
   * @default ""
   */
  pod: string;
  /**
   * @default "api"
   */
  protocol: "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp";
  /**
   * @default ""
   */
  sentence: Words | string;
  /**
   * @default ""
   */
  source: string;
  /**
   * @default ""
   */
  subject: string;
  /**
   * @default ""
   */
  target: string;
  time_ns: number;
  to_ns: number;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
  /**
   * @default "moment"
   */
  type: "moment";
}
/**
 * What a moment of a scheduling decision says about one node.
 */
export interface NodeResult {
  node: string;
  /**
   * @default 0
   */
  points: number;
  /**
   * @default ""
   */
  text: Words | string;
}
/**
 * The watches that a role has open.
 */
export interface WatchesRecord {
  count: number;
  id: string;
  role: string;
  /**
   * @default "watches"
   */
  type: "watches";
}
/**
 * What one action or fault has led to so far, in at most eight steps.
 */
export interface StoryRecord {
  explains: string[];
  flows: number[];
  id: string;
  state: "running" | "blocked" | "done";
  steps: StepView[];
  title: Words | string;
  /**
   * @default "narrative"
   */
  type: "narrative";
}
/**
 * One step of a story. It is shown from `from_ns` until the next one begins, and its animation ends at `to_ns`.
 */
export interface StepView {
  about: string[];
  /**
   * @default []
   */
  actors: ("kubectl" | "etcd" | "kube-scheduler" | "kube-controller-manager" | "kubelet" | "kube-proxy")[];
  background: Words | string;
  /**
   * @default null
   */
  decision: Reconciliation | null;
  from_ns: number;
  sentence: Words | string;
  time_ns: number;
  title: Words | string;
  to_ns: number | null;
  tone: "plain" | "ok" | "wait" | "bad";
  /**
   * @default ""
   */
  topic: "" | "replicas" | "load" | "budget";
}
/**
 * A controller's decision in three short phrases.
 */
export interface Reconciliation {
  controller: Words | string;
  does: Words | string;
  sees: Words | string;
  wants: Words | string;
}
/**
 * Tells the page that a flow has new causal facts, so that answers about them may have changed.
 */
export interface FlowProgressRecord {
  address: string;
  facts: number;
  flow: number;
  id: string;
  /**
   * @default "progress"
   */
  type: "progress";
}
/**
 * The latest line of a flow. Only recordings of earlier releases have these.
 */
export interface StoryLineRecord {
  flow: number;
  id: string;
  latest: StoryLine;
  steps: number;
  /**
   * @default "story"
   */
  type: "story";
}
/**
 * Who did what. It took from `start_ns` to `end_ns`.
 */
export interface StoryLine {
  actor: Words | string;
  /**
   * @default ""
   */
  address: string;
  /**
   * @default 0
   */
  after: number;
  /**
   * @default ""
   */
  detail: string;
  end_ns: number;
  /**
   * @default 0
   */
  event: number;
  /**
   * @default 0
   */
  flow: number;
  /**
   * @default false
   */
  running: boolean;
  /**
   * @default ""
   */
  setting: Words | string;
  start_ns: number;
  text: Words | string;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A timer that runs for a node or a Pod. Unless something changes, `kind` happens at `due_ns`.
 */
export interface WaitRecord {
  address: string;
  due_ns: number;
  from_ns: number;
  id: string;
  kind: "not-ready" | "eviction" | "collection" | "restart";
  setting: Words | string;
  /**
   * @default "wait"
   */
  type: "wait";
}
/**
 * What a controller has last decided about a thing, for as long as it stands behind that.
 */
export interface ReconciliationRecord {
  decision: Reconciliation;
  id: string;
  /**
   * @default "reconciliation"
   */
  type: "reconciliation";
}
/**
 * What the containers of a Pod really use together.
 */
export interface UsageRecord {
  cpu: ResourceUse | null;
  id: string;
  /**
   * @default false
   */
  is_killed: boolean;
  memory: ResourceUse;
  /**
   * @default "usage"
   */
  type: "usage";
}
/**
 * CPU in thousandths of a core, or memory in MiB. A request or a limit of 0 is not set.
 */
export interface ResourceUse {
  limit: number;
  request: number;
  used: number;
}
/**
 * A PodDisruptionBudget.
 */
export interface BudgetRecord {
  address: string;
  allowed: number;
  healthy: number;
  id: string;
  name: string;
  needed: number;
  pods: string[];
  refused: string[];
  /**
   * @default "budget"
   */
  type: "budget";
}
/**
 * Where the volume of a claim is. The claim itself has an `AppRecord`.
 */
export interface VolumeRecord {
  attached: string[];
  attaching: string[];
  id: string;
  places: string[];
  /**
   * @default "volume"
   */
  type: "volume";
}
/**
 * The scene that is being played.
 */
export interface SceneRecord {
  /**
   * @default "scene"
   */
  id: "scene";
  /**
   * @default false
   */
  interrupted: boolean;
  /**
   * @default false
   */
  presented: boolean;
  /**
   * @default null
   */
  reason: Words | null;
  say: Words | null;
  scene: string;
  /**
   * @default null
   */
  show: SceneFocus | null;
  state: "playing" | "done" | "failed";
  step: number;
  steps: number;
  /**
   * @default []
   */
  terminals: SceneTerminal[];
  title: Words;
  /**
   * @default "scene"
   */
  type: "scene";
  /**
   * @default false
   */
  waits: boolean;
}
/**
 * What the page opens and highlights for a step of a scene. Names are as in the page's address.
 */
export interface SceneFocus {
  /**
   * @default null
   */
  figure: Figure | null;
  /**
   * @default []
   */
  file: FileLine[];
  /**
   * @default []
   */
  marks: string[];
  /**
   * @default ""
   */
  open: string;
  /**
   * @default 0
   */
  since_ns: number;
  /**
   * @default ""
   */
  view: string;
}
/**
 * GET /api/picture
 */
export interface Figure {
  /**
   * @default false
   */
  across: boolean;
  panels: Panel[];
}
export interface Panel {
  body: Graph | Lanes | Bars | Grid | Plot | Listing;
  /**
   * @default ""
   */
  title: Words | string;
}
/**
 * Things in columns, from left to right; on a phone from top to bottom. Arrows join neighbouring columns, or
 * neighbours in one column; longer ones go around what is in between.
 */
export interface Graph {
  /**
   * @default []
   */
  arrows: Arrow[];
  columns: (Box | Border)[][];
  /**
   * @default "graph"
   */
  form: "graph";
}
/**
 * One thing. A box with the same `id` in the next figure moves to its new place, and is marked if it differs.
 */
export interface Box {
  /**
   * @default false
   */
  added: boolean;
  /**
   * @default ""
   */
  address: string;
  /**
   * @default []
   */
  chips: Line[];
  /**
   * @default false
   */
  faint: boolean;
  id: string;
  /**
   * @default ""
   */
  kind: Words | string;
  /**
   * @default []
   */
  lines: Line[];
  /**
   * @default false
   */
  missing: boolean;
  /**
   * @default false
   */
  removed: boolean;
  /**
   * @default false
   */
  round: boolean;
  /**
   * @default null
   */
  share: number | null;
  /**
   * @default 1
   */
  stack: number;
  /**
   * @default ""
   */
  state: Words | string;
  /**
   * @default ""
   */
  symbol:
    | ""
    | "person"
    | "key"
    | "lock"
    | "certificate"
    | "file"
    | "disk"
    | "gear"
    | "clock"
    | "bell"
    | "chip"
    | "globe"
    | "shield"
    | "layers"
    | "node"
    | "etcd"
    | "kube-apiserver"
    | "kube-scheduler"
    | "kube-controller-manager"
    | "kubelet"
    | "kube-proxy"
    | "containerd"
    | "kubectl"
    | "load-balancer"
    | "registry"
    | "cloud-controller-manager";
  title: Words | string;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
  /**
   * @default "box"
   */
  type: "box";
}
/**
 * A border around things: a node, a zone, a policy.
 */
export interface Border {
  /**
   * @default ""
   */
  address: string;
  /**
   * @default false
   */
  dashed: boolean;
  /**
   * @default false
   */
  faint: boolean;
  id: string;
  items: (Box | Border)[];
  /**
   * @default ""
   */
  note: Words | string;
  /**
   * @default 1
   */
  per_row: number;
  /**
   * @default ""
   */
  state: Words | string;
  title: Words | string;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
  /**
   * @default "border"
   */
  type: "border";
}
/**
 * Messages between a few parties, one below the other. An arrow to its own source is a note on that lane.
 */
export interface Lanes {
  arrows: Arrow[];
  /**
   * @default "lanes"
   */
  form: "lanes";
  lanes: Box[];
}
/**
 * A table of signs and bars.
 */
export interface Grid {
  /**
   * @default "grid"
   */
  form: "grid";
  heads: (Words | string)[];
  rows: GridRow[];
}
export interface GridRow {
  cells: Cell[];
  /**
   * @default false
   */
  faint: boolean;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
export interface Cell {
  /**
   * @default false
   */
  mono: boolean;
  /**
   * @default null
   */
  share: number | null;
  /**
   * @default ""
   */
  text: Words | string;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * Values over time, from 0 to `high`. `levels` are horizontal lines, `moments` vertical ones.
 */
export interface Plot {
  curves: Curve[];
  end: number;
  /**
   * @default "plot"
   */
  form: "plot";
  high: number;
  /**
   * @default []
   */
  levels: Pin[];
  /**
   * @default []
   */
  moments: Pin[];
  /**
   * @default []
   */
  periods: Stretch[];
  start: number;
  /**
   * @default []
   */
  ticks: Pin[];
}
export interface Curve {
  name: Words | string;
  points: number[][];
  /**
   * @default false
   */
  steps: boolean;
  /**
   * @default "blue"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A command with its output, or a part of a file. `marked`: the words that matter.
 */
export interface Listing {
  /**
   * @default ""
   */
  command: string;
  /**
   * @default "listing"
   */
  form: "listing";
  lines: Line[];
  /**
   * @default []
   */
  marked: string[];
}
/**
 * A line of a cluster's file. `things`: the ids of the boxes that it has created.
 */
export interface FileLine {
  chosen: boolean;
  text: string;
  things: string[];
}
/**
 * A line that the scene has typed in a terminal, with its output so far.
 */
export interface SceneTerminal {
  busy: boolean;
  host: string;
  line: string;
  output: string;
}
/**
 * The election timer of a follower or candidate. When it expires, the member starts an election.
 *
 * While heartbeats arrive, the timer restarts at least every `beat_ns` after `started_ns`; no new version is sent for
 * that. None: it has not restarted since.
 */
export interface TimerRecord {
  beat_ns: number | null;
  component: string;
  id: string;
  started_ns: number;
  timeout_ns: number;
  /**
   * @default "timer"
   */
  type: "timer";
}
/**
 * Whether etcd has a quorum, and why.
 *
 * held: the leader reaches a majority; shaken: it does not, and will step down; open: no leader, but one can be
 * elected; lost: none can be elected.
 */
export interface QuorumRecord {
  /**
   * @default "quorum"
   */
  id: "quorum";
  leader: string | null;
  needed: number;
  say: Words;
  state: "held" | "shaken" | "open" | "lost";
  together: number;
  /**
   * @default "quorum"
   */
  type: "quorum";
  /**
   * @default []
   */
  unstarted: string[];
  voters: Voter[];
}
/**
 * One member, and whether it could be elected now.
 */
export interface Voter {
  can_win: boolean;
  member: string;
  reaches: string[];
  state: "running" | "hung" | "down" | "unstarted";
  votes: number;
  why: Words;
}
/**
 * Writes that etcd has not answered for a while, also the renewals of Leases.
 */
export interface WaitingWritesRecord {
  count: number;
  /**
   * @default "waiting-writes"
   */
  id: "waiting-writes";
  /**
   * @default "waiting-writes"
   */
  type: "waiting-writes";
}
export interface SafetyRecord {
  /**
   * @default "safety"
   */
  id: "safety";
  lamps: SafetyProperty[];
  since_ns: number;
  told_ns: number;
  /**
   * @default "safety"
   */
  type: "safety";
}
/**
 * One of Raft's safety properties, checked on the trace.
 */
export interface SafetyProperty {
  /**
   * @default null
   */
  broken_ns: number | null;
  checks: number;
  /**
   * @default null
   */
  event: number | null;
  /**
   * @default null
   */
  example: Words | null;
  property: "ElectionSafety" | "LeaderAppendOnly" | "LogMatching" | "LeaderCompleteness" | "StateMachineSafety";
}
export interface TimingRecord {
  /**
   * @default "timing"
   */
  id: "timing";
  members: MemberTiming[];
  /**
   * @default []
   */
  problems: TimingProblem[];
  round_trip_ns: number;
  sync_ns: number;
  /**
   * @default "timing"
   */
  type: "timing";
}
export interface MemberTiming {
  election_ns: number;
  heartbeat_ns: number;
  member: string;
}
/**
 * An unstable setting.
 */
export interface TimingProblem {
  code: string;
  refused: boolean;
  say: Words;
}
export interface InteriorRecord {
  id: string;
  of: string;
  part:
    | RequestPart
    | AnswersPart
    | WatchCachePart
    | PriorityLevelPart
    | StorePart
    | KeysPart
    | WritesPart
    | EtcdClientsPart
    | ControllerPart
    | PodWorkerPart
    | SandboxPart
    | ImagePart
    | ServiceRulesPart
    | ProxyPart
    | BackendPart
    | PodDetailPart
    | HandshakePart
    | KubeletAnswerPart
    | ClientCertificatePart
    | DevicesPart
    | PolicyDecisionsPart
    | LoopsPart
    | ZonesPart
    | NamesPart
    | DashboardPart
    | TargetsPart
    | AlertsPart
    | NotificationsPart
    | CloudMachinePart
    | CloudBalancerPart
    | CloudRoutePart;
  /**
   * @default "interior"
   */
  type: "interior";
}
/**
 * A request in an API server: the verdict of each stage, then the answer. Heartbeats are only counted.
 */
export interface RequestPart {
  /**
   * @default ""
   */
  audit_level: string;
  /**
   * @default false
   */
  by_cluster: boolean;
  /**
   * @default null
   */
  code: number | null;
  /**
   * @default null
   */
  decided_ns: number | null;
  /**
   * @default null
   */
  ended_ns: number | null;
  event: number;
  /**
   * @default 0
   */
  handshake: number;
  /**
   * @default "request"
   */
  kind: "request";
  name: string;
  namespace: string;
  /**
   * @default ""
   */
  reason: string;
  /**
   * @default null
   */
  refusal: Judgement | null;
  resource: string;
  /**
   * @default []
   */
  stages: StageVerdict[];
  started_ns: number;
  user: string;
  verb: string;
}
/**
 * Whether RBAC allows something, and why or why not.
 */
export interface Judgement {
  allowed: boolean;
  checked: RuleCheck[];
  /**
   * @default []
   */
  roles: string[];
  /**
   * @default ""
   */
  rule: string;
}
export interface StageVerdict {
  reason: Words | string;
  stage: string;
  verdict: "allow" | "deny" | "changed" | "pass";
}
/**
 * A kind in an API server's watch cache, and its watchers.
 */
export interface WatchCachePart {
  /**
   * @default "watch-cache"
   */
  kind: "watch-cache";
  objects: number;
  resource: string;
  watchers: string[];
  watching: number;
}
/**
 * A priority level in which requests wait, or whose limit has rejected some.
 */
export interface PriorityLevelPart {
  /**
   * @default "priority-level"
   */
  kind: "priority-level";
  limit: number;
  name: string;
  rejected: number;
  seats: number;
  waiting: number;
}
export interface StorePart {
  /**
   * @default []
   */
  alarms: AlarmView[];
  compacted: number;
  keys: number;
  /**
   * @default "store"
   */
  kind: "store";
  revision: number;
}
/**
 * The keys of one kind in an etcd member's store.
 */
export interface KeysPart {
  counts: {
    [k: string]: number;
  };
  /**
   * @default "keys"
   */
  kind: "keys";
  prefix: string;
}
/**
 * The last writes that a member applied, newest first, without heartbeats.
 */
export interface WritesPart {
  /**
   * @default "writes"
   */
  kind: "writes";
  writes: WriteView[];
}
export interface WriteView {
  change: "create" | "update" | "delete";
  event: number;
  key: string;
  revision: number;
  t_ns: number;
}
export interface EtcdClientsPart {
  /**
   * @default "etcd-clients"
   */
  kind: "etcd-clients";
  leases: LeaseView[];
  watches: EtcdWatchView[];
}
export interface LeaseView {
  granted_ns: number;
  lease: string;
  ttl_s: number;
}
export interface EtcdWatchView {
  key: string;
  open_ns: number;
  peer: string;
}
/**
 * One control loop: its queue, the keys that its workers process, and its last reconciliations.
 */
export interface ControllerPart {
  /**
   * @default 0
   */
  acted: number;
  acts: ReconciledView[];
  failed: number;
  /**
   * @default ""
   */
  failure: string;
  /**
   * @default "controller"
   */
  kind: "controller";
  last_key: string;
  last_ns: number;
  name: string;
  synced: number;
  waiting: number;
  working: string[];
}
export interface ReconciledView {
  acted: number;
  actions: (Words | string)[];
  difference: Words | string;
  event: number;
  flow: number;
  key: string;
  observed: Words | string;
  t_ns: number;
}
/**
 * A Pod in its kubelet.
 */
export interface PodWorkerPart {
  /**
   * @default "pod-worker"
   */
  kind: "pod-worker";
  pod: string;
  /**
   * @default []
   */
  probes: ProbeView[];
  since_ns: number;
  state: string;
  uid: string;
}
export interface ProbeView {
  container: string;
  output: string;
  probe: string;
  success: boolean;
  t_ns: number;
}
/**
 * A Pod's sandbox with its containers, in the container runtime.
 */
export interface SandboxPart {
  /**
   * @default []
   */
  containers: RuntimeContainer[];
  /**
   * @default ""
   */
  handler: string;
  ip: string;
  /**
   * @default "sandbox"
   */
  kind: "sandbox";
  /**
   * @default null
   */
  network_ns: number | null;
  pod: string;
  sandbox: string;
  since_ns: number;
  state: string;
  uid: string;
}
export interface RuntimeContainer {
  attempt: number;
  /**
   * @default 0
   */
  exit_code: number;
  id: string;
  /**
   * @default []
   */
  ignored: string[];
  image: string;
  name: string;
  /**
   * @default ""
   */
  reason: string;
  /**
   * @default null
   */
  setup: SetupView | null;
  since_ns: number;
  state: string;
}
/**
 * The rights and the volumes with which the runtime has started a container.
 */
export interface SetupView {
  added: string[];
  /**
   * @default ""
   */
  cpus: string;
  /**
   * @default false
   */
  cpus_of_pod: boolean;
  dropped: string[];
  gid: number;
  groups: number[];
  mounts: {
    [k: string]: boolean;
  };
  /**
   * @default ""
   */
  note: Words | string;
  privileged: boolean;
  read_only: boolean;
  seccomp: boolean;
  uid: number;
}
export interface ImagePart {
  duration_ns: number;
  image: string;
  /**
   * @default "image"
   */
  kind: "image";
  layers: LayerView[];
  pulled_ns: number;
  size_bytes: number;
}
export interface LayerView {
  digest: string;
  fetched: boolean;
  size_bytes: number;
}
/**
 * The rules of a kube-proxy for one port of a Service.
 */
export interface ServiceRulesPart {
  /**
   * @default 0
   */
  affinity_s: number;
  chain: string;
  changed_ns: number;
  count: number;
  destinations: string[];
  endpoints: EndpointView[];
  /**
   * @default "service-rules"
   */
  kind: "service-rules";
  node_port: number;
  service: string;
}
export interface EndpointView {
  endpoint: string;
  node: string;
  probability: number;
}
export interface ProxyPart {
  chains: number;
  /**
   * @default []
   */
  costs: LookupCost[];
  /**
   * @default "proxy"
   */
  kind: "proxy";
  /**
   * @default "iptables"
   */
  mode: string;
  rules: number;
  /**
   * @default []
   */
  services: number[];
  synced_ns: number;
}
/**
 * The steps in which a kernel finds the rules of the last Service.
 */
export interface LookupCost {
  mode: string;
  steps: number[];
}
/**
 * Details of a Pod that are not in its record.
 */
export interface PodDetailPart {
  conditions: {
    [k: string]: string;
  };
  grace_s: number;
  /**
   * @default "pod-detail"
   */
  kind: "pod-detail";
  /**
   * @default {}
   */
  limits: {
    [k: string]: string;
  };
  probes: ProbeSpec[];
  qos: string;
  reasons: {
    [k: string]: string;
  };
  requests: {
    [k: string]: string;
  };
  restart_policy: string;
  service_account: string;
  /**
   * @default {}
   */
  uses: {
    [k: string]: string;
  };
  volumes: VolumeView[];
}
export interface ProbeSpec {
  container: string;
  failures: number;
  how: string;
  period_s: number;
  probe: string;
}
export interface VolumeView {
  mounts: string[];
  name: string;
  source: string;
  /**
   * @default ""
   */
  state: "" | "staged" | "published";
}
/**
 * One of a component's last TLS handshakes.
 */
export interface HandshakePart {
  client: string;
  /**
   * @default 0
   */
  event: number;
  /**
   * @default "handshake"
   */
  kind: "handshake";
  messages: HandshakeStep[];
  refused: string;
  /**
   * @default ""
   */
  server: string;
  t_ns: number;
  version: string;
}
export interface HandshakeStep {
  fields: string[];
  name: string;
  sender: string;
}
/**
 * What a kubelet was asked for at one path: metrics, or a container's log.
 */
export interface KubeletAnswerPart {
  count: number;
  /**
   * @default "kubelet-answer"
   */
  kind: "kubelet-answer";
  lines: number;
  path: string;
  t_ns: number;
}
/**
 * The certificate that a kubelet shows to the API.
 */
export interface ClientCertificatePart {
  expires_ns: number;
  groups: string[];
  /**
   * @default "client-certificate"
   */
  kind: "client-certificate";
  renewed_ns: number | null;
  server: string;
  user: string;
}
/**
 * The devices that plugins and DRA drivers offer to a kubelet.
 */
export interface DevicesPart {
  count: number;
  devices: DeviceView[];
  /**
   * @default "devices"
   */
  kind: "devices";
}
export interface DeviceView {
  /**
   * @default false
   */
  dra: boolean;
  healthy: boolean;
  name: string;
  resource: string;
  uid: string;
  /**
   * @default false
   */
  unknown: boolean;
}
/**
 * What NetworkPolicies last decided about a Pod's connections: drops first, then the newest.
 */
export interface PolicyDecisionsPart {
  decisions: PolicyDecisionView[];
  /**
   * @default "policy-decisions"
   */
  kind: "policy-decisions";
}
export interface PolicyDecisionView {
  allowed: boolean;
  destination: string;
  direction: string;
  other: string;
  /**
   * @default []
   */
  policies: string[];
  reason: Words | string;
  t_ns: number;
}
/**
 * All control loops of a process, also those that have had nothing to do.
 */
export interface LoopsPart {
  /**
   * @default "loops"
   */
  kind: "loops";
  loops: LoopView[];
}
export interface LoopView {
  compares: Words | string;
  name: string;
  watches: string[];
}
/**
 * The zones as the node lifecycle controller judges them.
 */
export interface ZonesPart {
  controller: string;
  /**
   * @default "zones"
   */
  kind: "zones";
  zones: ZoneView[];
}
export interface ZoneView {
  eviction_period_ns: number;
  name: string;
  not_ready: number;
  ready: number;
  state: string;
}
/**
 * The last questions that a CoreDNS has answered, newest first. A repeated question is listed once.
 */
export interface NamesPart {
  /**
   * @default "names"
   */
  kind: "names";
  names: NameView[];
}
export interface NameView {
  client: string;
  code: string;
  count: number;
  name: string;
  records: string[];
  t_ns: number;
  types: string[];
}
/**
 * Where a dashboard listens, and its last pages, newest first.
 */
export interface DashboardPart {
  /**
   * @default "dashboard"
   */
  kind: "dashboard";
  pages: DashboardPageView[];
  port: number;
  secure: boolean;
}
export interface DashboardPageView {
  client: string;
  code: number;
  columns: string[];
  count: number;
  heading: string;
  path: string;
  rows: string[][];
  t_ns: number;
  user: string;
}
/**
 * The targets of a Prometheus, by job.
 */
export interface TargetsPart {
  jobs: ScrapeJobView[];
  /**
   * @default "targets"
   */
  kind: "targets";
}
export interface ScrapeJobView {
  count: number;
  errors: {
    [k: string]: string;
  };
  job: string;
  up: number;
}
/**
 * The last notifications of an Alertmanager, newest first.
 */
export interface NotificationsPart {
  /**
   * @default "notifications"
   */
  kind: "notifications";
  notifications: NotificationView[];
}
export interface NotificationView {
  names: string[];
  receiver: string;
  status: string;
  summary: string;
  t_ns: number;
}
/**
 * Whether it runs is in its `HostRecord`.
 */
export interface CloudMachinePart {
  external_ip: string;
  ip: string;
  /**
   * @default "cloud-machine"
   */
  kind: "cloud-machine";
  machine_type: string;
  name: string;
  zone: string;
}
export interface CloudBalancerPart {
  ips: string[];
  /**
   * @default "cloud-balancer"
   */
  kind: "cloud-balancer";
  nodes: string[];
  ports: number[];
  service: string;
}
export interface CloudRoutePart {
  cidr: string;
  /**
   * @default "cloud-route"
   */
  kind: "cloud-route";
  node: string;
}
/**
 * Random faults, drawn from a seed, until chaos is stopped.
 */
export interface ChaosRecord {
  faults: number;
  /**
   * @default "chaos"
   */
  id: "chaos";
  seed: number;
  /**
   * @default "chaos"
   */
  type: "chaos";
  wild: boolean;
}
/**
 * A fault that is there now. GET /api/faults says what it is called and what undoes it.
 */
export interface FaultRecord {
  arguments: {
    [k: string]: string | boolean | number | string[][];
  };
  fault: string;
  id: string;
  subject: string;
  /**
   * @default "fault"
   */
  type: "fault";
}
/**
 * Ports and timeouts of the cluster's components.
 */
export interface SettingsRecord {
  api_port: number;
  check_every_ns: number;
  check_fall: number;
  check_rise: number;
  etcd_election_ns: number;
  etcd_heartbeat_ns: number;
  etcd_port: number;
  /**
   * @default "settings"
   */
  id: "settings";
  lease_renew_ns: number;
  node_grace_ns: number;
  /**
   * @default "settings"
   */
  type: "settings";
}
/**
 * Something that the cluster currently does not do, and why.
 */
export interface OutageRecord {
  id: string;
  /**
   * @default false
   */
  is_of_drain: boolean;
  kind: "api" | "entry" | "quorum" | "scheduler" | "controllers" | "eviction";
  /**
   * @default "outage"
   */
  type: "outage";
  what: Words;
  why: Words;
}
/**
 * curl, wget or load generators keep sending requests.
 */
export interface LoadRecord {
  /**
   * @default "load"
   */
  id: string;
  server: string;
  /**
   * @default "load"
   */
  type: "load";
  until_ns: number;
}
/**
 * `state` "copy": this run is a copy in which the goal `tried` was tried.
 */
export interface ExerciseRecord {
  allowed: ("why" | "pictures" | "faults" | "repair" | "images")[];
  begun_ns: number;
  debrief: Debrief | null;
  exercise: string;
  goals: GoalView[];
  has_hint: boolean;
  /**
   * @default false
   */
  has_variants: boolean;
  hints: Words[];
  hints_used: number;
  /**
   * @default "exercise"
   */
  id: string;
  last_action: StudentAction | null;
  /**
   * @default false
   */
  next_hint_solves: boolean;
  passed_ns: number | null;
  rules: RuleView[];
  setback: Setback | null;
  /**
   * @default null
   */
  show: "applications" | "nodes" | "overview" | "machines" | null;
  state: "working" | "passed" | "copy";
  /**
   * @default 0
   */
  step: number;
  /**
   * @default 0
   */
  steps: number;
  task: Words;
  title: Words;
  tried: string;
  /**
   * @default "exercise"
   */
  type: "exercise";
  /**
   * @default []
   */
  worked: WorkedPart[];
}
export interface Debrief {
  fault: StoryLine[];
  repair: RepairStep[];
  text: Words;
}
/**
 * An action of the student, or a goal that was met.
 */
export interface RepairStep {
  /**
   * @default ""
   */
  action: string;
  /**
   * @default null
   */
  goal: Words | null;
  t_ns: number;
}
export interface GoalView {
  expected: Words;
  /**
   * @default null
   */
  failed_ns: number | null;
  found: Words;
  has_copy: boolean;
  held_s: number;
  holds_s: number;
  id: string;
  is_future: boolean;
  needs: string[];
  points: number;
  state: "waiting" | "unmet" | "holding" | "trying" | "met" | "unknown";
  text: Words;
}
/**
 * Something that has changed the cluster. A branch from `t_ns - 1` is without it.
 */
export interface StudentAction {
  t_ns: number;
  text: string;
}
export interface RuleView {
  is_broken: boolean;
  text: Words;
}
/**
 * A rule was broken, or a goal that was met is not any more. `action`: what did it, if a student's action did.
 */
export interface Setback {
  action: StudentAction | null;
  kind: "rule" | "goal";
  t_ns: number;
  text: Words;
}
/**
 * A part of the worked solution.
 */
export interface WorkedPart {
  run: string;
  say: Words;
}
/**
 * A step that the student has reached.
 */
export interface ChapterStepRecord {
  began_ns: number;
  commands: string[];
  /**
   * @default null
   */
  damage: ChapterDamage | null;
  details: ("labels" | "node" | "image" | "address" | "namespace" | "config" | "resources" | "access" | "disks")[];
  found: Words | null;
  has_hint: boolean;
  hides_waits: boolean;
  hints: Words[];
  id: string;
  /**
   * @default false
   */
  is_checking: boolean;
  /**
   * @default false
   */
  may_skip: boolean;
  next_hint_solves: boolean;
  number: number;
  prediction: PredictionView | null;
  remark: Words | null;
  say: Words;
  show: "applications" | "nodes" | "overview" | "machines" | null;
  skip_s: number;
  solution: string[];
  state: "preparing" | "asking" | "working" | "done";
  step: string;
  task: Words | null;
  then: Words | null;
  /**
   * @default "chapter-step"
   */
  type: "chapter-step";
}
/**
 * Why the rest of a chapter no longer works, and the last step at whose start it did.
 */
export interface ChapterDamage {
  back_ns: number;
  back_to: number;
  fails_at: number;
  is_loss: boolean;
  is_own_work: boolean;
  text: Words;
}
/**
 * `right`: None until the task is done, and if the run has not made exactly one option right.
 */
export interface PredictionView {
  ask: Words;
  chosen: number | null;
  options: Words[];
  right: number | null;
  why: Words | null;
}
/**
 * What the current step adds to its picture. `lines`: by the address of a thing.
 */
export interface DetailsRecord {
  /**
   * @default "details"
   */
  id: string;
  lines: {
    [k: string]: string[];
  };
  /**
   * @default []
   */
  namespaces: string[];
  related: RelatedObject[];
  /**
   * @default "details"
   */
  type: "details";
}
/**
 * An object that the Applications do not draw by themselves. `users`: the addresses of those that refer to it.
 */
export interface RelatedObject {
  address: string;
  /**
   * @default false
   */
  is_missing: boolean;
  kind: string;
  lines: string[];
  name: string;
  namespace: string;
  users: string[];
}
/**
 * An important event on the timeline. The page has a sentence for each kind.
 */
export interface Mark {
  /**
   * @default {}
   */
  args: {
    [k: string]: string | number;
  };
  flow: number;
  id: number;
  kind:
    | "request"
    | "deploy"
    | "scale"
    | "delete"
    | "election"
    | "leader"
    | "no-leader"
    | "fault"
    | "heal"
    | "node-not-ready"
    | "node-ready"
    | "eviction"
    | "scheduled"
    | "unschedulable"
    | "nominated"
    | "permit-wait"
    | "pod-running"
    | "component-crash"
    | "display-error"
    | "alert"
    | "alert-resolved"
    | "budget";
  /**
   * @default []
   */
  over: number[];
  prominent: boolean;
  subject: string;
  t_ns: number;
}
/**
 * One message over one link, drawn from `source` to `target` between sent_ns and arrives_ns.
 */
export interface MessageView {
  arrives_ns: number;
  cause: number;
  /**
   * @default 1
   */
  count: number;
  event: number;
  flow: number;
  id: number;
  kind: string;
  label: string;
  protocol: "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp";
  quiet: boolean;
  sent_ns: number;
  source: string;
  target: string;
}
/**
 * A message was dropped or delayed.
 */
export interface MessageOutcome {
  /**
   * @default null
   */
  arrives_ns: number | null;
  message: number;
  reason: Words | string;
  state: "dropped" | "delayed";
  t_ns: number;
  where: "source" | "link" | "target";
}
export interface Pace {
  /**
   * @default false
   */
  every_message: boolean;
  factor: number;
  focus: number | null;
  /**
   * @default 25
   */
  frame_ms: number;
  mode: "cinematic" | "real-time" | "fastest";
  /**
   * @default null
   */
  most_rate: number | null;
  paused: boolean;
  rate: number;
  /**
   * @default 0
   */
  waiting_requests: number;
}
/**
 * A piece of the playback: the page shows virtual time from_ns to to_ns in wall_ms.
 */
export interface PlaybackSegment {
  from_ns: number;
  to_ns: number;
  wall_ms: number;
}
/**
 * POST /api/lesson/boot: a section that shows a cluster's file beside what it creates.
 */
export interface BootRequest {
  text: string;
}
/**
 * For a page that is away: the branches that are everybody's or its person's, whenever they have changed.
 */
export interface BranchList {
  branches: BranchView[];
  /**
   * @default "branches"
   */
  type: "branches";
}
/**
 * POST /api/branch: renames a branch, closes it, or connects real clients to it.
 */
export interface BranchRequest {
  action: "rename" | "close" | "attach";
  id: string;
  /**
   * @default ""
   */
  name?: string;
}
/**
 * POST /api/browser/branch?branch=, with a `JoinRequest`: the run up to that instant, as the text of a file. It is
 * "" if only a server can play it.
 */
export interface BrowserBranch {
  text: string;
}
/**
 * An exercise without its solutions. `attempt` and `progress`: "" if the student has not begun it. `is_held`: the
 * attempt is that of the browser which asks, so that this may know more of it.
 */
export interface BrowserTask {
  attempt: string;
  exercise: string;
  is_held: boolean;
  progress: string;
}
/**
 * POST /api/browser/task, which changes nothing and answers with a `BrowserTask`.
 */
export interface BrowserTaskRequest {
  exercise: string;
  holder: string;
}
/**
 * POST /api/chaos: faults that come by themselves, or their end.
 */
export interface ChaosRequest {
  on: boolean;
  /**
   * @default 1
   */
  seed?: number;
  /**
   * @default false
   */
  wild?: boolean;
}
export interface ChapterView {
  from_ns: number;
  number: number;
  to_ns: number;
}
/**
 * A cell of the grid. `finding` is the number of the finding that explains it, or 0.
 */
export interface CheckCellView {
  effect: EffectView;
  finding: number;
  watch: FailureToWatchOutput | null;
}
/**
 * What a failure does to a Service. `span_ns` is None if the effect never ends.
 */
export interface EffectView {
  label: Words | string;
  length: Words | string;
  span_ns: number | null;
  state: "ok" | "not-tried" | "stand-in" | "unknown" | "partly" | "ends" | "stuck" | "needs" | "down";
}
/**
 * A failure to play on the page. The run opens `skip_s` seconds after the failure begins.
 */
export interface FailureToWatchOutput {
  failure: string;
  placement: number;
  /**
   * @default 0
   */
  skip_s: number;
  title: Words | string;
}
/**
 * A tested fix. `tried_in` is the kind of failure that `before` and `after` describe, and `text` holds the patches
 * as YAML.
 */
export interface CheckFixView {
  after: EffectView;
  apply: FixToApply;
  before: EffectView;
  diff: string[];
  text: string;
  title: Words | string;
  tried_in: Words | string;
  with_others: boolean;
}
/**
 * A fix to include in the next check. `patches` change or add to the input's objects, and `running` makes the same
 * change in a running cluster.
 */
export interface FixToApply {
  nodes_like: string[];
  patches: {
    [k: string]: unknown;
  }[];
  running: {
    [k: string]: unknown;
  }[];
}
/**
 * A line in the answer to a CheckRequest, other than a report. For the type "run", `text` is a run file.
 */
export interface CheckNews {
  text: Words | string;
  type: "progress" | "error" | "run";
}
/**
 * A report, which is provisional until `is_final` is set. `kinds` holds the column titles, `coverage` counts the
 * files and objects, and `irrelevant` summarizes those that do not affect availability. `has_passed` and
 * `verdict` are those of `orrery check` with its default gate.
 */
export interface CheckReportView {
  assumptions: (Words | string)[];
  /**
   * @default []
   */
  coverage: (Words | string)[];
  failures: number;
  findings: FindingView[];
  has_passed: boolean;
  /**
   * @default []
   */
  irrelevant: (Words | string)[];
  is_final: boolean;
  kinds: (Words | string)[];
  nodes: number;
  placements: number;
  rows: CheckRowView[];
  /**
   * @default "report"
   */
  type: "report";
  unchecked: UncheckedView[];
  verdict: Words | string;
  workloads: number;
}
/**
 * A finding. Its number may change while the check runs, but its cause, subject and aspect identify it.
 */
export interface FindingView {
  accepted: string;
  /**
   * @default ""
   */
  aspect: string;
  cause: string;
  fix: CheckFixView | null;
  no_fix: Words | string;
  number: number;
  place: string;
  sentence: Words | string;
  severity: "error" | "warning" | "note";
  story: FindingStepView[];
  subject: string;
  title: Words | string;
  watch: FailureToWatchOutput | null;
}
/**
 * One step in the story of an outage.
 */
export interface FindingStepView {
  at_ns: number | null;
  text: Words | string;
}
/**
 * The row of a Service, Ingress or route. If it was not checked, `problem` says why and there are no cells.
 */
export interface CheckRowView {
  cells: CheckCellView[];
  problem: Words | string;
  service: string;
}
/**
 * Something that was not checked. `command` is a shell command that would check it.
 */
export interface UncheckedView {
  /**
   * @default ""
   */
  command: string;
  /**
   * @default ""
   */
  place: string;
  reason: Words | string;
  subject: Words | string;
}
/**
 * A request to check files, or the demo shop if `is_example` is set. With `watch`, nothing is checked, and the
 * answer is a run in which that failure happens.
 */
export interface CheckRequest {
  /**
   * @default []
   */
  applied?: FixToApply[];
  files: DroppedFile[];
  /**
   * @default false
   */
  is_example?: boolean;
  name: string;
  /**
   * @default null
   */
  watch?: FailureToWatchInput | null;
}
/**
 * An input file. `is_found` means that it was found in a folder rather than chosen by name.
 */
export interface DroppedFile {
  is_found: boolean;
  name: string;
  text: string;
}
/**
 * A failure to play on the page. The run opens `skip_s` seconds after the failure begins.
 */
export interface FailureToWatchInput {
  failure: string;
  placement: number;
  /**
   * @default 0
   */
  skip_s?: number;
  title: Words | string;
}
/**
 * GET /api/class, and the answer to the requests below it. POST /api/class/list has a CSV file as its body.
 */
export interface ClassView {
  exams: ExamRoster[];
  problem: Words | null;
  students: ListedStudentView[];
}
export interface ExamRoster {
  id: string;
  is_open: boolean;
  /**
   * @default false
   */
  locks_class: boolean;
  points: number;
  rows: SittingRow[];
  title: Words;
  /**
   * @default null
   */
  warning: Words | null;
}
/**
 * A student's last sitting of an exam. `student`: the number in the roster; 0 before the first task.
 */
export interface SittingRow {
  check: "" | "waiting" | "differs" | "unchecked";
  earlier_best: number;
  earned: number;
  left_s: number;
  name: string;
  sitting: number;
  student: number;
  student_id: string;
}
export interface ListedStudentView {
  code: string;
  has_entered: boolean;
  name: string;
  student_id: string;
}
/**
 * Comes before a snapshot that lacks locked records, or that has records which were locked until now.
 */
export interface ClosedLocks {
  is_exam: boolean;
  /**
   * @default "locks"
   */
  type: "locks";
}
/**
 * GET /api/raft/losses, one of its list: an experiment in which a separate cluster loses one member after the other
 * until it has no quorum. Times count from the start of the experiment.
 */
export interface ClusterLosses {
  borne: number;
  losses_ns: number[];
  members: number;
  moments: LossMoment[];
  needed: number;
  until_ns: number;
  writes_ns: number[];
}
/**
 * The roles of the members from an instant on.
 */
export interface LossMoment {
  at_ns: number;
  roles: ("follower" | "pre-candidate" | "candidate" | "leader" | "down")[];
}
/**
 * POST /api/access/code: a student's personal code.
 */
export interface CodeRequest {
  code: string;
}
/**
 * The answer. `code` 0: the cluster did not answer in time.
 */
export interface ComposedReply {
  code: number;
  event: number;
  message: string;
  path: string;
  reason: string;
  server: string;
}
/**
 * POST /api/request: a request to the API server as somebody. `body` is an object as YAML or JSON.
 */
export interface ComposedRequest {
  /**
   * @default ""
   */
  body?: string;
  /**
   * @default ""
   */
  groups?: string;
  /**
   * @default ""
   */
  name?: string;
  /**
   * @default ""
   */
  namespace?: string;
  resource: string;
  /**
   * @default ""
   */
  subresource?: string;
  user: string;
  verb: "get" | "list" | "watch" | "create" | "update" | "patch" | "delete" | "deletecollection";
}
/**
 * GET /api/atlas: a concept of the lecture, and the scene that shows it.
 */
export interface ConceptView {
  id: string;
  /**
   * @default ""
   */
  page: string;
  scene: string;
  scene_title: Words;
  /**
   * @default ""
   */
  step: string;
  text: Words;
  title: Words;
}
/**
 * A field that both the text and another user have changed.
 */
export interface ConflictView {
  by: string;
  path: string;
  revision: number;
  theirs: string;
}
/**
 * POST /api/control: the clock's buttons.
 */
export interface ControlRequest {
  action: "play" | "pause" | "step" | "mode" | "factor" | "focus" | "skip";
  /**
   * @default null
   */
  every_message?: boolean | null;
  /**
   * @default null
   */
  factor?: number | null;
  /**
   * @default null
   */
  flow?: number | null;
  /**
   * @default null
   */
  mode?: "cinematic" | "real-time" | "fastest" | null;
  /**
   * @default null
   */
  step?: "event" | "message" | "milestone" | "story" | null;
}
/**
 * POST /api/lesson/copy: a paused branch at the end of a prepared step, or at `t_ns` within it. Each `holder` has
 * one; without `run` it is closed.
 */
export interface CopyRequest {
  holder: string;
  /**
   * @default ""
   */
  key?: string;
  /**
   * @default ""
   */
  run?: string;
  /**
   * @default null
   */
  t_ns?: number | null;
}
export interface CourseChapter {
  id: string;
  minutes: number;
  questions: ReviewQuestion[];
  text: Words;
  title: Words;
}
export interface ReviewQuestion {
  ask: Words;
  options: ReviewOption[];
  step: string;
}
export interface ReviewOption {
  text: Words;
  why: Words;
}
/**
 * GET /api/courses gives a list of these, with the built-in one last.
 */
export interface CourseView {
  chapters: CourseChapter[];
  glossary: TermView[];
  id: string;
  text: Words;
  title: Words;
}
export interface TermView {
  id: string;
  name: Words;
  sketch: Words;
  text: Words;
}
/**
 * What a scheduling cycle decided about a Pod, and why.
 */
export interface DecisionView {
  all_nodes: number;
  constraints: ConstraintView[];
  evaluated: number;
  failed: boolean;
  feasible: number;
  filters: Filter[];
  gated: boolean;
  message: string;
  nodes: NodeVerdictView[];
  nominated: string | null;
  pod: string;
  pod_uid: string;
  preemption: PreemptionView | null;
  priority: number;
  profile: string;
  recorded: string;
  refusals: RefusalView[];
  refused_by: string[];
  remedies: RemedyView[];
  requests: Amount[];
  scorers: ScorerView[];
  selected: string | null;
  tied: string[];
  ties: number;
  victims: string[];
  way_in: WayInView | null;
}
/**
 * POST /api/delete
 */
export interface DeleteRequest {
  name: string;
  /**
   * @default ""
   */
  namespace?: string;
  resource: string;
}
/**
 * `answers`: [path, status, body]. `missing`: how many more were left out. `share`: of the work, from 0 to 1.
 */
export interface DetailsReply {
  answers: [string, number, unknown, ...unknown[]][];
  is_over: boolean;
  kind: "stories" | "flows" | "objects" | "lists" | "pictures" | "messages" | "events" | "heartbeats";
  missing: number;
  share: number;
}
/**
 * POST /api/details: the next answers that the page may need about the recording between two instants, the most
 * important first. `full`: the kinds for which the page has no more room.
 */
export interface DetailsRequest {
  action: "begin" | "continue" | "cancel";
  from_ns: number;
  /**
   * @maxItems 20
   */
  full: ("stories" | "flows" | "objects" | "lists" | "pictures" | "messages" | "events" | "heartbeats")[];
  holder: string;
  to_ns: number;
}
export interface DetourView {
  scene: string;
  /**
   * @default null
   */
  section: number | null;
  title: Words;
}
export interface ErrorDetail {
  /**
   * @default ""
   */
  field: string;
  message: string;
  /**
   * @default ""
   */
  told: Words | string;
}
export interface ErrorReply {
  error: ErrorDetail;
}
export interface EventBrief {
  event: number;
  /**
   * @default null
   */
  protocol:
    "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp" | null;
  source: string;
  t_ns: number;
  /**
   * @default ""
   */
  target: string;
  title: Words | string;
  type: string;
}
/**
 * A Kubernetes Event about the object.
 */
export interface EventLine {
  count: number;
  first_ns: number;
  id: string;
  last_ns: number;
  message: string;
  reason: string;
  source: string;
  type: string;
}
/**
 * GET /api/events: one page, oldest first.
 */
export interface EventPage {
  counts: {
    [k: string]: number;
  };
  kept_from_ns: number;
  last: number;
  newer: number;
  older: number | null;
  quiet_from_ns: number;
  rows: EventRow[];
}
/**
 * One event in a list.
 */
export interface EventRow {
  event: number;
  flow: number;
  /**
   * @default 0
   */
  message: number;
  /**
   * @default ""
   */
  part: string;
  /**
   * @default null
   */
  protocol:
    "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp" | null;
  /**
   * @default false
   */
  quiet: boolean;
  source: string;
  t_ns: number;
  /**
   * @default ""
   */
  target: string;
  title: Words | string;
  type: string;
}
/**
 * GET /api/event/<id>: one trace event, why it happened and what it caused.
 */
export interface EventView {
  /**
   * @default null
   */
  answer: EventBrief | null;
  causes: EventBrief[];
  effects: EventBrief[];
  event: number;
  fields: {
    [k: string]: unknown;
  };
  flow: number;
  /**
   * @default null
   */
  latency_ns: number | null;
  /**
   * @default []
   */
  layers: Layer[];
  /**
   * @default 0
   */
  skipped: number;
  source: string;
  t_ns: number;
  title: Words | string;
  type: string;
}
export interface Layer {
  facts: Fact[];
  name: "link" | "connection" | "way" | "call" | "content";
}
/**
 * One fact about a layer. The page has a text for the key.
 */
export interface Fact {
  /**
   * @default null
   */
  event: number | null;
  key: string;
  /**
   * @default null
   */
  ns: number | null;
  /**
   * @default ""
   */
  text: string;
}
/**
 * A timed set of exercises. `left_s`: when this was sent; None before it has begun, 0 when it is over.
 */
export interface ExamView {
  branches: string[];
  exercises: ExerciseCard[];
  has_one_sitting: boolean;
  id: string;
  /**
   * @default false
   */
  is_closed: boolean;
  is_open: boolean;
  is_time_up: boolean;
  left_s: number | null;
  minutes: number;
  /**
   * @default 0
   */
  pass_mark: number;
  runs_on: boolean;
  /**
   * @default 0
   */
  task_count: number;
  title: Words;
}
/**
 * An exercise, and how far the person who asks has come in their best attempt.
 */
export interface ExerciseCard {
  earned: number;
  hints_used: number;
  id: string;
  level: number;
  minutes: number;
  points: number;
  state: "new" | "working" | "passed";
  title: Words;
  topic: "workloads" | "networking" | "storage" | "architecture" | "troubleshooting";
}
/**
 * GET /api/exercises
 */
export interface ExerciseList {
  /**
   * @default []
   */
  chapters: ExerciseCard[];
  exams: ExamView[];
  exercises: ExerciseCard[];
  student: number;
}
export interface ExerciseReply {
  branch: string;
}
/**
 * POST /api/exercise, which answers with an `ExerciseReply` when the branch can be shown.
 *
 * prepare  this exercise will probably be opened soon
 * open     continues the attempt, or begins one
 * restart  begins it again; hints stay counted, and so does the best attempt
 * vary     like restart, with other names and another fault
 * undo     continues from just before the instant `t_ns`
 * copy     opens the copy in which `goal` has failed
 * begin-exam, end-exam  of `exam`
 */
export interface ExerciseRequest {
  action: "prepare" | "open" | "restart" | "vary" | "undo" | "copy" | "begin-exam" | "end-exam";
  /**
   * @default ""
   */
  exam?: string;
  /**
   * @default ""
   */
  exercise?: string;
  /**
   * @default ""
   */
  goal?: string;
  /**
   * @default 0
   */
  t_ns?: number;
}
/**
 * `id`: the exercise's, or EXAM/EXERCISE for the task of an exam, whose title is `exam`.
 */
export interface ExerciseRoster {
  exam: Words | null;
  goals: RosterGoal[];
  id: string;
  rows: RosterRow[];
  title: Words;
}
export interface RosterGoal {
  id: string;
  met: number;
  stuck: number;
  text: Words;
}
/**
 * `student`: a number, never a name. `branch`: "" while its run has no process on the server.
 */
export interface RosterRow {
  branch: string;
  check: "" | "waiting" | "differs" | "unchecked";
  claimed: string[];
  has_broken_rule: boolean;
  hints_used: number;
  is_in_browser: boolean;
  is_passed: boolean;
  met: string[];
  name: string;
  student: number;
  student_id: string;
}
/**
 * The answer of POST /api/explain.
 */
export interface ExplainReply {
  decisions: ExplainedPod[];
  name_end: string;
  pods: {
    [k: string]: unknown;
  }[];
  warnings: string[];
}
/**
 * A decision about objects that a user gave.
 */
export interface ExplainedPod {
  all_nodes: number;
  causes: (Words | string)[];
  constraints: ConstraintView[];
  evaluated: number;
  failed: boolean;
  feasible: number;
  filters: Filter[];
  fixes: FixView[];
  gated: boolean;
  gates: string[];
  message: string;
  nodes: NodeVerdictView[];
  nominated: string | null;
  pod: string;
  pod_uid: string;
  preemption: PreemptionView | null;
  priority: number;
  problems: string[];
  profile: string;
  recorded: string;
  refusals: RefusalView[];
  refused_by: string[];
  remedies: RemedyView[];
  requests: Amount[];
  scorers: ScorerView[];
  selected: string | null;
  tied: string[];
  ties: number;
  timings: PluginTime[];
  victims: string[];
  way_in: WayInView | null;
  weights: {
    [k: string]: number;
  };
  why: Words | string;
}
/**
 * Remedies that were tried together and let the Pod in.
 */
export interface FixView {
  changes: RemedyView[];
  commands: string[];
  edits: ObjectEdit[];
  node: string;
}
/**
 * One object before and after; `new` is null where it is removed, `old` where it is created.
 */
export interface ObjectEdit {
  kind: string;
  name: string;
  namespace: string;
  new: {
    [k: string]: unknown;
  } | null;
  old: {
    [k: string]: unknown;
  } | null;
}
export interface PluginTime {
  calls: number;
  ns: number;
  plugin: string;
  point: string;
}
/**
 * An argument as POST /api/fault takes it.
 */
export interface FaultArgument {
  kind: "name" | "time" | "share" | "flag" | "text" | "groups";
  /**
   * @default null
   */
  least: number | null;
  /**
   * @default null
   */
  most: number | null;
  name: string;
  required: boolean;
  /**
   * @default []
   */
  steps: number[];
}
/**
 * GET /api/faults: a fault or a repair. In its texts {subject} is what it hits.
 */
export interface FaultDefinition {
  action: Words;
  always: boolean;
  arguments: FaultArgument[];
  icon: string;
  name: string;
  needs: string;
  sentence: Words;
  target: "process" | "host" | "clock" | "disk" | "link" | "network" | "container" | "zone";
  title: Words;
  undo: string | null;
  variants: FaultVariant[];
  watch: {
    [k: string]: Words;
  };
}
/**
 * A further button of a fault, with arguments of its own.
 */
export interface FaultVariant {
  action: Words;
  arguments: {
    [k: string]: string;
  };
}
/**
 * POST /api/fault: a fault or a repair by its name, with its arguments beside it. GET /api/faults lists them.
 */
export interface FaultRequest {
  fault: string;
  [k: string]: unknown;
}
export interface FigureVersion {
  at_ms: number;
  figure: Figure;
}
/**
 * GET /api/flow/<flow>: the messages and decisions of a flow in order, without heartbeats.
 */
export interface FlowReply {
  flow: FlowRecord;
  steps: EventBrief[];
}
/**
 * POST /api/fork?branch=: a new branch from a past instant of another.
 */
export interface ForkRequest {
  /**
   * @default ""
   */
  name?: string;
  /**
   * @default ""
   */
  run?: string;
  t_ns: number;
}
/**
 * A rule that somebody has: GET /api/rights.
 */
export interface GrantedRule {
  /**
   * @default "RBAC"
   */
  authorizer: string;
  /**
   * @default []
   */
  names: string[];
  resources: string[];
  /**
   * @default []
   */
  servers: string[];
  source: string;
  verbs: string[];
}
/**
 * `code`: for the link #/hand-in/CODE; "" if that would be too long.
 */
export interface HandInReply {
  code: string;
  text: string;
}
/**
 * POST /api/exercises/hand-in: all attempts of this person, or those of an exam.
 */
export interface HandInRequest {
  /**
   * @default ""
   */
  exam?: string;
  name: string;
}
/**
 * Page to server, first frame: the last frame that it has, to continue after a lost connection.
 */
export interface Hello {
  /**
   * @default "main"
   */
  branch?: string;
  /**
   * @default false
   */
  is_away?: boolean;
  /**
   * @default false
   */
  packs?: boolean;
  /**
   * @default null
   */
  run?: string | null;
  /**
   * @default null
   */
  seq?: number | null;
  /**
   * @default "hello"
   */
  type?: "hello";
}
/**
 * POST /api/exercise/help, in the attempt's branch: the next hint, or an aid.
 */
export interface HelpRequest {
  /**
   * @default null
   */
  aid?: "why" | "pictures" | null;
}
/**
 * POST /api/access/branch?branch=: a branch of one's own from another; without `t_ns` from its present.
 */
export interface JoinRequest {
  name: string;
  /**
   * @default ""
   */
  run?: string;
  /**
   * @default null
   */
  t_ns?: number | null;
}
/**
 * POST /api/etcd/join: the machine that was started, and the flow that follows from it.
 */
export interface Joined {
  flow: number;
  host: string;
}
/**
 * GET /api/keywords: a keyword of the lecture, and the ids of its concepts.
 */
export interface KeywordView {
  concepts: string[];
  group: Words;
  id: string;
  title: Words;
}
/**
 * A kind that the API server serves.
 */
export interface KindView {
  api_version: string;
  columns: string[];
  kind: string;
  namespaced: boolean;
  resource: string;
  short: string;
  /**
   * @default []
   */
  wide_columns: string[];
}
export interface LectureStep {
  event: number;
  number: number;
}
/**
 * POST /api/lessons: adds a lesson to the list.
 */
export interface LessonFileRequest {
  text: string;
}
export interface LessonList {
  has_votes: boolean;
  lessons: LessonView[];
  /**
   * @default {}
   */
  releases: {
    [k: string]: boolean;
  };
}
/**
 * GET /api/lessons
 */
export interface LessonView {
  /**
   * @default false
   */
  course: boolean;
  /**
   * @default false
   */
  exam: boolean;
  /**
   * @default ""
   */
  exercise: string;
  id: string;
  parts: PartView[];
  questions: number;
  /**
   * @default ""
   */
  scene: string;
  steps: number;
  text: Words;
  title: Words;
  /**
   * @default null
   */
  warning: Words | null;
}
export interface PartView {
  first: number;
  /**
   * @default false
   */
  has_opening: boolean;
  minutes: number;
  /**
   * @default []
   */
  summary: Words[];
  title: Words;
}
/**
 * POST /api/lesson. `number` is a part (start, part), an option (branch), a row (try, look, guess), or one of the
 * part's detours (detour without `id`). release and withdraw decide whether students may study the lesson `id`.
 */
export interface LessonRequest {
  action:
    | "start"
    | "end"
    | "next"
    | "previous"
    | "restart"
    | "part"
    | "leave"
    | "return"
    | "detour"
    | "boot"
    | "again"
    | "reset"
    | "hands"
    | "branch"
    | "try"
    | "look"
    | "guess"
    | "seek"
    | "release"
    | "withdraw";
  /**
   * @default false
   */
  alone?: boolean;
  /**
   * @default 0
   */
  column?: number;
  /**
   * @maxItems 4
   * @default []
   */
  hands?: number[];
  /**
   * @default ""
   */
  id?: string;
  /**
   * @default null
   */
  ms?: number | null;
  /**
   * @default 0
   */
  number?: number;
  /**
   * @default false
   */
  plays?: boolean;
  /**
   * @default null
   */
  step?: number | null;
  /**
   * @default null
   */
  t_ns?: number | null;
  /**
   * @default ""
   */
  text?: string;
}
/**
 * GET /api/lesson/script: all of a lesson that is known without playing it.
 */
export interface LessonScript {
  detours: DetourView[][];
  lesson: LessonView;
  links: ScriptLink[][];
  sections: ScriptSection[];
  steps: ScriptStep[];
}
/**
 * What a link to a step opens: the step `at`, or a `step` of a detour's `section`, which then leads to it.
 */
export interface ScriptLink {
  at: number;
  section: number | null;
  step: number;
}
/**
 * What plays on one cluster. Captions before `first` are preparation.
 */
export interface ScriptSection {
  captions: number;
  /**
   * @default []
   */
  explanations: Words[];
  first: number;
  key: string;
  /**
   * @default []
   */
  notes: Words[];
  places: string[];
  title: Words;
}
/**
 * A caption of a lesson. `number`: its place among the captions of its section.
 */
export interface ScriptStep {
  branches: (number | null)[];
  caption: Words;
  exercise: string;
  /**
   * @default null
   */
  explanation: Words | null;
  notes: Words;
  number: number;
  part: number;
  question: QuestionView | null;
  section: number;
  table: TableView | null;
}
export interface QuestionView {
  ask: Words;
  /**
   * @default 0
   */
  count: number;
  id: string;
  options: OptionView[];
  phase: "voting" | "closed" | "playing" | "answered";
  round: number;
}
export interface OptionView {
  /**
   * @default false
   */
  has_branch: boolean;
  /**
   * @default null
   */
  right: boolean | null;
  text: Words;
  /**
   * @default []
   */
  votes: number[];
  /**
   * @default null
   */
  why: Words | null;
}
export interface TableView {
  columns: Words[];
  rows: TableRowView[];
  title: Words;
}
export interface TableRowView {
  guesses: (boolean | null)[];
  /**
   * @default false
   */
  is_tried_now: boolean;
  /**
   * @default []
   */
  lasted_s: number[];
  /**
   * @default []
   */
  reasons: Words[];
  /**
   * @default []
   */
  results: boolean[];
  title: Words;
}
/**
 * GET /api/lesson. Pages get it over the websocket when it changes, and when they connect during a lesson.
 */
export interface LessonState {
  playing: PlayingLesson | null;
  /**
   * @default "lesson"
   */
  type: "lesson";
}
export interface PlayingLesson {
  alone: boolean;
  away: Words | null;
  branch: string;
  caption: Words;
  /**
   * @default null
   */
  desk: PresenterDesk | null;
  /**
   * @default ""
   */
  exercise: string;
  is_live: boolean;
  is_over: boolean;
  is_preparing: boolean;
  lesson: LessonView;
  part: number;
  problem: Words | null;
  question: QuestionView | null;
  result: boolean | null;
  shown: ShownStep;
  step: number;
  table: TableView | null;
  waits: boolean;
}
/**
 * What only the presenter gets.
 */
export interface PresenterDesk {
  detours: DetourView[];
  /**
   * @default null
   */
  explanation: Words | null;
  next: Words | null;
  notes: Words;
  pages: number;
  split: number[][];
  used_s: number | null;
}
/**
 * The prepared step that pages play, and from where.
 */
export interface ShownStep {
  ahead: StepAddress[];
  from_ms: number | null;
  key: string;
  move: number;
  plays: boolean;
  step: number;
}
/**
 * `key`: of its section.
 */
export interface StepAddress {
  key: string;
  step: number;
}
/**
 * GET /api/logs: one page, oldest first.
 */
export interface LogPage {
  kept_from_ns: number;
  lines: {
    [k: string]: number;
  };
  newer: number;
  older: number | null;
  rows: LogRow[];
}
/**
 * A line of a component's log, or a change of its state between two lines.
 */
export interface LogRow {
  event: number;
  flow: number;
  kind: "line" | "state";
  /**
   * @default ""
   */
  level: string;
  source: string;
  /**
   * @default ""
   */
  stamp: string;
  t_ns: number;
  text: Words | string;
  type: string;
}
/**
 * GET /api/manifest: the objects that scheduling depends on, as YAML documents.
 */
export interface ManifestReply {
  text: string;
}
/**
 * GET /api/metrics: series over virtual time, with a value for each step; None: nothing was measured.
 *
 * Per second: "commits", "messages/<protocol>", "verb/<verb>", "code/<status code>". Durations in milliseconds, each
 * with "/p50" and "/p99": "commit", "raft", "api", "scheduling". Highest value in a step: "queue/<part>",
 * "work/<controller>". Value at the end of a step: "pods/<phase>", "nodes/<readiness>".
 */
export interface MetricsReply {
  series: {
    [k: string]: (number | null)[];
  };
  step_s: number;
  t_s: number[];
}
/**
 * POST /api/class/code: replaces a student's code, and signs out their devices.
 */
export interface NewCodeRequest {
  student_id: string;
}
/**
 * GET /api/object/history: versions, the newest first.
 */
export interface ObjectHistory {
  more: boolean;
  versions: VersionView[];
  whole_from_ns: number;
}
/**
 * One version of an object.
 */
export interface VersionView {
  changed: string[];
  event: number;
  flow: number;
  more: number;
  revision: number;
  t_ns: number;
  uid: string;
  verb: "created" | "updated" | "deleted";
  writer: WriterView | null;
}
export interface WriterView {
  agent: string;
  component: string;
  event: number;
  user: string;
}
/**
 * GET /api/objects: the objects that existed at an instant.
 */
export interface ObjectList {
  at_ns: number;
  kinds: KindView[];
  more: number;
  rows: ObjectRow[];
  whole_from_ns: number;
}
/**
 * One object in a list.
 */
export interface ObjectRow {
  cells: string[];
  changed_ns: number;
  created_ns: number;
  deleting: boolean;
  /**
   * @default "ok"
   */
  health: "ok" | "warning" | "failing";
  id: string;
  kind: string;
  labels: {
    [k: string]: string;
  };
  name: string;
  namespace: string;
  owner: string | null;
  owner_uid: string | null;
  resource: string;
  revision: number;
  summary: string;
  uid: string;
  /**
   * @default []
   */
  wide: (string | AgeCell)[];
}
/**
 * GET /api/object: an object as it was at an instant, or in a version.
 */
export interface ObjectReply {
  /**
   * @default []
   */
  events: EventLine[];
  /**
   * @default []
   */
  family: Relative[];
  /**
   * @default true
   */
  latest: boolean;
  /**
   * @default 0
   */
  more_family: number;
  object: {
    [k: string]: unknown;
  };
  /**
   * @default []
   */
  observed: ObservationView[];
  /**
   * @default 0
   */
  revision: number;
  /**
   * @default null
   */
  rollout: RolloutView | null;
  /**
   * @default []
   */
  standing: StatusRow[];
  /**
   * @default 0
   */
  t_ns: number;
  text: string;
}
/**
 * An object in a tree of owners.
 */
export interface Relative {
  depth: number;
  health: "ok" | "warning" | "failing";
  id: string;
  kind: string;
  name: string;
  resource: string;
  summary: string;
  uid: string;
}
/**
 * What a component that manages the object last saw in it, and what it did.
 */
export interface ObservationView {
  actions: (Words | string)[];
  by: string;
  difference: Words | string;
  event: number;
  looked_ns: number | null;
  saw: Words | string;
  source: string;
  t_ns: number | null;
}
/**
 * The rollout of a Deployment.
 */
export interface RolloutView {
  awaited: Relative | null;
  message: string;
  revisions: RevisionView[];
  state: "complete" | "progressing" | "paused" | "stuck" | "short";
  wanted: number;
}
/**
 * A revision of a Deployment, which is one of its ReplicaSets.
 */
export interface RevisionView {
  cause: string;
  id: string;
  images: string[];
  is_current: boolean;
  number: number;
  ready: number;
  wanted: number;
}
/**
 * One wanted property of the object and its actual state.
 */
export interface StatusRow {
  actual: string;
  /**
   * @default null
   */
  actual_count: number | null;
  key:
    | "replicas"
    | "ready"
    | "updated"
    | "available"
    | "seen"
    | "image"
    | "container"
    | "condition"
    | "node"
    | "phase"
    | "endpoints"
    | "pods"
    | "cpu"
    | "memory"
    | "lease"
    | "members"
    | "deletion"
    | "backend"
    | "succeeded"
    | "jobs"
    | "quota"
    | "metric";
  /**
   * @default ""
   */
  name: string;
  state: "good" | "bad" | "moving" | "unknown";
  wanted: string;
  /**
   * @default null
   */
  wanted_count: number | null;
  /**
   * @default ""
   */
  why: string;
}
/**
 * GET /api/actions has one for each subject that exists, and one for the workload that owns it.
 */
export interface OfferGroup {
  has_gpu: boolean;
  kind: string;
  name: string;
  of: string;
  offers: ActionOffer[];
  /**
   * @default []
   */
  running: RunningAction[];
}
export interface RunningAction {
  label: Words;
  number: number;
}
/**
 * POST /api/class/exam. Closing an exam ends the time of all who are taking it.
 */
export interface OpenExamRequest {
  exam: string;
  is_open: boolean;
}
/**
 * POST /api/open: opens a run from its link (the part after "run=") or its file.
 */
export interface OpenRequest {
  /**
   * @default false
   */
  is_cluster?: boolean;
  text: string;
}
/**
 * One of a flow's main messages, or (without a protocol) something that one component does.
 */
export interface OutlineEntry {
  event: number;
  failed: boolean;
  is_answer: boolean;
  label: Words | string;
  protocol:
    "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp" | null;
  shown_ns: number;
  source: string;
  target: string;
}
/**
 * GET /api/lesson/vote: this device's option in each round of the current question.
 */
export interface OwnVotes {
  options: (number | null)[];
  question: string;
}
/**
 * Page to server: whether the page is visible, and whether it slows down for the run's moments by itself.
 */
export interface PageVisibility {
  /**
   * @default false
   */
  animates?: boolean;
  seen: boolean;
  /**
   * @default "seen"
   */
  type?: "seen";
}
export interface PictureSubject {
  id: string;
  title: Words | string;
}
/**
 * GET /api/pictures: a picture, and what it can show in this cluster now.
 */
export interface PictureView {
  name: string;
  subjects: PictureSubject[];
  text: Words | string;
  title: Words | string;
  topic: Words | string;
}
/**
 * The lecture's sixteen steps for one Pod, as far as they have happened.
 */
export interface PodCreation {
  pod: string;
  steps: LectureStep[];
}
/**
 * Why `kubectl logs` would fail.
 */
export interface PodLogFailure {
  message: string;
  pod: string;
  reason: Words | string;
}
/**
 * A line that a container has printed.
 */
export interface PodLogLine {
  pod: string;
  t_ns: number;
  text: string;
}
/**
 * GET /api/object/logs: the newest lines of a Pod, or of a workload's Pods merged by time.
 */
export interface PodLogs {
  command: string;
  container: string;
  containers: string[];
  failures: PodLogFailure[];
  is_past: boolean;
  lines: PodLogLine[];
  more_lines: number;
  more_pods: number;
  pods: string[];
}
/**
 * How many sections of a lesson are prepared.
 */
export interface Preparation {
  all: number;
  done: number;
}
/**
 * POST /api/lesson/prepare: prepares a lesson in the background, from one of its steps on.
 */
export interface PrepareRequest {
  id: string;
  /**
   * @default 0
   */
  step?: number;
}
/**
 * GET /api/prepared/KEY/STEP, as gzip: one caption of a section. Its batches continue those of the step before.
 * GET /api/prepared/KEY/STEP-details has what the page may ask about it, as a list of [path, status, answer].
 */
export interface PreparedStep {
  batches: Batch[];
  duration_ms: number;
  figures: FigureVersion[];
  from_ns: number;
  lasted_s: {
    [k: string]: number;
  };
  results: {
    [k: string]: boolean[];
  };
  run: string;
  say: Words;
  show: SceneFocus;
  snapshot: RecordSnapshot | null;
  to_ns: number;
}
export interface RecordSnapshot {
  /**
   * @default []
   */
  branches: BranchView[];
  marks: Mark[];
  messages: MessageView[];
  now_ns: number;
  pace: Pace;
  records: (
    | HostRecord
    | ComponentRecord
    | LinkRecord
    | RaftRecord
    | NodeRecord
    | PodRecord
    | ObjectRecord
    | AppRecord
    | TrafficRecord
    | NeedsRecord
    | AvailabilityRecord
    | DowntimeRecord
    | ConsequenceRecord
    | ProblemRecord
    | DecisionRecord
    | BindingRecord
    | PlacementRecord
    | PreemptionRecord
    | QueueRecord
    | SchedulerRecord
    | FlowRecord
    | HopRecord
    | MomentRecord
    | WatchesRecord
    | StoryRecord
    | FlowProgressRecord
    | StoryLineRecord
    | WaitRecord
    | ReconciliationRecord
    | UsageRecord
    | AutoscalerRecord
    | BudgetRecord
    | VolumeRecord
    | SceneRecord
    | TimerRecord
    | QuorumRecord
    | WaitingWritesRecord
    | SafetyRecord
    | TimingRecord
    | InteriorRecord
    | ChaosRecord
    | FaultRecord
    | SettingsRecord
    | OutageRecord
    | LoadRecord
    | ExerciseRecord
    | ChapterStepRecord
    | DetailsRecord
  )[];
  run: RunInfo;
  seq: number;
  /**
   * @default "snapshot"
   */
  type: "snapshot";
}
export interface RunInfo {
  /**
   * @default "main"
   */
  branch: string;
  cluster: string;
  digest: string;
  epoch_s: number;
  /**
   * @default 0
   */
  horizon_ns: number;
  id: string;
  kinds: {
    [k: string]: string;
  };
  kubernetes: string;
  /**
   * @default 0
   */
  process: number;
  seed: number;
  version: string;
}
/**
 * What the presenter looks at. POST /api/access/view sends it, and all pages get it over the websocket.
 */
export interface PresenterView {
  branch: string;
  route: string;
  /**
   * @default ""
   */
  step: string;
  /**
   * @default ""
   */
  story: string;
  /**
   * @default 0
   */
  story_step: number;
  t_ns: number | null;
  /**
   * @default "presenter"
   */
  type: "presenter";
}
/**
 * POST /api/record: what was done in a run, as the text of a lesson.
 */
export interface RecordRequest {
  from_ns: number;
  /**
   * @minItems 1
   * @maxItems 100
   */
  steps: RecordedStep[];
  title: string;
}
export interface RecordedStep {
  say: string;
  subject: string;
  t_ns: number;
  view: string;
}
export interface RecordedLesson {
  text: string;
}
/**
 * GET /api/recording: the chapters of a run's recording, oldest first. GET /api/recording/<number>: one of them,
 * {"snapshot": Snapshot, "batches": [Batch, ...]}.
 */
export interface RecordingIndex {
  chapters: ChapterView[];
  now_ns: number;
}
/**
 * POST /api/repeat: faults and drains, each at its time from now.
 */
export interface RepeatRequest {
  /**
   * @minItems 1
   * @maxItems 100
   */
  steps: RepeatedStep[];
}
/**
 * GET /api/rights/body: an object to begin with, for a request that needs one.
 */
export interface RequestBody {
  text: string;
}
/**
 * POST /api/exercises/resume: continues the attempts of a hand-in's file or code. Answers with `ExerciseList`.
 */
export interface ResumeRequest {
  text: string;
}
/**
 * GET /api/roster: the exercises that students have begun, the one with the most at work first.
 */
export interface Roster {
  exercises: ExerciseRoster[];
}
/**
 * GET /api/run: the run as a link and as a file.
 */
export interface RunLink {
  code: string;
  code_bytes: number;
  digest: string;
  /**
   * @default 0
   */
  first_secret_ns: number;
  inputs: number;
  now_ns: number;
  /**
   * @default 0
   */
  secret_values: number;
}
/**
 * GET /api/runs, and the answer to POST /api/runs: the latest run first.
 */
export interface RunList {
  bytes: number;
  most_bytes: number;
  runs: StoredRun[];
}
export interface StoredRun {
  actions: number;
  /**
   * @default null
   */
  branch: string | null;
  /**
   * @default false
   */
  busy: boolean;
  bytes: number;
  cluster: string;
  created_s: number;
  /**
   * @default false
   */
  damaged: boolean;
  id: string;
  /**
   * @default ""
   */
  message: Words | string;
  name: string;
  /**
   * @default false
   */
  named: boolean;
  now_ns: number;
  seed: number;
  version: string;
}
/**
 * POST /api/run: starts another run.
 */
export interface RunRequest {
  seed: number;
}
/**
 * POST /api/runs: opens an earlier run as a branch, names it, or deletes it.
 */
export interface RunsRequest {
  action: "open" | "rename" | "delete";
  id: string;
  /**
   * @default ""
   */
  name?: string;
}
/**
 * POST /api/scale
 */
export interface ScaleRequest {
  name: string;
  namespace: string;
  replicas: number;
}
/**
 * POST /api/scene: plays a scene. `name`: of its branch, if it needs one. `presented`: the clock pauses at every
 * caption until POST /api/scene/next.
 */
export interface SceneRequest {
  id: string;
  /**
   * @default ""
   */
  name?: string;
  /**
   * @default false
   */
  presented?: boolean;
}
/**
 * GET /api/scenes
 */
export interface SceneView {
  chapter: string;
  chapter_title: Words;
  id: string;
  own_cluster: boolean;
  steps: number;
  text: Words;
  title: Words;
}
/**
 * GET /api/schema: a kind's part of the API server's own OpenAPI v3 document.
 */
export interface SchemaReply {
  root: string;
  schemas: {
    [k: string]: unknown;
  };
}
/**
 * POST /api/access/presenter: the secret of the private address that the server printed.
 */
export interface SecretRequest {
  secret: string;
}
/**
 * GET /api/sequence/<flow>?after=<event>: the steps after an event, without heartbeats; all other fields are
 * complete.
 */
export interface SequenceReply {
  flow: FlowRecord;
  more: boolean;
  opened: SequenceStep[];
  outcomes: MessageOutcome[];
  /**
   * @default []
   */
  outline: OutlineEntry[];
  pods: PodCreation[];
  steps: SequenceStep[];
  upto: number;
  whole: boolean;
}
/**
 * A message, or (part "act") an action or decision of one component.
 */
export interface SequenceStep {
  arrives_ns: number;
  call: number;
  cause: number;
  event: number;
  label: Words | string;
  message: number;
  part:
    | "datagram"
    | "request"
    | "stream"
    | "response"
    | "error"
    | "item"
    | "end"
    | "cancel"
    | "ping"
    | "pong"
    | "syn"
    | "syn-ack"
    | "fin"
    | "reset"
    | "act";
  protocol:
    "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp" | null;
  source: string;
  t_ns: number;
  target: string;
  type: string;
}
/**
 * The branches whose processes do not answer now. It comes from the server: such a run sends no batches.
 */
export interface SilentBranches {
  branches: string[];
  /**
   * @default "silent"
   */
  type: "silent";
}
/**
 * GET /api/run/outcome: whether the run ends differently without the values of its Secrets.
 */
export interface SharedOutcome {
  outcome: "same" | "changed" | "unknown";
}
/**
 * POST /api/roster/show: replays an attempt from a browser for the projector. Answers with an `ExerciseReply`.
 */
export interface ShowStudentRequest {
  exercise: string;
  student: number;
}
/**
 * POST /api/exercise/step, in the attempt's branch. It is ignored unless the student is at step `number`.
 */
export interface StepRequest {
  action: "next" | "predict" | "hint";
  number: number;
  /**
   * @default 0
   */
  option?: number;
}
/**
 * GET /api/story/flow/<flow> and GET /api/story/why: at most ten lines, oldest first.
 */
export interface Story {
  /**
   * @default null
   */
  answer: Words | null;
  lines: StoryLine[];
  title: Words | string;
  /**
   * @default "plain"
   */
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * Somebody whom a binding names: GET /api/rights/subjects.
 */
export interface Subject {
  bindings: string[];
  groups: string[];
  kind: "User" | "Group" | "ServiceAccount";
  name: string;
  /**
   * @default ""
   */
  namespace: string;
  user: string;
}
/**
 * POST /api/text
 */
export interface TextFileRequest {
  data: string;
}
/**
 * POST /api/raft/timing: heartbeat and election timeout of one etcd member, or of all.
 */
export interface TimingRequest {
  /**
   * @default null
   */
  component?: string | null;
  election_ms: number;
  heartbeat_ms: number;
}
/**
 * ``results`` is empty if the cluster has not answered in time; its clock may be paused.
 */
export interface TryReply {
  results: TryResult[];
}
export interface TryResult {
  /**
   * @default ""
   */
  after: string;
  /**
   * @default ""
   */
  before: string;
  /**
   * @default []
   */
  conflicts: ConflictView[];
  /**
   * @default ""
   */
  merged: string;
  /**
   * @default ""
   */
  message: string;
  object: string;
  verb: "created" | "configured" | "unchanged" | "failed";
}
/**
 * POST /api/try: asks what applying a text would do, without doing it.
 */
export interface TryRequest {
  /**
   * @default ""
   */
  before?: string;
  /**
   * @default null
   */
  revision?: number | null;
  text: string;
}
