// Made by `make types` from the models in backend/orrery/records: not to be edited.
// schema sha256 d118bbe6c37a1ebb48352939be44e76e35f0e86c66b6b4feeff4bbdad696336e

/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ServerFrame".
 */
export type ServerFrame = RecordSnapshot | Batch | PresenterView | SilentBranches | LessonState | BranchList;

export interface Records {
  [k: string]: unknown;
}
/**
 * What a person's act became: the flow that follows from it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Accepted".
 */
export interface Accepted {
  flow: number;
}
/**
 * GET /api/rights/question. `allowed`: every API server allows it, whatever a webhook says. The rules and roles
 * are those of RBAC, if it is asked.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AccessAnswer".
 */
export interface AccessAnswer {
  allowed: boolean;
  chains: AuthorizerChain[];
  checked: RuleCheck[];
  roles: string[];
  rule: string;
  verdict: "allowed" | "refused" | "webhook" | "varies";
}
/**
 * The authorizers of the API servers on some hosts, in the order in which they are asked.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AuthorizerChain".
 */
export interface AuthorizerChain {
  opinions: AuthorizerOpinion[];
  servers: string[];
  verdict: "allowed" | "refused" | "webhook";
}
/**
 * `pass`: it has no opinion. `unknown`: a webhook, which only a request asks. `unasked`: an earlier one decides.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AuthorizerOpinion".
 */
export interface AuthorizerOpinion {
  authorizer: string;
  reason: string;
  says: "allow" | "deny" | "pass" | "unknown" | "unasked";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RuleCheck".
 */
export interface RuleCheck {
  allows: boolean;
  rule: string;
  source: string;
}
/**
 * GET /api/access: what this person may do. Without a class everybody is a presenter.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AccessView".
 */
export interface AccessView {
  address: string;
  address_advice: Words | string;
  addresses: JoinAddress[];
  check_refusal: Words | string;
  has_listed_name: boolean;
  is_class: boolean;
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Words".
 */
export interface Words {
  en: string;
  ko: string;
}
/**
 * An address at which other devices may be able to open the page.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "JoinAddress".
 */
export interface JoinAddress {
  interface: string;
  url: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ActionOffer".
 */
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
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FormField".
 */
export interface FormField {
  choices: string[];
  is_number: boolean;
  label: Words;
  name: string;
  value: string;
}
/**
 * What a form would do with its current values.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ActionPreview".
 */
export interface ActionPreview {
  line: string;
  remarks: Words[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ActionProgress".
 */
export interface ActionProgress {
  line: string;
  number: number;
  output: string;
  path: RequestHop[];
  status: number | null;
}
/**
 * One step on the path of a request.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RequestHop".
 */
export interface RequestHop {
  is_dns: boolean;
  is_ok: boolean;
  pod: string;
  result: Words | string;
  service: string;
}
/**
 * POST /api/action runs it; POST /api/action/line and /api/action/preview only describe it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ActionRequest".
 */
export interface ActionRequest {
  action: string;
  language?: "en" | "ko";
  of: string;
  values?: {
    [k: string]: string;
  };
}
/**
 * A cell with an age between two texts, such as "3 (12s ago)". The page counts it as its clock moves.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AgeCell".
 */
export interface AgeCell {
  after: string;
  before: string;
  since_s: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AlarmView".
 */
export interface AlarmView {
  alarm: string;
  member: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AlertView".
 */
export interface AlertView {
  name: string;
  state: string;
  summary: string;
}
/**
 * The active alerts of a Prometheus.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AlertsPart".
 */
export interface AlertsPart {
  alerts: AlertView[];
  count: number;
  kind: "alerts";
  rules: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Amount".
 */
export interface Amount {
  amount: string;
  resource: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AnswerCount".
 */
export interface AnswerCount {
  code: number;
  count: number;
  verb: string;
}
/**
 * How many requests an API server has answered. Heartbeats and health checks are counted only in its component
 * record.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AnswersPart".
 */
export interface AnswersPart {
  counts: AnswerCount[];
  kind: "answers";
}
/**
 * POST /api/answers: many GET requests to a run at once, such as "/event/7". The reply has [status, body] for as
 * many of the first ones as the run had time for, perhaps none.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AnswersRequest".
 */
export interface AnswersRequest {
  /**
   * @maxItems 400
   */
  paths: string[];
}
/**
 * An object that belongs to an application. Pods have a `PodRecord`, and this one only when they are gone.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AppRecord".
 */
export interface AppRecord {
  actual: number;
  address: string;
  admits: (Words | string)[] | null;
  affinity: boolean;
  created_ns: number;
  deleting: boolean;
  desired: number | null;
  detail: string;
  endpoints: string[];
  gone_ns: number | null;
  id: string;
  kind: string;
  name: string;
  namespace: string;
  node_port: number;
  outside: string;
  owner: string | null;
  pods: string[];
  reaches: (Words | string)[] | null;
  revision: number;
  role: "owner" | "custom" | "pod" | "service" | "ingress" | "policy" | "claim" | "namespace";
  routes: IngressRoute[];
  state: string;
  type: "app";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "IngressRoute".
 */
export interface IngressRoute {
  rule: string;
  service: string;
}
/**
 * What became of an act, and the flow that follows from it. No results: the cluster has not answered in time.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ApplyReply".
 */
export interface ApplyReply {
  flow: number;
  message: Words | string;
  results: ApplyResult[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ApplyResult".
 */
export interface ApplyResult {
  message: string;
  object: string;
  verb: "created" | "configured" | "unchanged" | "deleted" | "failed";
  why: "" | "no-quorum" | "unreachable";
}
/**
 * POST /api/apply: YAML or JSON, several documents too, as `kubectl apply -f -` takes them.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ApplyRequest".
 */
export interface ApplyRequest {
  before?: string;
  text: string;
}
/**
 * A message, or a relation, between two boxes or borders.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Arrow".
 */
export interface Arrow {
  count: number;
  dashed: boolean;
  faint: boolean;
  head: boolean;
  label: Words | string;
  number: number;
  refused: boolean;
  source: string;
  target: string;
  thick: boolean;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * The inputs of an attempt in a browser, and how far it has come. The same of an earlier attempt in this browser,
 * if that was better.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AttemptReport-Input".
 */
export interface AttemptReport {
  attempt: string;
  best_attempt?: string;
  best_progress?: string;
  progress: string;
}
/**
 * The inputs of an attempt in a browser, and how far it has come. The same of an earlier attempt in this browser,
 * if that was better.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AttemptReport-Output".
 */
export interface AttemptReport1 {
  attempt: string;
  best_attempt: string;
  best_progress: string;
  progress: string;
}
/**
 * POST /api/browser/report. `takes`: from now on the attempt is this browser's. Otherwise the answer is 409 if it
 * continues elsewhere.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AttemptReportRequest".
 */
export interface AttemptReportRequest {
  holder: string;
  report: AttemptReport;
  takes: boolean;
}
/**
 * A HorizontalPodAutoscaler with the metric that asks for most Pods, or else with its first.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AutoscalerRecord".
 */
export interface AutoscalerRecord {
  address: string;
  id: string;
  least: number;
  metric: string;
  most: number;
  target: string;
  type: "autoscaler";
  value: string;
  workload: string;
}
/**
 * A Service that has a selector, or that Pods call.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "AvailabilityRecord".
 */
export interface AvailabilityRecord {
  answering: string[];
  because: string;
  created_ns: number;
  endpoints: number;
  id: string;
  is_assumed: boolean;
  is_erring: boolean;
  is_missing: boolean;
  is_starting: boolean;
  is_unreachable: boolean;
  needs: string[];
  service: string;
  silent: string[];
  state: "up" | "partly" | "down" | "failing";
  success: number | null;
  type: "availability";
  working: number;
}
/**
 * An API server behind the load balancer.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BackendPart".
 */
export interface BackendPart {
  backend: string;
  kind: "backend";
  reason: Words | string;
  since_ns: number;
  up: boolean;
}
/**
 * POST /api/lesson/vote
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BallotRequest".
 */
export interface BallotRequest {
  option: number;
  question: string;
  round: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Bar".
 */
export interface Bar {
  address: string;
  faint: boolean;
  kind: Words | string;
  pins: Pin[];
  result: Line | null;
  stretches: Stretch[];
  title: Words | string;
}
/**
 * A point of an axis.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Pin".
 */
export interface Pin {
  at: number;
  label: Words | string;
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
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A few words with a tone. `struck`: crossed out, because it is gone or was replaced.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Line".
 */
export interface Line {
  address: string;
  mono: boolean;
  struck: boolean;
  text: Words | string;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A part of an axis.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Stretch".
 */
export interface Stretch {
  end: number;
  hollow: boolean;
  label: Words | string;
  start: number;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * Rows on one axis: amounts, times or revisions. `rules` cross all rows; `ticks` stand below them.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Bars".
 */
export interface Bars {
  form: "bars";
  high: number;
  low: number;
  rows: Bar[];
  rules: Pin[];
  ticks: Pin[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Batch".
 */
export interface Batch {
  branches: BranchView[] | null;
  changes: RecordChange[];
  digest: string | null;
  marks: Mark[];
  messages: MessageView[];
  outcomes: MessageOutcome[];
  pace: Pace | null;
  seq: number;
  stretch: PlaybackSegment;
  type: "batch";
}
/**
 * One of the server's runs: the first, one that was forked from another, or one opened from a link or file.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BranchView".
 */
export interface BranchView {
  clients: boolean;
  digest: string;
  forked_ns: number | null;
  id: string;
  is_private: boolean;
  is_used_by_clients: boolean;
  left_s: number | null;
  message: Words | string;
  name: string;
  now_ns: number;
  owner: string;
  pages: number;
  parent: string | null;
  progress: number;
  same: boolean | null;
  seed: number;
  state: "making" | "ready" | "failed" | "stored";
}
/**
 * A new version of a record from `t_ns` on; None: the thing is gone.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RecordChange".
 */
export interface RecordChange {
  id: string;
  record:
    | (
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
      )
    | null;
  t_ns: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "HostRecord".
 */
export interface HostRecord {
  clock_skew_ns: number;
  deleted: boolean;
  disk_damaged: boolean;
  disk_full: boolean;
  disk_lies: boolean;
  disk_slow_ns: number;
  disk_tears: boolean;
  id: string;
  ip: string;
  name: string;
  order: number;
  role: "client" | "load-balancer" | "control-plane" | "etcd" | "worker" | "outside";
  type: "host";
  up: boolean;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ComponentRecord".
 */
export interface ComponentRecord {
  blocked: Words | string;
  host: string;
  id: string;
  ignored: string[];
  leader: boolean | null;
  name: string;
  reason: Words | string;
  requests: number;
  restarts: number;
  since_ns: number;
  state: "running" | "hung" | "crashed" | "stopped";
  type: "component";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LinkRecord".
 */
export interface LinkRecord {
  a: string;
  b: string;
  cut: "no" | "both" | "a-to-b" | "b-to-a";
  drop: number;
  id: string;
  slow_ns: number;
  type: "link";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RaftRecord".
 */
export interface RaftRecord {
  applied: number;
  ballots: {
    [k: string]: "granted" | "refused" | "waiting";
  };
  cast: CastVote | null;
  commit: number;
  component: string;
  counting: ElectionCount | null;
  first_index: number;
  id: string;
  last_index: number;
  leader: string | null;
  log: LogEntry[];
  member: string;
  peers: Peer[];
  role: "follower" | "pre-candidate" | "candidate" | "leader";
  standing: "voter" | "learner" | "outside";
  term: number;
  type: "raft";
  vote: string | null;
}
/**
 * The last vote that a member cast, and why.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CastVote".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ElectionCount".
 */
export interface ElectionCount {
  needed: number;
  outcome: "pending" | "won" | "lost";
  pre: boolean;
  term: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LogEntry".
 */
export interface LogEntry {
  index: number;
  term: number;
  text: string;
}
/**
 * A leader's view of another member: their logs agree up to `match`, and the leader sends from `next` on.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Peer".
 */
export interface Peer {
  match: number;
  member: string;
  next: number;
  state: "probing" | "replicating" | "snapshotting";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NodeRecord".
 */
export interface NodeRecord {
  cpu_milli: number;
  cpu_requested_milli: number;
  host: string;
  id: string;
  images: string[];
  lease_renewed_ns: number | null;
  memory_bytes: number;
  memory_requested_bytes: number;
  name: string;
  os: string;
  pods: number;
  pods_max: number;
  ready: "True" | "False" | "Unknown";
  ready_since_ns: number;
  taints: string[];
  type: "node";
  unschedulable: boolean;
  zone: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PodRecord".
 */
export interface PodRecord {
  actual: ("running" | "hung" | "stopped" | "off") | null;
  containers: ContainerView[];
  cpu_milli: number;
  created_ns: number;
  decision: string | null;
  flow: number;
  id: string;
  ip: string | null;
  lost: boolean;
  memory_bytes: number;
  message: string;
  name: string;
  namespace: string;
  node: string | null;
  owner: string | null;
  phase: "Pending" | "Running" | "Succeeded" | "Failed" | "Unknown";
  ready: boolean;
  restarts: number;
  revision: string;
  running: number;
  scheduler: string;
  status: string;
  tag: string;
  terminating: boolean;
  type: "pod";
  uid: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ContainerView".
 */
export interface ContainerView {
  image: string;
  name: string;
  ready: boolean;
  reason: string;
  restarts: number;
  state: "waiting" | "running" | "terminated";
}
/**
 * Any other object, in one line. /api/object returns the whole object.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ObjectRecord".
 */
export interface ObjectRecord {
  deleting: boolean;
  id: string;
  kind: string;
  name: string;
  namespace: string;
  owner: string | null;
  resource: string;
  resource_version: number;
  summary: string;
  type: "object";
}
/**
 * Requests or DNS queries of one flow that took the same way and ended alike.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TrafficRecord".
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
  type: "traffic";
}
/**
 * The Services that some Pods call, or name in their variables, arguments or ConfigMaps.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NeedsRecord".
 */
export interface NeedsRecord {
  id: string;
  namespace: string;
  pods: string;
  services: string[];
  type: "needs";
}
/**
 * A time in which a Service was not up. GET /api/story/why?subject=downtime:NUMBER tells its story.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DowntimeRecord".
 */
export interface DowntimeRecord {
  because: string;
  failed: number;
  from_ns: number;
  id: string;
  is_assumed: boolean;
  is_erring: boolean;
  is_starting: boolean;
  service: string;
  state: "up" | "partly" | "down" | "failing";
  type: "downtime";
  until_ns: number | null;
}
/**
 * What the latest crash or outage means for the applications, in one or two sentences.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ConsequenceRecord".
 */
export interface ConsequenceRecord {
  began_ns: number;
  hosts: string[];
  id: string;
  improvement: Improvement | null;
  text: Words;
  tone: "ok" | "wait" | "bad";
  type: "consequence";
}
/**
 * One change of a workload with which the same faults should do less harm.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Improvement".
 */
export interface Improvement {
  from_ns: number;
  label: Words | string;
  name: string;
  namespace: string;
  resource: string;
  spec: {
    [k: string]: unknown;
  };
  steps: RepeatedStep[];
}
/**
 * A fault or repair with its arguments, or, if `fault` is empty, the drain of a node.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RepeatedStep".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ProblemRecord".
 */
export interface ProblemRecord {
  about: "service" | "node" | "workload";
  address: string;
  downtime: string;
  id: string;
  is_outage: boolean;
  needs_edit: boolean;
  text: Words;
  title: Words;
  type: "problem";
}
/**
 * A decision of a scheduler in the cluster.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DecisionRecord".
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
  type: "decision";
  victims: string[];
  way_in: WayInView | null;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ConstraintView".
 */
export interface ConstraintView {
  field: "nodeSelector" | "required" | "preferred" | "toleration" | "devices";
  text: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Filter".
 */
export interface Filter {
  plugin: string;
  skipped: boolean;
}
/**
 * A node in a decision. Scores are in the order of the decision's scorers, those that skipped left out.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NodeVerdictView".
 */
export interface NodeVerdictView {
  node: string;
  normalized: number[];
  raw: number[];
  refusal: number | null;
  remedies: number[];
  total: number | null;
  weighted: number[];
}
/**
 * The Pods that are evicted for another, and where.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PreemptionView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CandidateView".
 */
export interface CandidateView {
  budget_violations: number;
  node: string;
  victims: VictimView[];
  why_not: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "VictimView".
 */
export interface VictimView {
  pod: string;
  priority: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RefusalView".
 */
export interface RefusalView {
  code: "Unschedulable" | "UnschedulableAndUnresolvable" | "Error";
  in_advance: boolean;
  nodes: number;
  plugin: string;
  reasons: string[];
}
/**
 * One change that would satisfy a plugin.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RemedyView".
 */
export interface RemedyView {
  arguments: {
    [k: string]: string | number;
  };
  kind: string;
  plugin: string;
  text: Words | string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ScorerView".
 */
export interface ScorerView {
  plugin: string;
  skipped: boolean;
  weight: number;
}
/**
 * The smallest change that would make the Pod fit.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WayInView".
 */
export interface WayInView {
  node: string;
  nodes: number;
  remedies: RemedyView[];
}
/**
 * The binding of a decision, up to now.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BindingRecord".
 */
export interface BindingRecord {
  answered: number | null;
  answered_ns: number | null;
  decision: string;
  id: string;
  message: string;
  node: string;
  pod: string;
  requested_ns: number;
  revision: number | null;
  state: "requested" | "bound" | "failed";
  stored_ns: number | null;
  type: "binding";
}
/**
 * The steps between a Pod's decision and its binding, if plugins of its profile have something to do there.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PlacementRecord".
 */
export interface PlacementRecord {
  decision: string;
  id: string;
  node: string;
  phases: Phase[];
  pod: string;
  state: "reserved" | "waiting" | "preparing" | "binding" | "bound" | "given-back";
  type: "placement";
}
/**
 * One step between a decision and its binding, or back.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Phase".
 */
export interface Phase {
  began_ns: number;
  code: string;
  ended_ns: number | null;
  plugin: string;
  point: "Reserve" | "Permit" | "WaitOnPermit" | "PreBind" | "PostBind" | "Unreserve";
  reasons: string[];
  waits: PermitWait[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PermitWait".
 */
export interface PermitWait {
  plugin: string;
  until_ns: number;
}
/**
 * Pods being evicted from a node for another Pod.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PreemptionRecord".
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
  type: "preemption";
  victims: string[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "QueueRecord".
 */
export interface QueueRecord {
  active: WaitingPod[];
  backoff: WaitingPod[];
  component: string;
  counts: number[];
  id: string;
  in_hand: WaitingPod | null;
  nominated: NominatedPod[];
  permits: PermitPod[];
  type: "queue";
  unschedulable: WaitingPod[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WaitingPod".
 */
export interface WaitingPod {
  attempts: number;
  due_ns: number;
  pod: string;
  priority: number;
  refused_by: string[];
  since_ns: number;
  uid: string;
  woken_by: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NominatedPod".
 */
export interface NominatedPod {
  node: string;
  pod: string;
}
/**
 * A Pod that has its node and waits until plugins permit its binding.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PermitPod".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SchedulerRecord".
 */
export interface SchedulerRecord {
  component: string;
  hints: Hints[];
  id: string;
  points: Point[];
  profile: string;
  profiles: ProfileView[];
  type: "scheduler";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Hints".
 */
export interface Hints {
  events: string[];
  plugin: string;
}
/**
 * An extension point of the cycle and the plugins that are called there, in order.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Point".
 */
export interface Point {
  plugins: string[];
  point: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ProfileView".
 */
export interface ProfileView {
  name: string;
  points: Point[];
  weights: {
    [k: string]: number;
  };
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FlowRecord".
 */
export interface FlowRecord {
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
  type: "flow";
  what: string;
}
/**
 * The messages of one kind between two roles, in one flow. A role is "kubectl", a component of the control plane
 * without its host ("etcd"), or one of a worker with its host ("worker-1/kubelet").
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "HopRecord".
 */
export interface HopRecord {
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
  type: "hop";
}
/**
 * One thing that has happened at `time_ns`. A page that plays it takes `ms` from `from_ns` to `to_ns`. These spans
 * do not overlap, so that the instant on the screen decides what is drawn.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "MomentRecord".
 */
export interface MomentRecord {
  cpu_milli: number;
  event: number;
  flow: number;
  from_ns: number;
  id: string;
  is_last: boolean;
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
  label: Words | string;
  memory_bytes: number;
  ms: number;
  node: string;
  nodes: NodeResult[];
  pod: string;
  protocol: "api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp";
  sentence: Words | string;
  source: string;
  subject: string;
  target: string;
  time_ns: number;
  to_ns: number;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
  type: "moment";
}
/**
 * What a moment of a scheduling decision says about one node.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NodeResult".
 */
export interface NodeResult {
  node: string;
  points: number;
  text: Words | string;
}
/**
 * The watches that a role has open.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WatchesRecord".
 */
export interface WatchesRecord {
  count: number;
  id: string;
  role: string;
  type: "watches";
}
/**
 * What one action or fault has led to so far, in at most eight steps.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StoryRecord".
 */
export interface StoryRecord {
  explains: string[];
  flows: number[];
  id: string;
  state: "running" | "blocked" | "done";
  steps: StepView[];
  title: Words | string;
  type: "narrative";
}
/**
 * One step of a story. It is shown from `from_ns` until the next one begins, and its animation ends at `to_ns`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StepView".
 */
export interface StepView {
  about: string[];
  actors: ("kubectl" | "etcd" | "kube-scheduler" | "kube-controller-manager" | "kubelet" | "kube-proxy")[];
  background: Words | string;
  decision: Reconciliation | null;
  from_ns: number;
  sentence: Words | string;
  time_ns: number;
  title: Words | string;
  to_ns: number | null;
  tone: "plain" | "ok" | "wait" | "bad";
  topic: "" | "replicas" | "load" | "budget";
}
/**
 * A controller's decision in three short phrases.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Reconciliation".
 */
export interface Reconciliation {
  controller: Words | string;
  does: Words | string;
  sees: Words | string;
  wants: Words | string;
}
/**
 * Tells the page that a flow has new causal facts, so that answers about them may have changed.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FlowProgressRecord".
 */
export interface FlowProgressRecord {
  address: string;
  facts: number;
  flow: number;
  id: string;
  type: "progress";
}
/**
 * The latest line of a flow. Only recordings of earlier releases have these.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StoryLineRecord".
 */
export interface StoryLineRecord {
  flow: number;
  id: string;
  latest: StoryLine;
  steps: number;
  type: "story";
}
/**
 * Who did what. It took from `start_ns` to `end_ns`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StoryLine".
 */
export interface StoryLine {
  actor: Words | string;
  address: string;
  after: number;
  detail: string;
  end_ns: number;
  event: number;
  flow: number;
  running: boolean;
  setting: Words | string;
  start_ns: number;
  text: Words | string;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A timer that runs for a node or a Pod. Unless something changes, `kind` happens at `due_ns`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WaitRecord".
 */
export interface WaitRecord {
  address: string;
  due_ns: number;
  from_ns: number;
  id: string;
  kind: "not-ready" | "eviction" | "collection" | "restart";
  setting: Words | string;
  type: "wait";
}
/**
 * What a controller has last decided about a thing, for as long as it stands behind that.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ReconciliationRecord".
 */
export interface ReconciliationRecord {
  decision: Reconciliation;
  id: string;
  type: "reconciliation";
}
/**
 * What the containers of a Pod really use together.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "UsageRecord".
 */
export interface UsageRecord {
  cpu: ResourceUse | null;
  id: string;
  is_killed: boolean;
  memory: ResourceUse;
  type: "usage";
}
/**
 * CPU in thousandths of a core, or memory in MiB. A request or a limit of 0 is not set.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ResourceUse".
 */
export interface ResourceUse {
  limit: number;
  request: number;
  used: number;
}
/**
 * A PodDisruptionBudget.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BudgetRecord".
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
  type: "budget";
}
/**
 * Where the volume of a claim is. The claim itself has an `AppRecord`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "VolumeRecord".
 */
export interface VolumeRecord {
  attached: string[];
  attaching: string[];
  id: string;
  places: string[];
  type: "volume";
}
/**
 * The scene that is being played.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SceneRecord".
 */
export interface SceneRecord {
  id: "scene";
  interrupted: boolean;
  presented: boolean;
  reason: Words | null;
  say: Words | null;
  scene: string;
  show: SceneFocus | null;
  state: "playing" | "done" | "failed";
  step: number;
  steps: number;
  terminals: SceneTerminal[];
  title: Words;
  type: "scene";
  waits: boolean;
}
/**
 * What the page opens and highlights for a step of a scene. Names are as in the page's address.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SceneFocus".
 */
export interface SceneFocus {
  figure: Figure | null;
  file: FileLine[];
  marks: string[];
  open: string;
  since_ns: number;
  view: string;
}
/**
 * GET /api/picture
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Figure".
 */
export interface Figure {
  across: boolean;
  panels: Panel[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Panel".
 */
export interface Panel {
  body: Graph | Lanes | Bars | Grid | Plot | Listing;
  title: Words | string;
}
/**
 * Things in columns, from left to right; on a phone from top to bottom. Arrows join neighbouring columns, or
 * neighbours in one column; longer ones go around what is in between.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Graph".
 */
export interface Graph {
  arrows: Arrow[];
  columns: (Box | Border)[][];
  form: "graph";
}
/**
 * One thing. A box with the same `id` in the next figure moves to its new place, and is marked if it differs.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Box".
 */
export interface Box {
  added: boolean;
  address: string;
  chips: Line[];
  faint: boolean;
  id: string;
  kind: Words | string;
  lines: Line[];
  missing: boolean;
  removed: boolean;
  round: boolean;
  share: number | null;
  stack: number;
  state: Words | string;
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
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
  type: "box";
}
/**
 * A border around things: a node, a zone, a policy.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Border".
 */
export interface Border {
  address: string;
  dashed: boolean;
  faint: boolean;
  id: string;
  items: (Box | Border)[];
  note: Words | string;
  per_row: number;
  state: Words | string;
  title: Words | string;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
  type: "border";
}
/**
 * Messages between a few parties, one below the other. An arrow to its own source is a note on that lane.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Lanes".
 */
export interface Lanes {
  arrows: Arrow[];
  form: "lanes";
  lanes: Box[];
}
/**
 * A table of signs and bars.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Grid".
 */
export interface Grid {
  form: "grid";
  heads: (Words | string)[];
  rows: GridRow[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "GridRow".
 */
export interface GridRow {
  cells: Cell[];
  faint: boolean;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Cell".
 */
export interface Cell {
  mono: boolean;
  share: number | null;
  text: Words | string;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * Values over time, from 0 to `high`. `levels` are horizontal lines, `moments` vertical ones.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Plot".
 */
export interface Plot {
  curves: Curve[];
  end: number;
  form: "plot";
  high: number;
  levels: Pin[];
  moments: Pin[];
  periods: Stretch[];
  start: number;
  ticks: Pin[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Curve".
 */
export interface Curve {
  name: Words | string;
  points: number[][];
  steps: boolean;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * A command with its output, or a part of a file. `marked`: the words that matter.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Listing".
 */
export interface Listing {
  command: string;
  form: "listing";
  lines: Line[];
  marked: string[];
}
/**
 * A line of a cluster's file. `things`: the ids of the boxes that it has created.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FileLine".
 */
export interface FileLine {
  chosen: boolean;
  text: string;
  things: string[];
}
/**
 * A line that the scene has typed in a terminal, with its output so far.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SceneTerminal".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TimerRecord".
 */
export interface TimerRecord {
  beat_ns: number | null;
  component: string;
  id: string;
  started_ns: number;
  timeout_ns: number;
  type: "timer";
}
/**
 * Whether etcd has a quorum, and why.
 *
 * held: the leader reaches a majority; shaken: it does not, and will step down; open: no leader, but one can be
 * elected; lost: none can be elected.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "QuorumRecord".
 */
export interface QuorumRecord {
  id: "quorum";
  leader: string | null;
  needed: number;
  say: Words;
  state: "held" | "shaken" | "open" | "lost";
  together: number;
  type: "quorum";
  unstarted: string[];
  voters: Voter[];
}
/**
 * One member, and whether it could be elected now.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Voter".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WaitingWritesRecord".
 */
export interface WaitingWritesRecord {
  count: number;
  id: "waiting-writes";
  type: "waiting-writes";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SafetyRecord".
 */
export interface SafetyRecord {
  id: "safety";
  lamps: SafetyProperty[];
  since_ns: number;
  told_ns: number;
  type: "safety";
}
/**
 * One of Raft's safety properties, checked on the trace.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SafetyProperty".
 */
export interface SafetyProperty {
  broken_ns: number | null;
  checks: number;
  event: number | null;
  example: Words | null;
  property: "ElectionSafety" | "LeaderAppendOnly" | "LogMatching" | "LeaderCompleteness" | "StateMachineSafety";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TimingRecord".
 */
export interface TimingRecord {
  id: "timing";
  members: MemberTiming[];
  problems: TimingProblem[];
  round_trip_ns: number;
  sync_ns: number;
  type: "timing";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "MemberTiming".
 */
export interface MemberTiming {
  election_ns: number;
  heartbeat_ns: number;
  member: string;
}
/**
 * An unstable setting.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TimingProblem".
 */
export interface TimingProblem {
  code: string;
  refused: boolean;
  say: Words;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "InteriorRecord".
 */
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
  type: "interior";
}
/**
 * A request in an API server: the verdict of each stage, then the answer. Heartbeats are only counted.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RequestPart".
 */
export interface RequestPart {
  audit_level: string;
  by_cluster: boolean;
  code: number | null;
  decided_ns: number | null;
  ended_ns: number | null;
  event: number;
  handshake: number;
  kind: "request";
  name: string;
  namespace: string;
  reason: string;
  refusal: Judgement | null;
  resource: string;
  stages: StageVerdict[];
  started_ns: number;
  user: string;
  verb: string;
}
/**
 * Whether RBAC allows something, and why or why not.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Judgement".
 */
export interface Judgement {
  allowed: boolean;
  checked: RuleCheck[];
  roles: string[];
  rule: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StageVerdict".
 */
export interface StageVerdict {
  reason: Words | string;
  stage: string;
  verdict: "allow" | "deny" | "changed" | "pass";
}
/**
 * A kind in an API server's watch cache, and its watchers.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WatchCachePart".
 */
export interface WatchCachePart {
  kind: "watch-cache";
  objects: number;
  resource: string;
  watchers: string[];
  watching: number;
}
/**
 * A priority level in which requests wait, or whose limit has rejected some.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PriorityLevelPart".
 */
export interface PriorityLevelPart {
  kind: "priority-level";
  limit: number;
  name: string;
  rejected: number;
  seats: number;
  waiting: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StorePart".
 */
export interface StorePart {
  alarms: AlarmView[];
  compacted: number;
  keys: number;
  kind: "store";
  revision: number;
}
/**
 * The keys of one kind in an etcd member's store.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "KeysPart".
 */
export interface KeysPart {
  counts: {
    [k: string]: number;
  };
  kind: "keys";
  prefix: string;
}
/**
 * The last writes that a member applied, newest first, without heartbeats.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WritesPart".
 */
export interface WritesPart {
  kind: "writes";
  writes: WriteView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WriteView".
 */
export interface WriteView {
  change: "create" | "update" | "delete";
  event: number;
  key: string;
  revision: number;
  t_ns: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EtcdClientsPart".
 */
export interface EtcdClientsPart {
  kind: "etcd-clients";
  leases: LeaseView[];
  watches: EtcdWatchView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LeaseView".
 */
export interface LeaseView {
  granted_ns: number;
  lease: string;
  ttl_s: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EtcdWatchView".
 */
export interface EtcdWatchView {
  key: string;
  open_ns: number;
  peer: string;
}
/**
 * One control loop: its queue, the keys that its workers process, and its last reconciliations.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ControllerPart".
 */
export interface ControllerPart {
  acted: number;
  acts: ReconciledView[];
  failed: number;
  failure: string;
  kind: "controller";
  last_key: string;
  last_ns: number;
  name: string;
  synced: number;
  waiting: number;
  working: string[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ReconciledView".
 */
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PodWorkerPart".
 */
export interface PodWorkerPart {
  kind: "pod-worker";
  pod: string;
  probes: ProbeView[];
  since_ns: number;
  state: string;
  uid: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ProbeView".
 */
export interface ProbeView {
  container: string;
  output: string;
  probe: string;
  success: boolean;
  t_ns: number;
}
/**
 * A Pod's sandbox with its containers, in the container runtime.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SandboxPart".
 */
export interface SandboxPart {
  containers: RuntimeContainer[];
  handler: string;
  ip: string;
  kind: "sandbox";
  network_ns: number | null;
  pod: string;
  sandbox: string;
  since_ns: number;
  state: string;
  uid: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RuntimeContainer".
 */
export interface RuntimeContainer {
  attempt: number;
  exit_code: number;
  id: string;
  ignored: string[];
  image: string;
  name: string;
  reason: string;
  setup: SetupView | null;
  since_ns: number;
  state: string;
}
/**
 * The rights and the volumes with which the runtime has started a container.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SetupView".
 */
export interface SetupView {
  added: string[];
  cpus: string;
  cpus_of_pod: boolean;
  dropped: string[];
  gid: number;
  groups: number[];
  mounts: {
    [k: string]: boolean;
  };
  note: Words | string;
  privileged: boolean;
  read_only: boolean;
  seccomp: boolean;
  uid: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ImagePart".
 */
export interface ImagePart {
  duration_ns: number;
  image: string;
  kind: "image";
  layers: LayerView[];
  pulled_ns: number;
  size_bytes: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LayerView".
 */
export interface LayerView {
  digest: string;
  fetched: boolean;
  size_bytes: number;
}
/**
 * The rules of a kube-proxy for one port of a Service.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ServiceRulesPart".
 */
export interface ServiceRulesPart {
  affinity_s: number;
  chain: string;
  changed_ns: number;
  count: number;
  destinations: string[];
  endpoints: EndpointView[];
  kind: "service-rules";
  node_port: number;
  service: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EndpointView".
 */
export interface EndpointView {
  endpoint: string;
  node: string;
  probability: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ProxyPart".
 */
export interface ProxyPart {
  chains: number;
  costs: LookupCost[];
  kind: "proxy";
  mode: string;
  rules: number;
  services: number[];
  synced_ns: number;
}
/**
 * The steps in which a kernel finds the rules of the last Service.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LookupCost".
 */
export interface LookupCost {
  mode: string;
  steps: number[];
}
/**
 * Details of a Pod that are not in its record.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PodDetailPart".
 */
export interface PodDetailPart {
  conditions: {
    [k: string]: string;
  };
  grace_s: number;
  kind: "pod-detail";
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
  uses: {
    [k: string]: string;
  };
  volumes: VolumeView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ProbeSpec".
 */
export interface ProbeSpec {
  container: string;
  failures: number;
  how: string;
  period_s: number;
  probe: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "VolumeView".
 */
export interface VolumeView {
  mounts: string[];
  name: string;
  source: string;
  state: "" | "staged" | "published";
}
/**
 * One of a component's last TLS handshakes.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "HandshakePart".
 */
export interface HandshakePart {
  client: string;
  event: number;
  kind: "handshake";
  messages: HandshakeStep[];
  refused: string;
  server: string;
  t_ns: number;
  version: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "HandshakeStep".
 */
export interface HandshakeStep {
  fields: string[];
  name: string;
  sender: string;
}
/**
 * What a kubelet was asked for at one path: metrics, or a container's log.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "KubeletAnswerPart".
 */
export interface KubeletAnswerPart {
  count: number;
  kind: "kubelet-answer";
  lines: number;
  path: string;
  t_ns: number;
}
/**
 * The certificate that a kubelet shows to the API.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ClientCertificatePart".
 */
export interface ClientCertificatePart {
  expires_ns: number;
  groups: string[];
  kind: "client-certificate";
  renewed_ns: number | null;
  server: string;
  user: string;
}
/**
 * The devices that plugins and DRA drivers offer to a kubelet.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DevicesPart".
 */
export interface DevicesPart {
  count: number;
  devices: DeviceView[];
  kind: "devices";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DeviceView".
 */
export interface DeviceView {
  dra: boolean;
  healthy: boolean;
  name: string;
  resource: string;
  uid: string;
  unknown: boolean;
}
/**
 * What NetworkPolicies last decided about a Pod's connections: drops first, then the newest.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PolicyDecisionsPart".
 */
export interface PolicyDecisionsPart {
  decisions: PolicyDecisionView[];
  kind: "policy-decisions";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PolicyDecisionView".
 */
export interface PolicyDecisionView {
  allowed: boolean;
  destination: string;
  direction: string;
  other: string;
  policies: string[];
  reason: Words | string;
  t_ns: number;
}
/**
 * All control loops of a process, also those that have had nothing to do.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LoopsPart".
 */
export interface LoopsPart {
  kind: "loops";
  loops: LoopView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LoopView".
 */
export interface LoopView {
  compares: Words | string;
  name: string;
  watches: string[];
}
/**
 * The zones as the node lifecycle controller judges them.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ZonesPart".
 */
export interface ZonesPart {
  controller: string;
  kind: "zones";
  zones: ZoneView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ZoneView".
 */
export interface ZoneView {
  eviction_period_ns: number;
  name: string;
  not_ready: number;
  ready: number;
  state: string;
}
/**
 * The last questions that a CoreDNS has answered, newest first. A repeated question is listed once.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NamesPart".
 */
export interface NamesPart {
  kind: "names";
  names: NameView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NameView".
 */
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DashboardPart".
 */
export interface DashboardPart {
  kind: "dashboard";
  pages: DashboardPageView[];
  port: number;
  secure: boolean;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DashboardPageView".
 */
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TargetsPart".
 */
export interface TargetsPart {
  jobs: ScrapeJobView[];
  kind: "targets";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ScrapeJobView".
 */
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NotificationsPart".
 */
export interface NotificationsPart {
  kind: "notifications";
  notifications: NotificationView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NotificationView".
 */
export interface NotificationView {
  names: string[];
  receiver: string;
  status: string;
  summary: string;
  t_ns: number;
}
/**
 * Whether it runs is in its `HostRecord`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CloudMachinePart".
 */
export interface CloudMachinePart {
  external_ip: string;
  ip: string;
  kind: "cloud-machine";
  machine_type: string;
  name: string;
  zone: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CloudBalancerPart".
 */
export interface CloudBalancerPart {
  ips: string[];
  kind: "cloud-balancer";
  nodes: string[];
  ports: number[];
  service: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CloudRoutePart".
 */
export interface CloudRoutePart {
  cidr: string;
  kind: "cloud-route";
  node: string;
}
/**
 * Random faults, drawn from a seed, until chaos is stopped.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ChaosRecord".
 */
export interface ChaosRecord {
  faults: number;
  id: "chaos";
  seed: number;
  type: "chaos";
  wild: boolean;
}
/**
 * A fault that is there now. GET /api/faults says what it is called and what undoes it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FaultRecord".
 */
export interface FaultRecord {
  arguments: {
    [k: string]: string | boolean | number | string[][];
  };
  fault: string;
  id: string;
  subject: string;
  type: "fault";
}
/**
 * Ports and timeouts of the cluster's components.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SettingsRecord".
 */
export interface SettingsRecord {
  api_port: number;
  check_every_ns: number;
  check_fall: number;
  check_rise: number;
  etcd_election_ns: number;
  etcd_heartbeat_ns: number;
  etcd_port: number;
  id: "settings";
  lease_renew_ns: number;
  node_grace_ns: number;
  type: "settings";
}
/**
 * Something that the cluster currently does not do, and why.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "OutageRecord".
 */
export interface OutageRecord {
  id: string;
  is_of_drain: boolean;
  kind: "api" | "entry" | "quorum" | "scheduler" | "controllers" | "eviction";
  type: "outage";
  what: Words;
  why: Words;
}
/**
 * curl, wget or load generators keep sending requests.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LoadRecord".
 */
export interface LoadRecord {
  id: string;
  server: string;
  type: "load";
  until_ns: number;
}
/**
 * `state` "copy": this run is a copy in which the goal `tried` was tried.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExerciseRecord".
 */
export interface ExerciseRecord {
  allowed: (("why" | "pictures") | ("faults" | "repair" | "images"))[];
  begun_ns: number;
  debrief: Debrief | null;
  exercise: string;
  goals: GoalView[];
  has_hint: boolean;
  has_variants: boolean;
  hints: Words[];
  hints_used: number;
  id: string;
  last_action: StudentAction | null;
  next_hint_solves: boolean;
  passed_ns: number | null;
  rules: RuleView[];
  setback: Setback | null;
  show: ("applications" | "nodes" | "overview" | "machines") | null;
  state: "working" | "passed" | "copy";
  step: number;
  steps: number;
  task: Words;
  title: Words;
  tried: string;
  type: "exercise";
  worked: WorkedPart[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Debrief".
 */
export interface Debrief {
  fault: StoryLine[];
  repair: RepairStep[];
  text: Words;
}
/**
 * An action of the student, or a goal that was met.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RepairStep".
 */
export interface RepairStep {
  action: string;
  goal: Words | null;
  t_ns: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "GoalView".
 */
export interface GoalView {
  expected: Words;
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StudentAction".
 */
export interface StudentAction {
  t_ns: number;
  text: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RuleView".
 */
export interface RuleView {
  is_broken: boolean;
  text: Words;
}
/**
 * A rule was broken, or a goal that was met is not any more. `action`: what did it, if a student's action did.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Setback".
 */
export interface Setback {
  action: StudentAction | null;
  kind: "rule" | "goal";
  t_ns: number;
  text: Words;
}
/**
 * A part of the worked solution.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WorkedPart".
 */
export interface WorkedPart {
  run: string;
  say: Words;
}
/**
 * A step that the student has reached.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ChapterStepRecord".
 */
export interface ChapterStepRecord {
  began_ns: number;
  commands: string[];
  damage: ChapterDamage | null;
  details: ("labels" | "node" | "image" | "address" | "namespace" | "config" | "resources" | "access" | "disks")[];
  found: Words | null;
  has_hint: boolean;
  hides_waits: boolean;
  hints: Words[];
  id: string;
  is_checking: boolean;
  may_skip: boolean;
  next_hint_solves: boolean;
  number: number;
  prediction: PredictionView | null;
  remark: Words | null;
  say: Words;
  show: ("applications" | "nodes" | "overview" | "machines") | null;
  skip_s: number;
  solution: string[];
  state: "preparing" | "asking" | "working" | "done";
  step: string;
  task: Words | null;
  then: Words | null;
  type: "chapter-step";
}
/**
 * Why the rest of a chapter no longer works, and the last step at whose start it did.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ChapterDamage".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PredictionView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DetailsRecord".
 */
export interface DetailsRecord {
  id: string;
  lines: {
    [k: string]: string[];
  };
  namespaces: string[];
  related: RelatedObject[];
  type: "details";
}
/**
 * An object that the Applications do not draw by themselves. `users`: the addresses of those that refer to it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RelatedObject".
 */
export interface RelatedObject {
  address: string;
  is_missing: boolean;
  kind: string;
  lines: string[];
  name: string;
  namespace: string;
  users: string[];
}
/**
 * An important event on the timeline. The page has a sentence for each kind.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Mark".
 */
export interface Mark {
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
  over: number[];
  prominent: boolean;
  subject: string;
  t_ns: number;
}
/**
 * One message over one link, drawn from `source` to `target` between sent_ns and arrives_ns.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "MessageView".
 */
export interface MessageView {
  arrives_ns: number;
  cause: number;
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "MessageOutcome".
 */
export interface MessageOutcome {
  arrives_ns: number | null;
  message: number;
  reason: Words | string;
  state: "dropped" | "delayed";
  t_ns: number;
  where: "source" | "link" | "target";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Pace".
 */
export interface Pace {
  every_message: boolean;
  factor: number;
  focus: number | null;
  frame_ms: number;
  mode: "cinematic" | "real-time" | "fastest";
  most_rate: number | null;
  paused: boolean;
  rate: number;
  waiting_requests: number;
}
/**
 * A piece of the playback: the page shows virtual time from_ns to to_ns in wall_ms.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PlaybackSegment".
 */
export interface PlaybackSegment {
  from_ns: number;
  to_ns: number;
  wall_ms: number;
}
/**
 * POST /api/lesson/boot: a section that shows a cluster's file beside what it creates.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BootRequest".
 */
export interface BootRequest {
  text: string;
}
/**
 * For a page that is away: the branches that are everybody's or its person's, whenever they have changed.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BranchList".
 */
export interface BranchList {
  branches: BranchView[];
  type: "branches";
}
/**
 * POST /api/branch: renames a branch, closes it, or connects real clients to it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BranchRequest".
 */
export interface BranchRequest {
  action: "rename" | "close" | "attach";
  id: string;
  name?: string;
}
/**
 * POST /api/browser/branch?branch=, with a `JoinRequest`: the run up to that instant, as the text of a file. It is
 * "" if only a server can play it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BrowserBranch".
 */
export interface BrowserBranch {
  text: string;
}
/**
 * An exercise without its solutions. `attempt` and `progress`: "" if the student has not begun it. `is_held`: the
 * attempt is that of the browser which asks, so that this may know more of it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BrowserTask".
 */
export interface BrowserTask {
  attempt: string;
  exercise: string;
  is_held: boolean;
  progress: string;
}
/**
 * POST /api/browser/task, which changes nothing and answers with a `BrowserTask`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "BrowserTaskRequest".
 */
export interface BrowserTaskRequest {
  exercise: string;
  holder: string;
}
/**
 * POST /api/chaos: faults that come by themselves, or their end.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ChaosRequest".
 */
export interface ChaosRequest {
  on: boolean;
  seed?: number;
  wild?: boolean;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ChapterView".
 */
export interface ChapterView {
  from_ns: number;
  number: number;
  to_ns: number;
}
/**
 * A cell of the grid. `finding` is the number of the finding that explains it, or 0.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CheckCellView".
 */
export interface CheckCellView {
  effect: EffectView;
  finding: number;
  watch: FailureToWatch | null;
}
/**
 * What a failure does to a Service. `span_ns` is None if the effect never ends.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EffectView".
 */
export interface EffectView {
  label: Words | string;
  length: Words | string;
  span_ns: number | null;
  state: "ok" | "not-tried" | "stand-in" | "unknown" | "partly" | "ends" | "stuck" | "needs" | "down";
}
/**
 * A failure to play on the page. The run opens `skip_s` seconds after the failure begins.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FailureToWatch-Output".
 */
export interface FailureToWatch {
  failure: string;
  placement: number;
  skip_s: number;
  title: Words | string;
}
/**
 * A tested fix. `tried_in` is the kind of failure that `before` and `after` describe, and `text` holds the patches
 * as YAML.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CheckFixView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FixToApply".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CheckNews".
 */
export interface CheckNews {
  text: Words | string;
  type: "progress" | "error" | "run";
}
/**
 * A report, which is provisional until `is_final` is set. `kinds` holds the column titles, `coverage` counts the
 * files and objects, and `irrelevant` summarizes those that do not affect availability.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CheckReportView".
 */
export interface CheckReportView {
  assumptions: (Words | string)[];
  coverage: (Words | string)[];
  failures: number;
  findings: FindingView[];
  irrelevant: (Words | string)[];
  is_final: boolean;
  kinds: (Words | string)[];
  nodes: number;
  placements: number;
  rows: CheckRowView[];
  type: "report";
  unchecked: UncheckedView[];
  workloads: number;
}
/**
 * A finding. Its number may change while the check runs, but its cause, subject and aspect identify it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FindingView".
 */
export interface FindingView {
  accepted: string;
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
  watch: FailureToWatch | null;
}
/**
 * One step in the story of an outage.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FindingStepView".
 */
export interface FindingStepView {
  at_ns: number | null;
  text: Words | string;
}
/**
 * The row of a Service, Ingress or route. If it was not checked, `problem` says why and there are no cells.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CheckRowView".
 */
export interface CheckRowView {
  cells: CheckCellView[];
  problem: Words | string;
  service: string;
}
/**
 * Something that was not checked. `command` is a shell command that would check it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "UncheckedView".
 */
export interface UncheckedView {
  command: string;
  place: string;
  reason: Words | string;
  subject: Words | string;
}
/**
 * A request to check files, or the demo shop if `is_example` is set. With `watch`, nothing is checked, and the
 * answer is a run in which that failure happens.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CheckRequest".
 */
export interface CheckRequest {
  applied?: FixToApply[];
  files: DroppedFile[];
  is_example?: boolean;
  name: string;
  watch?: FailureToWatch1 | null;
}
/**
 * An input file. `is_found` means that it was found in a folder rather than chosen by name.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DroppedFile".
 */
export interface DroppedFile {
  is_found: boolean;
  name: string;
  text: string;
}
/**
 * A failure to play on the page. The run opens `skip_s` seconds after the failure begins.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FailureToWatch-Input".
 */
export interface FailureToWatch1 {
  failure: string;
  placement: number;
  skip_s?: number;
  title: Words | string;
}
/**
 * GET /api/class, and the answer to the requests below it. POST /api/class/list has a CSV file as its body.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ClassView".
 */
export interface ClassView {
  exams: ExamRoster[];
  problem: Words | null;
  students: ListedStudentView[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExamRoster".
 */
export interface ExamRoster {
  id: string;
  is_open: boolean;
  points: number;
  rows: SittingRow[];
  title: Words;
}
/**
 * A student's last sitting of an exam. `student`: the number in the roster; 0 before the first task.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SittingRow".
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
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ListedStudentView".
 */
export interface ListedStudentView {
  code: string;
  has_entered: boolean;
  name: string;
  student_id: string;
}
/**
 * GET /api/raft/losses, one of its list: an experiment in which a separate cluster loses one member after the other
 * until it has no quorum. Times count from the start of the experiment.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ClusterLosses".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LossMoment".
 */
export interface LossMoment {
  at_ns: number;
  roles: ("follower" | "pre-candidate" | "candidate" | "leader" | "down")[];
}
/**
 * POST /api/access/code: a student's personal code.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CodeRequest".
 */
export interface CodeRequest {
  code: string;
}
/**
 * The answer. `code` 0: the cluster did not answer in time.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ComposedReply".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ComposedRequest".
 */
export interface ComposedRequest {
  body?: string;
  groups?: string;
  name?: string;
  namespace?: string;
  resource: string;
  subresource?: string;
  user: string;
  verb: "get" | "list" | "watch" | "create" | "update" | "patch" | "delete" | "deletecollection";
}
/**
 * GET /api/atlas: a concept of the lecture, and the scene that shows it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ConceptView".
 */
export interface ConceptView {
  id: string;
  page: string;
  scene: string;
  scene_title: Words;
  step: string;
  text: Words;
  title: Words;
}
/**
 * A field that both the text and another user have changed.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ConflictView".
 */
export interface ConflictView {
  by: string;
  path: string;
  revision: number;
  theirs: string;
}
/**
 * POST /api/control: the clock's buttons.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ControlRequest".
 */
export interface ControlRequest {
  action: "play" | "pause" | "step" | "mode" | "factor" | "focus" | "skip";
  every_message?: boolean | null;
  factor?: number | null;
  flow?: number | null;
  mode?: ("cinematic" | "real-time" | "fastest") | null;
  step?: ("event" | "message" | "milestone" | "story") | null;
}
/**
 * POST /api/lesson/copy: a paused branch at the end of a prepared step, or at `t_ns` within it. Each `holder` has
 * one; without `run` it is closed.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CopyRequest".
 */
export interface CopyRequest {
  holder: string;
  key?: string;
  run?: string;
  t_ns?: number | null;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CourseChapter".
 */
export interface CourseChapter {
  id: string;
  minutes: number;
  questions: ReviewQuestion[];
  text: Words;
  title: Words;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ReviewQuestion".
 */
export interface ReviewQuestion {
  ask: Words;
  options: ReviewOption[];
  step: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ReviewOption".
 */
export interface ReviewOption {
  text: Words;
  why: Words;
}
/**
 * GET /api/courses gives a list of these, with the built-in one last.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "CourseView".
 */
export interface CourseView {
  chapters: CourseChapter[];
  glossary: TermView[];
  id: string;
  text: Words;
  title: Words;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TermView".
 */
export interface TermView {
  id: string;
  name: Words;
  sketch: Words;
  text: Words;
}
/**
 * What a scheduling cycle decided about a Pod, and why.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DecisionView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DeleteRequest".
 */
export interface DeleteRequest {
  name: string;
  namespace?: string;
  resource: string;
}
/**
 * `answers`: [path, status, body]. `missing`: how many more were left out. `share`: of the work, from 0 to 1.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DetailsReply".
 */
export interface DetailsReply {
  answers: unknown[][];
  is_over: boolean;
  kind: "stories" | "flows" | "objects" | "lists" | "pictures" | "messages" | "events" | "heartbeats";
  missing: number;
  share: number;
}
/**
 * POST /api/details: the next answers that the page may need about the recording between two instants, the most
 * important first. `full`: the kinds for which the page has no more room.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DetailsRequest".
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
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "DetourView".
 */
export interface DetourView {
  scene: string;
  section: number | null;
  title: Words;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ErrorDetail".
 */
export interface ErrorDetail {
  field: string;
  message: string;
  told: Words | string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ErrorReply".
 */
export interface ErrorReply {
  error: ErrorDetail;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EventBrief".
 */
export interface EventBrief {
  event: number;
  protocol:
    ("api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp") | null;
  source: string;
  t_ns: number;
  target: string;
  title: Words | string;
  type: string;
}
/**
 * A Kubernetes Event about the object.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EventLine".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EventPage".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EventRow".
 */
export interface EventRow {
  event: number;
  flow: number;
  message: number;
  part: string;
  protocol:
    ("api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp") | null;
  quiet: boolean;
  source: string;
  t_ns: number;
  target: string;
  title: Words | string;
  type: string;
}
/**
 * GET /api/event/<id>: one trace event, why it happened and what it caused.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "EventView".
 */
export interface EventView {
  answer: EventBrief | null;
  causes: EventBrief[];
  effects: EventBrief[];
  event: number;
  fields: {
    [k: string]: unknown;
  };
  flow: number;
  latency_ns: number | null;
  layers: Layer[];
  skipped: number;
  source: string;
  t_ns: number;
  title: Words | string;
  type: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Layer".
 */
export interface Layer {
  facts: Fact[];
  name: "link" | "connection" | "way" | "call" | "content";
}
/**
 * One fact about a layer. The page has a text for the key.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Fact".
 */
export interface Fact {
  event: number | null;
  key: string;
  ns: number | null;
  text: string;
}
/**
 * A timed set of exercises. `left_s`: when this was sent; None before it has begun, 0 when it is over.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExamView".
 */
export interface ExamView {
  branches: string[];
  exercises: ExerciseCard[];
  has_one_sitting: boolean;
  hides_checks: boolean;
  id: string;
  is_open: boolean;
  is_time_up: boolean;
  left_s: number | null;
  minutes: number;
  pass_mark: number;
  runs_on: boolean;
  title: Words;
}
/**
 * An exercise, and how far the person who asks has come in their best attempt.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExerciseCard".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExerciseList".
 */
export interface ExerciseList {
  chapters: ExerciseCard[];
  exams: ExamView[];
  exercises: ExerciseCard[];
  student: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExerciseReply".
 */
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExerciseRequest".
 */
export interface ExerciseRequest {
  action: "prepare" | "open" | "restart" | "vary" | "undo" | "copy" | "begin-exam" | "end-exam";
  exam?: string;
  exercise?: string;
  goal?: string;
  t_ns?: number;
}
/**
 * `id`: the exercise's, or EXAM/EXERCISE for the task of an exam, whose title is `exam`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExerciseRoster".
 */
export interface ExerciseRoster {
  exam: Words | null;
  goals: RosterGoal[];
  id: string;
  rows: RosterRow[];
  title: Words;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RosterGoal".
 */
export interface RosterGoal {
  id: string;
  met: number;
  stuck: number;
  text: Words;
}
/**
 * `student`: a number, never a name. `branch`: "" while its run has no process on the server.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RosterRow".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExplainReply".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ExplainedPod".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FixView".
 */
export interface FixView {
  changes: RemedyView[];
  commands: string[];
  edits: ObjectEdit[];
  node: string;
}
/**
 * One object before and after; `new` is null where it is removed, `old` where it is created.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ObjectEdit".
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
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PluginTime".
 */
export interface PluginTime {
  calls: number;
  ns: number;
  plugin: string;
  point: string;
}
/**
 * An argument as POST /api/fault takes it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FaultArgument".
 */
export interface FaultArgument {
  kind: "name" | "time" | "share" | "flag" | "text" | "groups";
  least: number | null;
  most: number | null;
  name: string;
  required: boolean;
  steps: number[];
}
/**
 * GET /api/faults: a fault or a repair. In its texts {subject} is what it hits.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FaultDefinition".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FaultVariant".
 */
export interface FaultVariant {
  action: Words;
  arguments: {
    [k: string]: string;
  };
}
/**
 * POST /api/fault: a fault or a repair by its name, with its arguments beside it. GET /api/faults lists them.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FaultRequest".
 */
export interface FaultRequest {
  fault: string;
  [k: string]: unknown;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FigureVersion".
 */
export interface FigureVersion {
  at_ms: number;
  figure: Figure;
}
/**
 * GET /api/flow/<flow>: the messages and decisions of a flow in order, without heartbeats.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "FlowReply".
 */
export interface FlowReply {
  flow: FlowRecord;
  steps: EventBrief[];
}
/**
 * POST /api/fork?branch=: a new branch from a past instant of another.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ForkRequest".
 */
export interface ForkRequest {
  name?: string;
  run?: string;
  t_ns: number;
}
/**
 * A rule that somebody has: GET /api/rights.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "GrantedRule".
 */
export interface GrantedRule {
  authorizer: string;
  names: string[];
  resources: string[];
  servers: string[];
  source: string;
  verbs: string[];
}
/**
 * `code`: for the link #/hand-in/CODE; "" if that would be too long.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "HandInReply".
 */
export interface HandInReply {
  code: string;
  text: string;
}
/**
 * POST /api/exercises/hand-in: all attempts of this person, or those of an exam.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "HandInRequest".
 */
export interface HandInRequest {
  exam?: string;
  name: string;
}
/**
 * Page to server, first frame: the last frame that it has, to continue after a lost connection.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Hello".
 */
export interface Hello {
  branch?: string;
  is_away?: boolean;
  packs?: boolean;
  run?: string | null;
  seq?: number | null;
  type?: "hello";
}
/**
 * POST /api/exercise/help, in the attempt's branch: the next hint, or an aid.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "HelpRequest".
 */
export interface HelpRequest {
  aid?: ("why" | "pictures") | null;
}
/**
 * POST /api/access/branch?branch=: a branch of one's own from another; without `t_ns` from its present.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "JoinRequest".
 */
export interface JoinRequest {
  name: string;
  run?: string;
  t_ns?: number | null;
}
/**
 * POST /api/etcd/join: the machine that was started, and the flow that follows from it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Joined".
 */
export interface Joined {
  flow: number;
  host: string;
}
/**
 * GET /api/keywords: a keyword of the lecture, and the ids of its concepts.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "KeywordView".
 */
export interface KeywordView {
  concepts: string[];
  group: Words;
  id: string;
  title: Words;
}
/**
 * A kind that the API server serves.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "KindView".
 */
export interface KindView {
  api_version: string;
  columns: string[];
  kind: string;
  namespaced: boolean;
  resource: string;
  short: string;
  wide_columns: string[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LectureStep".
 */
export interface LectureStep {
  event: number;
  number: number;
}
/**
 * POST /api/lessons: adds a lesson to the list.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LessonFileRequest".
 */
export interface LessonFileRequest {
  text: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LessonList".
 */
export interface LessonList {
  has_votes: boolean;
  lessons: LessonView[];
}
/**
 * GET /api/lessons
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LessonView".
 */
export interface LessonView {
  course: boolean;
  exam: boolean;
  exercise: string;
  id: string;
  parts: PartView[];
  questions: number;
  scene: string;
  steps: number;
  text: Words;
  title: Words;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PartView".
 */
export interface PartView {
  first: number;
  has_opening: boolean;
  minutes: number;
  summary: Words[];
  title: Words;
}
/**
 * POST /api/lesson. `number` is a part (start, part), an option (branch), a row (try, look, guess), or one of the
 * part's detours (detour without `id`).
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LessonRequest".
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
    | "seek";
  alone?: boolean;
  column?: number;
  /**
   * @maxItems 4
   */
  hands?: number[];
  id?: string;
  ms?: number | null;
  number?: number;
  plays?: boolean;
  step?: number | null;
  t_ns?: number | null;
  text?: string;
}
/**
 * GET /api/lesson/script: all of a lesson that is known without playing it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LessonScript".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ScriptLink".
 */
export interface ScriptLink {
  at: number;
  section: number | null;
  step: number;
}
/**
 * What plays on one cluster. Captions before `first` are preparation.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ScriptSection".
 */
export interface ScriptSection {
  captions: number;
  explanations: Words[];
  first: number;
  key: string;
  notes: Words[];
  places: string[];
  title: Words;
}
/**
 * A caption of a lesson. `number`: its place among the captions of its section.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ScriptStep".
 */
export interface ScriptStep {
  branches: (number | null)[];
  caption: Words;
  exercise: string;
  explanation: Words | null;
  notes: Words;
  number: number;
  part: number;
  question: QuestionView | null;
  section: number;
  table: TableView | null;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "QuestionView".
 */
export interface QuestionView {
  ask: Words;
  count: number;
  id: string;
  options: OptionView[];
  phase: "voting" | "closed" | "playing" | "answered";
  round: number;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "OptionView".
 */
export interface OptionView {
  has_branch: boolean;
  right: boolean | null;
  text: Words;
  votes: number[];
  why: Words | null;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TableView".
 */
export interface TableView {
  columns: Words[];
  rows: TableRowView[];
  title: Words;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TableRowView".
 */
export interface TableRowView {
  guesses: (boolean | null)[];
  is_tried_now: boolean;
  lasted_s: number[];
  reasons: Words[];
  results: boolean[];
  title: Words;
}
/**
 * GET /api/lesson. Pages get it over the websocket when it changes, and when they connect during a lesson.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LessonState".
 */
export interface LessonState {
  playing: PlayingLesson | null;
  type: "lesson";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PlayingLesson".
 */
export interface PlayingLesson {
  alone: boolean;
  away: Words | null;
  branch: string;
  caption: Words;
  desk: PresenterDesk | null;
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PresenterDesk".
 */
export interface PresenterDesk {
  detours: DetourView[];
  explanation: Words | null;
  next: Words | null;
  notes: Words;
  pages: number;
  split: number[][];
  used_s: number | null;
}
/**
 * The prepared step that pages play, and from where.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ShownStep".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StepAddress".
 */
export interface StepAddress {
  key: string;
  step: number;
}
/**
 * GET /api/logs: one page, oldest first.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LogPage".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "LogRow".
 */
export interface LogRow {
  event: number;
  flow: number;
  kind: "line" | "state";
  level: string;
  source: string;
  stamp: string;
  t_ns: number;
  text: Words | string;
  type: string;
}
/**
 * GET /api/manifest: the objects that scheduling depends on, as YAML documents.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ManifestReply".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "MetricsReply".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "NewCodeRequest".
 */
export interface NewCodeRequest {
  student_id: string;
}
/**
 * GET /api/object/history: versions, the newest first.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ObjectHistory".
 */
export interface ObjectHistory {
  more: boolean;
  versions: VersionView[];
  whole_from_ns: number;
}
/**
 * One version of an object.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "VersionView".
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
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "WriterView".
 */
export interface WriterView {
  agent: string;
  component: string;
  event: number;
  user: string;
}
/**
 * GET /api/objects: the objects that existed at an instant.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ObjectList".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ObjectRow".
 */
export interface ObjectRow {
  cells: string[];
  changed_ns: number;
  created_ns: number;
  deleting: boolean;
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
  wide: (string | AgeCell)[];
}
/**
 * GET /api/object: an object as it was at an instant, or in a version.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ObjectReply".
 */
export interface ObjectReply {
  events: EventLine[];
  family: Relative[];
  latest: boolean;
  more_family: number;
  object: {
    [k: string]: unknown;
  };
  observed: ObservationView[];
  revision: number;
  rollout: RolloutView | null;
  standing: StatusRow[];
  t_ns: number;
  text: string;
}
/**
 * An object in a tree of owners.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Relative".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ObservationView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RolloutView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RevisionView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StatusRow".
 */
export interface StatusRow {
  actual: string;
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
  name: string;
  state: "good" | "bad" | "moving" | "unknown";
  wanted: string;
  wanted_count: number | null;
  why: string;
}
/**
 * GET /api/actions has one for each subject that exists, and one for the workload that owns it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "OfferGroup".
 */
export interface OfferGroup {
  has_gpu: boolean;
  kind: string;
  name: string;
  of: string;
  offers: ActionOffer[];
  running: RunningAction[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RunningAction".
 */
export interface RunningAction {
  label: Words;
  number: number;
}
/**
 * POST /api/class/exam. Closing an exam ends the time of all who are taking it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "OpenExamRequest".
 */
export interface OpenExamRequest {
  exam: string;
  is_open: boolean;
}
/**
 * POST /api/open: opens a run from its link (the part after "run=") or its file.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "OpenRequest".
 */
export interface OpenRequest {
  is_cluster?: boolean;
  text: string;
}
/**
 * One of a flow's main messages, or (without a protocol) something that one component does.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "OutlineEntry".
 */
export interface OutlineEntry {
  event: number;
  failed: boolean;
  is_answer: boolean;
  label: Words | string;
  protocol:
    ("api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp") | null;
  shown_ns: number;
  source: string;
  target: string;
}
/**
 * GET /api/lesson/vote: this device's option in each round of the current question.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "OwnVotes".
 */
export interface OwnVotes {
  options: (number | null)[];
  question: string;
}
/**
 * Page to server: whether the page is visible, and whether it slows down for the run's moments by itself.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PageVisibility".
 */
export interface PageVisibility {
  animates?: boolean;
  seen: boolean;
  type?: "seen";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PictureSubject".
 */
export interface PictureSubject {
  id: string;
  title: Words | string;
}
/**
 * GET /api/pictures: a picture, and what it can show in this cluster now.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PictureView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PodCreation".
 */
export interface PodCreation {
  pod: string;
  steps: LectureStep[];
}
/**
 * Why `kubectl logs` would fail.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PodLogFailure".
 */
export interface PodLogFailure {
  message: string;
  pod: string;
  reason: Words | string;
}
/**
 * A line that a container has printed.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PodLogLine".
 */
export interface PodLogLine {
  pod: string;
  t_ns: number;
  text: string;
}
/**
 * GET /api/object/logs: the newest lines of a Pod, or of a workload's Pods merged by time.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PodLogs".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Preparation".
 */
export interface Preparation {
  all: number;
  done: number;
}
/**
 * POST /api/lesson/prepare: prepares a lesson in the background, from one of its steps on.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PrepareRequest".
 */
export interface PrepareRequest {
  id: string;
  step?: number;
}
/**
 * GET /api/prepared/KEY/STEP, as gzip: one caption of a section. Its batches continue those of the step before.
 * GET /api/prepared/KEY/STEP-details has what the page may ask about it, as a list of [path, status, answer].
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PreparedStep".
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
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RecordSnapshot".
 */
export interface RecordSnapshot {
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
  type: "snapshot";
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RunInfo".
 */
export interface RunInfo {
  branch: string;
  cluster: string;
  digest: string;
  epoch_s: number;
  horizon_ns: number;
  id: string;
  kinds: {
    [k: string]: string;
  };
  kubernetes: string;
  process: number;
  seed: number;
  version: string;
}
/**
 * What the presenter looks at. POST /api/access/view sends it, and all pages get it over the websocket.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "PresenterView".
 */
export interface PresenterView {
  branch: string;
  route: string;
  step: string;
  story: string;
  story_step: number;
  t_ns: number | null;
  type: "presenter";
}
/**
 * POST /api/record: what was done in a run, as the text of a lesson.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RecordRequest".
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
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RecordedStep".
 */
export interface RecordedStep {
  say: string;
  subject: string;
  t_ns: number;
  view: string;
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RecordedLesson".
 */
export interface RecordedLesson {
  text: string;
}
/**
 * GET /api/recording: the chapters of a run's recording, oldest first. GET /api/recording/<number>: one of them,
 * {"snapshot": Snapshot, "batches": [Batch, ...]}.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RecordingIndex".
 */
export interface RecordingIndex {
  chapters: ChapterView[];
  now_ns: number;
}
/**
 * POST /api/scene/rehearse: how far the section has been played.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Rehearsal".
 */
export interface Rehearsal {
  is_over: boolean;
  problem: Words | null;
  results: {
    [k: string]: boolean[];
  };
}
/**
 * POST /api/lesson/rehearsal: prepares a section of a script in a branch, which is the reply. POST
 * /api/lesson/rehearsal/end?branch= deletes it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RehearsalRequest".
 */
export interface RehearsalRequest {
  id: string;
  section: number;
}
/**
 * POST /api/repeat: faults and drains, each at its time from now.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RepeatRequest".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RequestBody".
 */
export interface RequestBody {
  text: string;
}
/**
 * POST /api/exercises/resume: continues the attempts of a hand-in's file or code. Answers with `ExerciseList`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ResumeRequest".
 */
export interface ResumeRequest {
  text: string;
}
/**
 * GET /api/roster: the exercises that students have begun, the one with the most at work first.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Roster".
 */
export interface Roster {
  exercises: ExerciseRoster[];
}
/**
 * GET /api/run: the run as a link and as a file.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RunLink".
 */
export interface RunLink {
  code: string;
  code_bytes: number;
  digest: string;
  inputs: number;
  now_ns: number;
}
/**
 * GET /api/runs, and the answer to POST /api/runs: the latest run first.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RunList".
 */
export interface RunList {
  bytes: number;
  most_bytes: number;
  runs: StoredRun[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StoredRun".
 */
export interface StoredRun {
  actions: number;
  branch: string | null;
  busy: boolean;
  bytes: number;
  cluster: string;
  created_s: number;
  damaged: boolean;
  id: string;
  message: Words | string;
  name: string;
  named: boolean;
  now_ns: number;
  seed: number;
  version: string;
}
/**
 * POST /api/run: starts another run.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RunRequest".
 */
export interface RunRequest {
  seed: number;
}
/**
 * POST /api/runs: opens an earlier run as a branch, names it, or deletes it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "RunsRequest".
 */
export interface RunsRequest {
  action: "open" | "rename" | "delete";
  id: string;
  name?: string;
}
/**
 * POST /api/scale
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ScaleRequest".
 */
export interface ScaleRequest {
  name: string;
  namespace: string;
  replicas: number;
}
/**
 * POST /api/scene: plays a scene. `name`: of its branch, if it needs one. `presented`: the clock pauses at every
 * caption until POST /api/scene/next.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SceneRequest".
 */
export interface SceneRequest {
  id: string;
  name?: string;
  presented?: boolean;
}
/**
 * GET /api/scenes
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SceneView".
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
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SchemaReply".
 */
export interface SchemaReply {
  root: string;
  schemas: {
    [k: string]: unknown;
  };
}
/**
 * POST /api/access/presenter: the secret of the private address that the server printed.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SecretRequest".
 */
export interface SecretRequest {
  secret: string;
}
/**
 * GET /api/sequence/<flow>?after=<event>: the steps after an event, without heartbeats; all other fields are
 * complete.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SequenceReply".
 */
export interface SequenceReply {
  flow: FlowRecord;
  more: boolean;
  opened: SequenceStep[];
  outcomes: MessageOutcome[];
  outline: OutlineEntry[];
  pods: PodCreation[];
  steps: SequenceStep[];
  upto: number;
  whole: boolean;
}
/**
 * A message, or (part "act") an action or decision of one component.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SequenceStep".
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
    ("api" | "watch" | "etcd" | "raft" | "cri" | "cni" | "csi" | "image" | "traffic" | "dns" | "probe" | "tcp") | null;
  source: string;
  t_ns: number;
  target: string;
  type: string;
}
/**
 * The branches whose processes do not answer now. It comes from the server: such a run sends no batches.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "SilentBranches".
 */
export interface SilentBranches {
  branches: string[];
  type: "silent";
}
/**
 * POST /api/roster/show: replays an attempt from a browser for the projector. Answers with an `ExerciseReply`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "ShowStudentRequest".
 */
export interface ShowStudentRequest {
  exercise: string;
  student: number;
}
/**
 * POST /api/exercise/step, in the attempt's branch. It is ignored unless the student is at step `number`.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "StepRequest".
 */
export interface StepRequest {
  action: "next" | "predict" | "hint";
  number: number;
  option?: number;
}
/**
 * GET /api/story/flow/<flow> and GET /api/story/why: at most ten lines, oldest first.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Story".
 */
export interface Story {
  answer: Words | null;
  lines: StoryLine[];
  title: Words | string;
  tone:
    "plain" | "ok" | "wait" | "bad" | "unknown" | "leader" | "blue" | "teal" | "green" | "violet" | "orange" | "pink";
}
/**
 * Somebody whom a binding names: GET /api/rights/subjects.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "Subject".
 */
export interface Subject {
  bindings: string[];
  groups: string[];
  kind: "User" | "Group" | "ServiceAccount";
  name: string;
  namespace: string;
  user: string;
}
/**
 * POST /api/raft/timing: heartbeat and election timeout of one etcd member, or of all.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TimingRequest".
 */
export interface TimingRequest {
  component?: string | null;
  election_ms: number;
  heartbeat_ms: number;
}
/**
 * ``results`` is empty if the cluster has not answered in time; its clock may be paused.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TryReply".
 */
export interface TryReply {
  results: TryResult[];
}
/**
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TryResult".
 */
export interface TryResult {
  after: string;
  before: string;
  conflicts: ConflictView[];
  merged: string;
  message: string;
  object: string;
  verb: "created" | "configured" | "unchanged" | "failed";
}
/**
 * POST /api/try: asks what applying a text would do, without doing it.
 *
 * This interface was referenced by `Records`'s JSON-Schema
 * via the `definition` "TryRequest".
 */
export interface TryRequest {
  before?: string;
  revision?: number | null;
  text: string;
}
