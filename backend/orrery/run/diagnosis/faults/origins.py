"""Which input is behind a fault, a field, or the end of a Pod. An input is named by the flow that it began."""

from typing import Any, NamedTuple

from orrery.etcd.events import EtcdApplied
from orrery.kernel import (
    DiskChanged,
    FlowStarted,
    HostCrashed,
    HostDeleted,
    Kernel,
    LinkChanged,
    ProcessExited,
    ProcessHung,
    ProcessStarted,
    TraceEvent,
)
from orrery.kernel.bounded import BoundedDict
from orrery.kernel.faults.hosts import SHUTDOWN
from orrery.machinery.objects import (
    controller_of,
    dig,
    find_condition,
    is_deleting,
    node_name_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import (
    CONFIGMAPS,
    DAEMONSETS,
    DEPLOYMENTS,
    NETWORKPOLICIES,
    NODES,
    PODS,
    SERVICES,
    STATEFULSETS,
    Resource,
    by_kind,
)
from orrery.node.events import ProgramFaultChanged, ProxyRulesDeleted
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored, top_owner
from orrery.run.facts.reach.endpoints import ListedEndpoint

EDITS_KEPT = 5_000  # objects
DEPARTURES_KEPT = 2_000
WHOLE = ""  # in place of a field: the last change of any, or the deletion of the object
_FOLLOWED = (SERVICES, NETWORKPOLICIES, DEPLOYMENTS, STATEFULSETS, DAEMONSETS, CONFIGMAPS, NODES)


class FieldEdit(NamedTuple):
    time_ns: int
    flow: int


class Departure(NamedTuple):
    """A Pod was deleted, or has ended. `reason`: that of its condition DisruptionTarget. `cordon`: that which its
    node had. `full_disk`: the input that had filled its node's disk."""

    pod: Stored
    node: str
    reason: str
    flow: int
    cordon: FieldEdit | None
    full_disk: tuple[int, ...]


class Origins:
    """`version` changes with everything that a diagnosis reads."""

    def __init__(self, kernel: Kernel, objects: Objects) -> None:
        self._kernel, self._objects = kernel, objects
        # by host, process, disk, or a node's rules: the last input that broke it
        self._faults = BoundedDict[str, int](EDITS_KEPT)
        self._links: dict[str, dict[str, int]] = {}  # by link and the fault that it has now
        self._edits = BoundedDict[str, dict[str, FieldEdit]](EDITS_KEPT)  # by key in etcd and field of the spec
        self._departures = BoundedDict[str, Departure](DEPARTURES_KEPT)  # by uid, and by address
        self.version = 0
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {
            **dict.fromkeys((HostCrashed, ProcessExited, ProcessHung), self._broken), LinkChanged: self._link_changed,
            DiskChanged: self._disk_changed, ProxyRulesDeleted: self._flushed, ProcessStarted: self._started,
            ProgramFaultChanged: self._started, FlowStarted: self._flow_started, HostDeleted: self._host_deleted,
        }

    def _started(self, event: TraceEvent) -> None:
        self.version += ":" not in event.source

    def _flow_started(self, event: FlowStarted) -> None:
        """A shutdown takes Pods away before its host is off."""
        if event.kind == "fault" and event.title.startswith("shutdown-host "):
            self._faults[event.subject] = event.flow

    def _host_deleted(self, event: HostDeleted) -> None:
        self._faults.setdefault(event.source, event.flow)
        self.version += 1

    def of_fault(self, place: str) -> tuple[int, ...]:
        """`place`: a host, a process, "disk HOST" or "rules HOST"."""
        return tuple(filter(None, [self._faults.get(place)]))

    def of_link(self, link: str, fault: str) -> tuple[int, ...]:
        """`fault`: "slow", "drop", or "cut NAME" with the name of its partition."""
        return tuple(filter(None, [self._links.get(link, {}).get(fault)]))

    def edit(self, resource: Resource, namespace: str, name: str, field: str = WHOLE) -> FieldEdit | None:
        return self._edits.get(resource.key(namespace, name), {}).get(field)

    def of_field(self, resource: Resource, namespace: str, name: str, field: str = WHOLE) -> tuple[int, ...]:
        edit = self.edit(resource, namespace, name, field)
        return (edit.flow,) if edit is not None and edit.flow else ()

    def of_template(self, pod: Stored) -> tuple[int, ...]:
        top = top_owner(pod, self._objects) or pod
        return (pod.flow,) if top is pod else self.of_field(top.resource, top.namespace, top.name, "template")

    def of_workload(self, pod: Stored) -> tuple[int, ...]:
        """The last change or the deletion of its workload. A controller that acts after a restart has no flow."""
        owner = controller_of(pod.document) or {}
        if owner.get("kind") == "ReplicaSet":
            return self.of_field(DEPLOYMENTS, pod.namespace, owner["name"].rpartition("-")[0])
        resource = by_kind(owner.get("apiVersion", ""), owner.get("kind", ""))
        return self.of_field(resource, pod.namespace, owner["name"]) if resource else ()

    def of_preemption(self, victim: Departure) -> tuple[int, ...]:
        """The inputs behind the Pods of higher priority that have its node now, or wait for it."""
        priority = dig(victim.pod.document, "spec", "priority", default=0)
        return tuple(
            flow for pod in self._objects.all_of(PODS)
            if victim.node in (node_name_of(pod.document), dig(pod.document, "status", "nominatedNodeName"))
            and pod.namespace != "kube-system" and dig(pod.document, "spec", "priority", default=0) > priority
            for flow in self.of_template(pod)
        )

    def departure(self, uid_or_ip: str) -> Departure | None:
        return self._departures.get(uid_or_ip)

    def pod_of(self, endpoint: ListedEndpoint, namespace: str) -> Stored | None:
        """As it was when it left, if it has."""
        left = self.departure(endpoint.uid)
        return left.pod if left is not None else self._objects.get(PODS, namespace, endpoint.pod)

    def _injected(self, event: TraceEvent) -> int:
        """The flow of an event, if that is a fault's or a repair's."""
        self.version += 1
        applied = self._kernel.faults.applied
        return event.flow if applied and applied[-1].flow == event.flow else 0

    def _broken(self, event: TraceEvent) -> None:
        host, _, name = event.source.partition("/")
        if ":" in name:
            return  # a command in a container
        if not name and self._kernel.hosts[host].off_by == SHUTDOWN:
            self.version += 1
            return
        ends_with_host = bool(name) and not self._kernel.hosts[host].up
        if not ends_with_host and (flow := self._injected(event)):
            self._faults.renew(event.source, flow)
        else:
            self._faults.pop(event.source, None)

    def _disk_changed(self, event: DiskChanged) -> None:
        place, flow = f"disk {event.source}", self._injected(event)
        if self._kernel.hosts[event.source].disk.full:
            self._faults.setdefault(place, flow)
        else:
            self._faults.pop(place, None)

    def _flushed(self, event: ProxyRulesDeleted) -> None:
        self._faults[f"rules {event.source}"] = event.flow
        self.version += 1

    def _link_changed(self, event: LinkChanged) -> None:
        link, flow = self._kernel.network.faulty_link(event.a, event.b), self._injected(event)
        before = self._links.pop(event.source, {})
        if link is not None:
            cuts = (f"cut {name}" for names in link.cut.values() for name in names)
            present = (*cuts, *("slow",) * bool(link.slow_ns), *("drop",) * bool(link.drop))
            self._links[event.source] = {fault: before.get(fault, flow) for fault in present}

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PODS:
            self.version += 1
            if before is not None and _stays(before) and not (after is not None and _stays(after)):
                self._departed(event.flow, either)
        elif either.resource in _FOLLOWED:
            self.version += 1
            old, new = _fields(before), _fields(after)
            if changed := [name for name in old | new if old.get(name) != new.get(name)]:
                key, edit = either.resource.key(either.namespace, either.name), FieldEdit(event.time_ns, event.flow)
                self._edits.renew(key, self._edits.get(key, {}) | dict.fromkeys((WHOLE, *changed), edit))

    def _departed(self, flow: int, pod: Stored) -> None:
        reason = dig(find_condition(pod.document, "DisruptionTarget"), "reason", default="")
        node = self._objects.get(NODES, "", name := node_name_of(pod.document))
        is_cordoned = dig(node and node.document, "spec", "unschedulable")
        cordon = self.edit(NODES, "", name, "unschedulable") if is_cordoned else None
        departure = Departure(pod, name, reason, flow, cordon, self.of_fault(f"disk {name}"))
        for key in filter(None, (uid_of(pod.document), dig(pod.document, "status", "podIP"))):
            self._departures.renew(key, departure)


def _stays(pod: Stored) -> bool:
    return not is_deleting(pod.document) and not pod_is_terminal(pod.document)


def _fields(stored: Stored | None) -> dict[str, Any]:
    return (stored.document.get("spec") or stored.document.get("data") or {}) if stored is not None else {}
