"""Pods."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.objects import (
    Document,
    annotations_of,
    condition_is_true,
    dig,
    find_condition,
    is_deleting,
    name_of,
    node_name_of,
    pod_is_terminal,
)
from orrery.machinery.resource import PROXY_VERBS, Resource, Subresource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age, since
from orrery.machinery.validation import pod_status as pod_status_rules
from orrery.machinery.validation import pod_updates, pod_warnings, resizing, validate_parts
from orrery.machinery.validation.pod_annotations import with_apparmor_fields
from orrery.machinery.validation.pods import only_on_create, pod_spec
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads import pod_specs
from orrery.machinery.workloads.label_keys import with_label_keys
from orrery.machinery.workloads.pod_resources import qos_class, with_whole
from orrery.machinery.writing.defaults import fill_pod_spec, part_of
from orrery.machinery.writing.strategy import Strategy

EPHEMERAL, RESIZE = "ephemeralcontainers", "resize"

_RESIZED = ("resources", "resizePolicy")
# Parts of a status that older clients do not know: without a new value they stay.
_KEPT = ("observedGeneration", "resourceClaimStatuses", "extendedResourceClaimStatus")

GATED = {
    "type": "PodScheduled", "status": "False", "reason": "SchedulingGated",
    "message": "Scheduling is blocked due to non-empty scheduling gates",
}


def _fill_defaults(pod: Document) -> None:
    fill_pod_spec(part_of(pod, "spec"))


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    return pod_spec(obj.get("spec") or {}, "spec")


@dataclass(slots=True)
class _Tally:
    reason: str
    ready: int = 0
    total: int = 0
    restarts: int = 0
    last_restart: str = ""

    def count(self, status: Mapping[str, Any]) -> None:
        self.restarts += status.get("restartCount") or 0
        self.last_restart = max(self.last_restart, dig(status, "lastState", "terminated", "finishedAt", default=""))


def pod_status(pod: Mapping[str, Any]) -> str:
    """The STATUS of a Pod: ``Running``, ``Init:0/1``, ``CrashLoopBackOff``, ``Terminating``, ..."""
    return _tally(pod).reason


def _cells(pod: Mapping[str, Any], now_s: int) -> Cells:
    """The cells of one Pod."""
    tally = _tally(pod)
    restarts = str(tally.restarts)
    if tally.restarts and tally.last_restart:
        restarts = f"{restarts} ({since(tally.last_restart, now_s)} ago)"
    status = pod.get("status") or {}
    addresses = status.get("podIPs") or ()
    address = addresses[0].get("ip") if addresses else status.get("podIP")
    return [
        name_of(pod),
        f"{tally.ready}/{tally.total}",
        tally.reason,
        restarts,
        age(pod, now_s),
        address or NONE,
        dig(pod, "spec", "nodeName") or NONE,
        status.get("nominatedNodeName") or NONE,
        _readiness_gates(pod),
    ]


def _row_conditions(pod: Mapping[str, Any]) -> list[dict[str, Any]] | None:
    """The condition of a table row for a Pod that has ended."""
    phase = dig(pod, "status", "phase")
    words = {"Succeeded": "The pod has completed successfully.", "Failed": "The pod failed."}
    if phase not in words:
        return None
    return [{"type": "Completed", "status": "True", "reason": phase, "message": words[phase]}]


def _readiness_gates(pod: Mapping[str, Any]) -> str:
    gates = dig(pod, "spec", "readinessGates", default=())
    if not gates:
        return NONE
    passed = sum(condition_is_true(pod, gate.get("conditionType", "")) for gate in gates)
    return f"{passed}/{len(gates)}"


def _tally(pod: Mapping[str, Any]) -> _Tally:
    spec, status = pod.get("spec") or {}, pod.get("status") or {}
    phase = status.get("phase") or "Pending"
    tally = _Tally(reason=status.get("reason") or phase)
    scheduled = find_condition(pod, "PodScheduled")
    if scheduled is not None and scheduled.get("reason") == "SchedulingGated":
        tally.reason = "SchedulingGated"
    sidecars = [item.get("name") for item in spec.get("initContainers") or () if item.get("restartPolicy") == "Always"]
    tally.total = len(spec.get("containers") or ()) + len(sidecars)
    initializing = _count_init_containers(pod, sidecars, tally)
    if not initializing or condition_is_true(pod, "Initialized"):
        _count_containers(pod, sidecars, tally)
    if is_deleting(pod):
        if status.get("reason") == "NodeLost":
            tally.reason = "Unknown"
        elif phase not in ("Succeeded", "Failed"):
            tally.reason = "Terminating"
    return tally


def _count_init_containers(pod: Mapping[str, Any], sidecars: list[Any], tally: _Tally) -> bool:
    """Whether init containers are still running; STATUS then shows the first of them."""
    total = len(dig(pod, "spec", "initContainers", default=()))
    for index, status in enumerate(dig(pod, "status", "initContainerStatuses", default=())):
        tally.count(status)
        state = status.get("state") or {}
        terminated, waiting = state.get("terminated"), state.get("waiting") or {}
        if terminated is not None and not terminated.get("exitCode"):
            continue
        if status.get("name") in sidecars and status.get("started"):
            tally.ready += bool(status.get("ready"))
            continue
        if terminated is not None:
            tally.reason = f"Init:{_end_of(terminated)}"
        elif waiting.get("reason") and waiting["reason"] != "PodInitializing":
            tally.reason = f"Init:{waiting['reason']}"
        else:
            tally.reason = f"Init:{index}/{total}"
        return True
    return False


def _count_containers(pod: Mapping[str, Any], sidecars: list[Any], tally: _Tally) -> None:
    tally.restarts, tally.last_restart = 0, ""
    for status in dig(pod, "status", "initContainerStatuses", default=()):
        if status.get("name") in sidecars:
            tally.count(status)
    running, failure = False, ""
    for status in reversed(dig(pod, "status", "containerStatuses", default=())):
        tally.count(status)
        state = status.get("state") or {}
        terminated, waiting = state.get("terminated"), state.get("waiting") or {}
        if waiting.get("reason"):
            tally.reason = waiting["reason"]
        elif terminated is not None:
            tally.reason = _end_of(terminated)
            failure = tally.reason if terminated.get("exitCode") else failure
        elif status.get("ready") and state.get("running") is not None:
            running = True
            tally.ready += 1
    if tally.reason != "Completed":
        return
    if running and condition_is_true(pod, "Ready"):
        tally.reason = "Running"
    elif failure or running:
        tally.reason = failure or "NotReady"


def _end_of(terminated: Mapping[str, Any]) -> str:
    if terminated.get("reason"):
        return str(terminated["reason"])
    if terminated.get("signal"):
        return f"Signal:{terminated['signal']}"
    return f"ExitCode:{terminated.get('exitCode', 0)}"


_COLUMNS = (
    NAME,
    Column("Ready", "Ready containers and all containers."),
    Column("Status", "The state of the Pod and its containers in one word."),
    Column("Restarts", "How often containers were restarted, and when last."),
    AGE,
    Column("IP", "The address of the Pod.", priority=1),
    Column("Node", "The node that the Pod is bound to.", priority=1),
    Column("Nominated Node", "The node where preemption makes room for the Pod.", priority=1),
    Column("Readiness Gates", "Passed readiness gates and all of them.", priority=1),
)


class PodStrategy(Strategy):
    """What the API server sets and keeps when a Pod is created, updated or deleted, and its grace period."""

    generation_of = ("spec",)
    returns_deleted = True
    kept_by_status = ("ownerReferences",)

    def warnings_as_sent(self, obj: Document) -> list[str]:
        return list(pod_warnings.apparmor_annotations(obj))

    def prepare_for_create(self, obj: Document) -> Document:
        if (annotations := annotations_of(obj)) and obj.get("spec"):
            obj = {**obj, "spec": with_apparmor_fields(annotations, obj["spec"])}
        return super().prepare_for_create(pod_specs.with_shared(with_label_keys(_with_whole(obj))))

    def with_identity(self, obj: Document) -> Document:
        """A Pod with scheduling gates has been blocked since it was created."""
        if "conditions" not in obj["status"]:
            return obj
        gated = {**GATED, "lastTransitionTime": obj["metadata"]["creationTimestamp"]}
        return {**obj, "status": {**obj["status"], "conditions": [gated]}}

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        """A client that does not know the resources of whole Pods keeps them."""
        spec, whole = new.get("spec") or {}, dig(old, "spec", "resources")
        if whole is not None and spec.get("resources") is None:
            new = {**new, "spec": {**spec, "resources": whole}}
        return pod_specs.with_shared(super().prepare_for_update(new, old))

    def initial_status(self, obj: Document) -> Document:
        status: Document = {"phase": "Pending", "qosClass": qos_class(obj)}
        if dig(obj, "spec", "schedulingGates"):
            status["conditions"] = [GATED]
        return {**obj, "status": status}

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        new = super().prepare_for_status(new, old)
        status = dict(new.get("status") or {})
        if "qosClass" in (old.get("status") or {}):
            status = {"qosClass": old["status"]["qosClass"], **status}
        before = old.get("status") or {}
        status |= {field: before[field] for field in _KEPT if field in before and status.get(field) is None}
        if before.get("observedGeneration"):
            status["conditions"] = _with_generations(status.get("conditions") or [], before.get("conditions") or [])
        address = status.get("podIP")
        if address and dig(status, "podIPs", 0, "ip") != address:  # of a client that knows no podIPs
            status["podIPs"] = [{"ip": address}]
        elif not address and (first := dig(status, "podIPs", 0, "ip")):
            status["podIP"] = first
        return pod_specs.with_shared({**new, "status": status})

    def prepare_for(self, part: str, new: Document, old: Document) -> Document:
        if part == RESIZE:
            return self.prepare_for_update({**old, "metadata": new["metadata"], "spec": _resized(new, old)}, old)
        if part != EPHEMERAL:
            return super().prepare_for(part, new, old)
        added = (new.get("spec") or {}).get("ephemeralContainers") or []
        spec = {**(old.get("spec") or {}), **({"ephemeralContainers": added} if added else {})}
        return self.prepare_for_update({**old, "metadata": new["metadata"], "spec": spec}, old)

    def check_part(self, part: str, new: Document, old: Document) -> list[StatusCause]:
        if part == RESIZE:
            return validate_parts(self.resource, new, old, resizing.check(new, old))
        if part != EPHEMERAL:
            return super().check_part(part, new, old)
        return validate_parts(self.resource, new, old, pod_updates.debugging(new, old))

    def grace_s(self, obj: Document, wanted_s: int | None) -> int | None:
        """A Pod without a node, or one that has ended, is deleted at once."""
        if not node_name_of(obj) or pod_is_terminal(obj):
            return 0
        grace_s = wanted_s if wanted_s is not None else int(dig(obj, "spec", "terminationGracePeriodSeconds") or 0)
        return grace_s if grace_s >= 0 else 1


def _with_whole(pod: Document) -> Document:
    spec = pod.get("spec") or {}
    return {**pod, "spec": with_whole(spec)} if spec.get("resources") else pod


def _with_generations(conditions: list[Document], before: list[Document]) -> list[Document]:
    """Conditions of a client that does not know ``observedGeneration`` keep it. A type can occur more than once."""
    known: dict[Any, list[Any]] = {}
    for condition in before:
        known.setdefault(condition.get("type"), []).append(condition.get("observedGeneration"))
    found = []
    for condition in conditions:
        earlier = known.get(condition.get("type"))
        generation = earlier.pop(0) if earlier else None
        keeps = generation and not condition.get("observedGeneration")
        found.append({**condition, "observedGeneration": generation} if keeps else condition)
    return found


def _resized(new: Document, old: Document) -> Document:
    """The stored spec with the resources and resize policies of another. Other containers are kept, to be refused."""
    spec, wanted = dict(old.get("spec") or {}), new.get("spec") or {}
    for group in ("containers", "initContainers"):
        stored, given = spec.get(group) or [], wanted.get(group) or []
        if [each.get("name") for each in stored] != [each.get("name") for each in given]:
            spec[group] = given
        elif stored:
            spec[group] = [_with_resources(*pair) for pair in zip(stored, given, strict=True)]
    return {**spec, "resources": wanted["resources"]} if wanted.get("resources") is not None else spec


def _with_resources(stored: Document, wanted: Document) -> Document:
    kept = {key: value for key, value in stored.items() if key not in _RESIZED}
    return {**kept, **{key: wanted[key] for key in _RESIZED if key in wanted}}


PODS = Resource(
    group="",
    version="v1",
    plural="pods",
    singular="pod",
    kind="Pod",
    namespaced=True,
    short_names=("po",),
    categories=("all",),
    subresources=(
        Subresource("attach", "PodAttachOptions", ("create", "get")),
        Subresource("binding", "Binding", ("create",)),
        Subresource("ephemeralcontainers", "Pod", ("get", "patch", "update")),
        Subresource("eviction", "Eviction", ("create",), "policy", "v1"),
        Subresource("exec", "PodExecOptions", ("create", "get")),
        Subresource("log", "Pod", ("get",)),
        Subresource("portforward", "PodPortForwardOptions", ("create", "get")),
        Subresource("proxy", "PodProxyOptions", PROXY_VERBS),
        Subresource("resize", "Pod", ("get", "patch", "update")),
        status_of("Pod"),
    ),
    defaults=_fill_defaults,
    validate=_validate,
    validate_new=only_on_create,
    validate_status=pod_status_rules.check,
    validate_update=pod_updates.update,
    columns=_COLUMNS,
    cells=_cells,
    row_conditions=_row_conditions,
    selectable_fields=readers(
        "spec.nodeName",
        "spec.restartPolicy",
        "spec.schedulerName",
        "spec.serviceAccountName",
        "spec.hostNetwork",
        "status.phase",
        "status.podIP",
        "status.podIPs",
        "status.nominatedNodeName",
        hostNetwork="false",
    ),
    strategy=PodStrategy,
)
