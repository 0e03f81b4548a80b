"""The messages that travel in an animation: the first of each kind in a flow, and those about the followed Pod."""

from collections.abc import Mapping
from typing import Any

from orrery.etcd.events import EtcdApplied
from orrery.kernel import MessageSent, localized
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import Object, dig, is_deleting
from orrery.machinery.resources import PODS, by_name
from orrery.run.facts.messages.hops import API, CLIENT, ETCD, UPKEEP, Hop
from orrery.run.facts.objects.stored import Stored
from orrery.run.narration.moments.followed_pod import LONGEST_NAME, FollowedPod
from orrery.run.narration.moments.log import MomentLog
from orrery.run.words.names import cut, pod_name
from orrery.run.words.states import CREATED, DELETED

KINDS_KEPT = 300


class MessageMoments:
    def __init__(self, log: MomentLog, followed: FollowedPod) -> None:
        self._log = log
        self._followed = followed
        self._told = BoundedDict[tuple[object, ...], None](KINDS_KEPT)
        self._awaits_write = 0  # the flow whose request of a person is not stored yet

    def sent(self, hop: Hop, event: MessageSent) -> None:
        flow, source, target, label = hop.key
        if hop.is_read or hop.protocol == "etcd" or (hop.protocol == "cri" and event.kind != "StopContainer"):
            return
        pod = self._followed.pod
        is_own = hop.event == event.id  # otherwise it is the watch event that has led to this request
        is_about_pod = is_own and pod is not None and _is_about(event, pod.uid, pod.key)
        is_other = self._followed.has_had_one(flow) or self._followed.passes_over(event, _document_in(event))
        if not is_about_pod and is_other and _brings_pod_further(event):
            return
        if pod is not None and pod.flow == flow and "Endpoint" in label:  # they change again when it is ready
            return
        if not self._is_first(flow, source.rpartition("/")[2], target.rpartition("/")[2], label, is_about_pod):
            return
        fields: dict[str, Any] = {
            "source": source,
            "target": target,
            "protocol": hop.protocol,
            "tone": "bad" if hop.failed else "plain",
        }
        if hop.is_lost:
            fields["is_lost"] = True
        elif pod is not None and is_about_pod:
            fields |= {"pod": pod.uid, "node": pod.node, "subject": pod.subject}
        elif is_own and event.kind.startswith("POST ") and (source == CLIENT or _brings_pod_further(event)):
            fields["subject"] = _created(event)
        if source == CLIENT:
            self._awaits_write = flow
        self._log.add("message", hop.event, flow=pod.flow if pod and is_about_pod else flow, **fields)

    def stored(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        """What a person has asked for. A new Pod has moments of its own."""
        either = after or before
        if either is None or event.flow != self._awaits_write or either.resource.plural in UPKEEP:
            return
        self._awaits_write = 0
        if either.resource is PODS and before is None and self._followed.has_had_one(event.flow):
            return
        subject = f"{either.resource.kind} {cut(pod_name(either.name), LONGEST_NAME)}"
        label: str
        if before is None:
            label = CREATED
        elif after is not None and is_deleting(after.document):
            label = "Terminating"
        else:
            label = DELETED if after is None else localized("changed")
        self._log.add(
            "stored", event.id, flow=event.flow, source=API, target=ETCD, protocol="etcd", subject=subject, label=label
        )

    def _is_first(self, *kind: object) -> bool:
        if kind in self._told:
            return False
        self._told[kind] = None
        return True


def _is_about(event: MessageSent, uid: str, key: str) -> bool:
    if isinstance(event.body, Mapping):
        return bool(dig(event.body, "object", "metadata", "uid") == uid) and _brings_pod_further(event)
    namespace, _, name = key.partition("/")
    return f"/namespaces/{namespace}/pods/{name}/" in event.kind and _brings_pod_further(event)


def _brings_pod_further(event: MessageSent) -> bool:
    if isinstance(event.body, Mapping):
        return event.body.get("type") == "ADDED" and bool(dig(event.body, "object", "kind") == "Pod")
    path = event.kind.partition("?")[0]
    return "/pods" in path and path.endswith(("/binding", "/status", "/pods"))


def _document_in(request: MessageSent) -> Object:
    document = getattr(request.body, "body", None)
    return document if isinstance(document, Mapping) else {}


def _created(event: MessageSent) -> str:
    """The object in a request: "Pod web". A controller's Pod has no name yet, and a real client may send bytes."""
    resource = by_name(event.kind.partition("?")[0].rpartition("/")[2])
    if resource is None:
        return ""
    metadata = _document_in(event).get("metadata")
    if not isinstance(metadata, Mapping):
        return resource.kind
    name = metadata.get("name") or pod_name(f"{metadata.get('generateName', '')}xxxxx").removesuffix("-xxxxx")
    return f"{resource.kind} {cut(str(name), LONGEST_NAME)}"
