/**
 * Finds the sentence for a message: its key and arguments, from the message's protocol, ends and label.
 *
 * Labels come from the server: "POST pods/web-1/binding", "201 web-1", "Txn web", "AppendEntries 41–42", "RunPodSandbox".
 */
import { RUNTIMES } from '../../parts/runtimes';
import type { TextKey } from '../../text/index.svelte';
import type { MessageView } from '../../wire';

export interface Ends {
  /** Names of the processes at both ends: "kubelet", "load-balancer". */
  source: string;
  target: string;
}

export interface Hop {
  key: TextKey;
  /** Further arguments: the object, a number or the text of a response. */
  object: string;
  answer: TextKey | null;
  /** The resource as in an API path: "pods". */
  resource: string;
}

const hop = (key: TextKey, object = '', answer: TextKey | null = null, resource = ''): Hop => ({ key, object, answer, resource });

export function hopOf(message: Pick<MessageView, 'protocol' | 'label'>, ends: Ends): Hop {
  const [word = '', ...rest] = message.label.split(' ');
  const object = rest.join(' ');
  switch (message.protocol) {
    case 'api':
      if (ends.source === 'cloud-api') return hop('hop.traffic.answer', message.label);
      return /^\d{3}$/.test(word) ? answerHop(word, object, ends) : requestHop(word, object, ends);
    case 'watch':
      return hop(ends.source === 'load-balancer' ? 'hop.watch.lb' : ends.target === 'load-balancer' ? 'hop.watch.out' : 'hop.watch', object, changeKey(word));
    case 'etcd':
      return etcdHop(word, object, ends);
    case 'raft':
      return raftHop(word, object);
    case 'cri':
      return criHop(word, object, ends);
    case 'cni':
      if (!RUNTIMES.includes(ends.source)) return hop('hop.cni.done');
      return hop(word === 'DEL' ? 'hop.cni.del' : 'hop.cni', object);
    case 'csi':
      return ends.source === 'kubelet' || object !== '' || word === 'GetPluginInfo' ? hop(CSI[word] ?? 'hop.csi', object) : hop('hop.csi.done', word);
    case 'image':
      return imageHop(message.label, ends);
    case 'traffic':
      return hop(/^\d{3}$/.test(word) ? 'hop.traffic.answer' : 'hop.traffic', message.label);
    case 'dns':
      return word.endsWith('?') ? hop('hop.dns', object.replace(/\.$/, '')) : hop('hop.dns.answer', message.label);
    case 'probe':
      return hop(ends.source === 'kubelet' ? 'hop.probe' : 'hop.probe.answer', message.label);
    default:
      return hop('hop.other', message.label);
  }
}

const API = ['kube-apiserver', 'load-balancer'];

function requestHop(verb: string, path: string, ends: Ends): Hop {
  if (ends.source === 'load-balancer') return hop('hop.lb', `${verb} ${path}`);
  const parts = path.replace(' ', '/').split('/');
  if (!API.includes(ends.target)) return kubeletHop(verb, parts, path);
  const [resource = '', name = '', part = ''] = parts;
  const about = (key: TextKey) => hop(key, name, null, resource);
  if (part in PARTS) return about(PARTS[part]!);
  if (verb === 'POST') return about('hop.ask.create');
  if (verb === 'PUT' || verb === 'PATCH') return about('hop.ask.change');
  const key = ({ GET: 'hop.ask.get', WATCH: 'hop.ask.watch', DELETE: 'hop.ask.delete' } as const)[verb];
  return key ? about(key) : hop('hop.other', `${verb} ${path}`.trim());
}

/** Requests for a subresource: `pods/web-1/exec`. */
const PARTS: Record<string, TextKey> = {
  binding: 'hop.ask.bind',
  eviction: 'hop.ask.evict',
  exec: 'hop.ask.exec',
  log: 'hop.ask.log',
  scale: 'hop.ask.scale',
  status: 'hop.ask.status',
  token: 'hop.ask.token',
};

/** The kubelet has an API too: an API server sends it "POST exec/default/web-1/nginx". */
function kubeletHop(verb: string, [what = '', , pod = '']: readonly string[], path: string): Hop {
  if (what === 'exec') return hop('hop.kubelet.exec', pod, null, 'pods');
  if (what === 'containerLogs') return hop('hop.kubelet.log', pod, null, 'pods');
  return hop('hop.traffic', `${verb} ${path}`.trim());
}

const CODES = ['200', '201', '202', '401', '403', '404', '409', '410', '422', '429'];

function answerHop(code: string, object: string, ends: Ends): Hop {
  const answer = (CODES.includes(code) ? `answer.${code}` : code.startsWith('5') ? 'answer.5xx' : 'answer.other') as TextKey;
  return hop('hop.answer', object, answer);
}

function changeKey(word: string): TextKey | null {
  return ({ ADDED: 'change.ADDED', MODIFIED: 'change.MODIFIED', DELETED: 'change.DELETED', PUT: 'change.PUT', DELETE: 'change.DELETED' } as const)[word] ?? null;
}

function etcdHop(word: string, object: string, ends: Ends): Hop {
  if (ends.source === 'etcd' && ends.target === 'etcd') return hop('hop.raft', `${word} ${object}`.trim());
  if (ends.source === 'etcd') {
    const change = word === 'PUT' || word === 'DELETE' ? changeKey(word) : null;
    if (change) return hop('hop.etcd.changed', object, change);
    if (word === 'Txn') return hop(object === 'refused' ? 'hop.etcd.refused' : 'hop.etcd.stored');
    if (word === 'Range') return hop('hop.etcd.found', object);
    return hop(ETCD.test(word) ? 'hop.etcd.answer' : 'hop.failed', word);
  }
  const key = ({ Range: 'hop.etcd.read', Txn: 'hop.etcd.store', Put: 'hop.etcd.store', Watch: 'hop.etcd.watch', DeleteRange: 'hop.etcd.delete' } as const)[word];
  return hop(key ?? 'hop.etcd', key ? object : `${word} ${object}`.trim());
}

/** Names of etcd's calls; any other word is an error code. */
const ETCD = /^(Put|DeleteRange|Compact|Watch|Lease|Member|Status|Alarm|Defragment|Hash|Snapshot|Move|Auth|User|Role|Lock|Unlock|Campaign|Proclaim|Leader|Observe|Resign|Downgrade)/;

/** Between kubelet and runtime; `crictl` talks to the runtime too. */
function criHop(word: string, object: string, ends: Ends): Hop {
  if (word.endsWith('_EVENT')) return hop('hop.cri.event', '', EVENTS[word] ?? 'cri.other');
  if (ends.source === 'kubelet') return hop(CRI[word] ?? 'hop.cri', object);
  if (RUNTIMES.includes(ends.source)) return hop('hop.cri.done', word);
  return hop('hop.traffic', `${word} ${object}`.trim());
}

function raftHop(word: string, content: string): Hop {
  const object = content.replace(/ ?(refused|granted)$/, '').replace(/^term /, '');
  if (word === 'AppendEntries' && object === '') return hop('raft.AppendEntries.empty');
  if (word === 'InstallSnapshot' && object !== '') return hop('raft.InstallSnapshot.part', object);
  return hop((content.endsWith('refused') ? REFUSALS[word] : undefined) ?? RAFT[word] ?? 'hop.raft', object);
}

const REFUSALS: Record<string, TextKey> = {
  AppendReply: 'raft.AppendReply.refused',
  PreVoteReply: 'raft.PreVoteReply.refused',
  VoteReply: 'raft.VoteReply.refused',
};

const RAFT: Record<string, TextKey> = {
  Propose: 'raft.Propose',
  AppendEntries: 'raft.AppendEntries',
  AppendReply: 'raft.AppendReply',
  Heartbeat: 'raft.Heartbeat',
  HeartbeatReply: 'raft.HeartbeatReply',
  ReadIndex: 'raft.ReadIndex',
  ReadIndexReply: 'raft.ReadIndexReply',
  RequestPreVote: 'raft.RequestPreVote',
  PreVoteReply: 'raft.PreVoteReply',
  RequestVote: 'raft.RequestVote',
  VoteReply: 'raft.VoteReply',
  InstallSnapshot: 'raft.InstallSnapshot',
  SnapshotReply: 'raft.SnapshotReply',
  TransferLeader: 'raft.TransferLeader',
  TimeoutNow: 'raft.TimeoutNow',
};

const CRI: Record<string, TextKey> = {
  RunPodSandbox: 'cri.RunPodSandbox',
  StopPodSandbox: 'cri.StopPodSandbox',
  RemovePodSandbox: 'cri.RemovePodSandbox',
  ImageStatus: 'cri.ImageStatus',
  PullImage: 'cri.PullImage',
  CreateContainer: 'cri.CreateContainer',
  StartContainer: 'cri.StartContainer',
  StopContainer: 'cri.StopContainer',
  RemoveContainer: 'cri.RemoveContainer',
  ExecSync: 'cri.ExecSync',
};

const CSI: Record<string, TextKey> = {
  GetPluginInfo: 'csi.GetPluginInfo',
  GetInfo: 'csi.GetInfo',
  NodeGetInfo: 'csi.NodeGetInfo',
  NotifyRegistrationStatus: 'csi.NotifyRegistrationStatus',
  NodeGetCapabilities: 'csi.NodeGetCapabilities',
  NodeStageVolume: 'csi.NodeStageVolume',
  NodePublishVolume: 'csi.NodePublishVolume',
  NodeUnpublishVolume: 'csi.NodeUnpublishVolume',
  NodeUnstageVolume: 'csi.NodeUnstageVolume',
  CreateVolume: 'csi.CreateVolume',
  DeleteVolume: 'csi.DeleteVolume',
  ControllerPublishVolume: 'csi.ControllerPublishVolume',
  ControllerUnpublishVolume: 'csi.ControllerUnpublishVolume',
  NodeExpandVolume: 'csi.NodeExpandVolume',
  ControllerExpandVolume: 'csi.ControllerExpandVolume',
  ControllerModifyVolume: 'csi.ControllerModifyVolume',
  CreateSnapshot: 'csi.CreateSnapshot',
  DeleteSnapshot: 'csi.DeleteSnapshot',
  ListSnapshots: 'csi.ListSnapshots',
};

const EVENTS: Record<string, TextKey> = {
  CONTAINER_CREATED_EVENT: 'cri.created',
  CONTAINER_STARTED_EVENT: 'cri.started',
  CONTAINER_STOPPED_EVENT: 'cri.stopped',
  CONTAINER_DELETED_EVENT: 'cri.deleted',
};

function imageHop(label: string, ends: Ends): Hop {
  const size = /^(\d+) bytes$/.exec(label);
  if (size) return hop('hop.image.bytes', label);
  const image = /\/v2\/(.+)\/(?:manifests|blobs)\//.exec(label)?.[1] ?? '';
  if (ends.source === 'registry') return hop('hop.image.answer', image);
  return hop(label.includes('/blobs/') ? 'hop.image.layer' : 'hop.image', image);
}
