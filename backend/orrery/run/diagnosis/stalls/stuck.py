"""The nodes and Pods that do not work now, for the list of problems."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import (
    condition_is_true,
    find_condition,
    is_deleting,
    node_name_of,
    pod_is_ready,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS
from orrery.records.availability import ProblemRecord
from orrery.records.texts import joined_words, words
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.diagnosis.blockages.evidence import Evidence, PresentEvidence
from orrery.run.diagnosis.blockages.pods import of_pod
from orrery.run.diagnosis.causes.cause import distinct
from orrery.run.diagnosis.causes.sentences import listed, with_causes
from orrery.run.diagnosis.chains.following import chain_of, in_sentences
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.diagnosis.faults.machines import MachineFaults
from orrery.run.diagnosis.faults.programs import why_not_restarted
from orrery.run.diagnosis.services.pods import PULL_ERRORS
from orrery.run.diagnosis.stalls.held_workloads import HeldWorkloads, display_name
from orrery.run.facts.causal.log import FactLog
from orrery.run.facts.objects.stored import Objects, Stored, top_owner
from orrery.run.facts.traffic.dependencies import group_of
from orrery.run.facts.workloads.status import PRESSURES

PLACED_WITHIN_NS = 5 * SECOND
READY_WITHIN_NS = 30 * SECOND  # after that, a Pod is examined although it reports no error
STARTS_WITHIN_NS = 120 * SECOND
EXAMINED_FOR_NS = 15 * SECOND  # so long a diagnosis holds, unless its object changes
_FAILURES = ("BackOff", "Err", "OOMKilled", "Invalid")  # in a Pod's status
_NO_IMAGES = localized("The registry is not responding")


class _Examined(NamedTuple):
    revision: int
    time_ns: int
    blockage: Blockage | None


class StuckObjects:
    """Pods of one owner that are stuck in the same way are one problem."""

    def __init__(
        self, cluster: Cluster, objects: Objects, faults: MachineFaults, control_plane: ControlPlane, log: FactLog,
        held: HeldWorkloads, inquire: Callable[[], WhyInquiry],
    ) -> None:
        self._held, self._inquire = held, inquire
        self._faults = faults
        self._cluster, self._objects, self._control_plane, self._log = cluster, objects, control_plane, log
        self._suspects: dict[str, Stored] = {}
        self._examined: dict[str, _Examined] = {}
        objects.watch(self._changed)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if after is not None and _is_suspect(after):
            self._suspects[after.id] = after
        elif before is not None and before.id in self._suspects:
            del self._suspects[before.id]
            self._examined.pop(before.id, None)

    def problems(self) -> Iterator[ProblemRecord]:
        yield from self._of_hangs()
        groups: dict[tuple[str, str], list[Stored]] = {}
        for each in self._suspects.values():
            if each.resource is NODES:
                yield from self._of_node(each)
            elif each.resource is PODS and (state := self._state_of(each)):
                groups.setdefault((group_of(each), state), []).append(each)
        yield from self._held.problems()
        for (_, state), pods in reversed(groups.items()):  # the newest is what somebody is looking at
            yield from self._of_pods(state, pods)

    def _of_hangs(self) -> Iterator[ProblemRecord]:
        """A hung program that nothing will restart is a problem even if its Pod is ready."""
        for fault in (each for node in self._cluster.pods.nodes.values() for each in node.machine.faults.present):
            pod = self._objects.get(PODS, *fault.container.pod.split("/"))
            if pod is not None and (why := why_not_restarted(fault, pod.document)):
                title = localized("{name} is hung, and nothing will restart it.", name=display_name(pod.document))
                yield ProblemRecord(
                    id=f"problem/fault/{fault.name}/{fault.container.place}", about="workload",
                    address=f"pod:{uid_of(pod.document)}", title=words(title), text=words(title, why),
                )

    def _of_node(self, node: Stored) -> Iterator[ProblemRecord]:
        """A host that is off, or in an isolated zone, is a problem as a fault already."""
        host = self._cluster.kernel.hosts.get(node.name)
        if host is not None and not host.up:
            return
        if condition_is_true(node.document, "Ready"):
            title: str = localized(
                "The node {name} reports {conditions}.", name=node.name, conditions=listed(_pressures(node)),
            )
            text = joined_words(words(title), in_sentences(chain_of(self._inquire(), node.document)))
        else:
            state = localized("The node {name} is NotReady", name=node.name)
            causes = distinct(self._control_plane.why_unwell(node.name))
            if any(each.kind == "zone-cut-off" and self._faults.isolates(each, node.name) for each in causes):
                return
            title, text = with_causes(state, ()), words(with_causes(state, causes))
        address = f"host:{node.name}"
        yield ProblemRecord(id=f"problem/{node.id}", about="node", address=address, title=words(title), text=text)

    def _state_of(self, pod: Stored) -> str:
        """How it is stuck; "" if it may still be on its way, or if its fault or its node is listed instead."""
        age_ns, status = self._cluster.kernel.now_ns - pod.created_ns, pod_status(pod.document)
        if not (node := node_name_of(pod.document)):
            is_refused = find_condition(pod.document, "PodScheduled") is not None
            return "waits" if is_refused or age_ns > PLACED_WITHIN_NS else ""
        if (there := self._cluster.pods.nodes.get(node)) and any(
            each.name == "hang-container" for each in there.machine.faults.of(uid_of(pod.document))
        ):
            return ""
        if any(word in status for word in _FAILURES):
            stopped = (self._faults.of_process(node, each["name"]) for each in pod.document["spec"]["containers"])
            return "" if any(one.inputs for each in stopped for one in each) else "fails"
        stored = self._objects.get(NODES, "", node)
        is_lost = stored is not None and not condition_is_true(stored.document, "Ready")
        return "" if is_lost or age_ns < READY_WITHIN_NS else "unready" if status == "Running" else "slow"

    def _of_pods(self, state: str, pods: list[Stored]) -> Iterator[ProblemRecord]:
        """One that is only slow or not ready counts if something blocks it, or if it never gets a container."""
        first = pods[0]
        found, status = self._blockage(first, lambda it: of_pod(it, first.document)), pod_status(first.document)
        hangs = status == "ContainerCreating" and self._cluster.kernel.now_ns - first.created_ns > STARTS_WITHIN_NS
        if state in ("waits", "fails") or found is not None or hangs:
            top = top_owner(first, self._objects) or first
            title = _title(state, display_name((first if len(pods) == 1 else top).document), len(pods), status)
            problem = _problem(first, f"pod:{uid_of(first.document)}", title, found)
            faults = self._control_plane.why_no_images(node_name_of(first.document)) if status in PULL_ERRORS else ()
            if faults:
                text = words(title, with_causes(_NO_IMAGES, distinct(faults)))
                problem = problem.model_copy(update={"text": text, "needs_edit": False})
            yield problem

    def _blockage(self, stored: Stored, examine: Callable[[Evidence], Blockage | None]) -> Blockage | None:
        now_ns, known = self._cluster.kernel.now_ns, self._examined.get(stored.id)
        if known is None or known.revision != stored.revision or now_ns - known.time_ns > EXAMINED_FOR_NS:
            found = examine(PresentEvidence(self._cluster, self._objects, self._log))
            known = self._examined[stored.id] = _Examined(stored.revision, now_ns, found)
        return known.blockage


def _is_suspect(stored: Stored) -> bool:
    """A Pod that has failed for good, such as a Job's, is no problem to solve."""
    document = stored.document
    if stored.resource is PODS:
        return not (pod_is_ready(document) or is_deleting(document) or pod_is_terminal(document))
    return stored.resource is NODES and (not condition_is_true(document, "Ready") or bool(_pressures(stored)))


def _pressures(node: Stored) -> list[str]:
    return [each for each in PRESSURES if condition_is_true(node.document, each)]


def _title(state: str, name: str, count: int, status: str) -> str:
    """`name`: of the one Pod, or of the owner of several."""
    if state == "waits":
        one = localized("{name} is waiting for a node.")
        several = localized("{count} {name} Pods are waiting for a node.")
    elif state == "unready":
        one = localized("{name} is running but not ready.")
        several = localized("{count} {name} Pods are running but not ready.")
    else:
        one = localized("{name} is not running: {status}.")
        several = localized("{count} {name} Pods are not running: {status}.")
    return (one if count == 1 else several).filled({"name": name, "count": count, "status": status})


def _problem(stored: Stored, address: str, title: str, found: Blockage | None) -> ProblemRecord:
    told = [found.sentence()] if found is not None and found.text else []
    return ProblemRecord(
        id=f"problem/{stored.id}", about="workload", address=address, title=words(title), text=words(title, *told),
        needs_edit=found is not None and found.needs_edit,
    )
