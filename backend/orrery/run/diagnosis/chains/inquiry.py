"""What is known at the instant of a question: the objects, the reports that hold, and who could work."""

from collections.abc import Iterable
from functools import cached_property
from typing import NamedTuple, cast

from orrery.client.election_reasons import LeaseExpiring
from orrery.client.reasons import ObjectRef, Reason
from orrery.controllers.reasons import SyncFailed
from orrery.kernel import localized
from orrery.machinery.objects import (
    Object,
    controller_of,
    is_deleting,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_ready,
    uid_of,
)
from orrery.machinery.resources import LEASES, NODES, PODS, RESOURCES, Resource
from orrery.node.events import ContainersMeasured, ProgramFaultChanged
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.diagnosis.chains.link import ChainLink, caused, reported, title
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, SCHEDULER
from orrery.run.diagnosis.faults.silences import ComponentSilences
from orrery.run.facts.objects.custom_kinds import CustomKindsByPrefix
from orrery.run.facts.objects.reports import Report, Reports
from orrery.run.facts.timeline.recent_events import RecentEvents

NONE_WORKS = {
    CONTROLLERS: localized("no controller manager is working"),
    SCHEDULER: localized("no scheduler is working"),
}


class Testimony(NamedTuple):
    """The projections that know what components have said, and whether they could speak."""

    reports: Reports
    silences: ComponentSilences
    recent: RecentEvents
    custom_kinds: CustomKindsByPrefix


class WhyInquiry:
    """One question at one instant."""

    def __init__(self, evidence: Evidence, testimony: Testimony) -> None:
        self.evidence, self.at_ns, self.silences = evidence, evidence.at_ns, testimony.silences
        self._testimony = testimony

    @property
    def is_forgotten(self) -> bool:
        """Whether reports that held at the instant may have been dropped."""
        return self.at_ns < self._testimony.reports.whole_from_ns

    # -- reports

    def reports(self, obj: Object) -> list[Report[Reason]]:
        """Returns the reports about an object whose processes still stand behind them, except for failed syncs."""
        return [each for each in self._holding(obj) if not isinstance(each.reason, SyncFailed)]

    def failure(self, obj: Object) -> Report[SyncFailed] | None:
        """Returns a controller's report that its last sync of an object has failed."""
        failures = (each for each in self._holding(obj) if isinstance(each.reason, SyncFailed))
        return cast("Report[SyncFailed] | None", next(failures, None))

    def _holding(self, obj: Object) -> list[Report[Reason]]:
        ref = ObjectRef(obj["kind"], namespace_of(obj), name_of(obj), uid_of(obj))
        return [
            each for each in self._testimony.reports.about(ref, self.at_ns) if self.silences.holds(each, self.at_ns)
        ]

    def report[R: Reason](self, obj: Object, *kinds: type[R]) -> Report[R] | None:
        """Returns the report about an object with the first of these types of reason that has one."""
        found = self.reports(obj)
        matching = (each for kind in kinds for each in found if isinstance(each.reason, kind))
        return cast("Report[R] | None", next(matching, None))

    def why_idle(self, component: str) -> list[ChainLink]:
        """Returns why the scheduler or the controller manager does not work; nothing if it does."""
        if self.silences.works(component, self.at_ns):
            return []
        if causes := self.silences.of_all(component, self.at_ns):
            return [caused(NONE_WORKS[component], causes)]
        lease = {"kind": LEASES.kind, "metadata": {"namespace": "kube-system", "name": component}}
        if (expiring := self.report(lease, LeaseExpiring)) is not None:
            return [reported(expiring)]
        text = localized("the {name} has no working leader until an instance wins the Lease", name=component)
        return [ChainLink(text)]

    def memory_mib(self, pod: Object) -> dict[str, int]:
        """Returns the memory of each container as the kubelet last measured it."""
        events = reversed(self._testimony.recent.of(ContainersMeasured))
        last = next((each for each in events if each.uid == uid_of(pod) and each.time_ns <= self.at_ns), None)
        return {name: mib for name, (_, mib) in last.used.items()} if last is not None else {}

    def has_fault(self, pod: Object, container: str, fault: str, at_ns: int) -> bool:
        """Whether a container's program had an injected fault."""
        events = (each for each in reversed(self._testimony.recent.of(ProgramFaultChanged)) if each.time_ns <= at_ns)
        own = (each for each in events if (each.uid, each.container, each.fault) == (uid_of(pod), container, fault))
        return next((each.is_present for each in own), False)

    # -- objects

    def found(self, resource: Resource, namespace: str, *names: str) -> list[Object]:
        """Returns those of the named objects that exist."""
        return [obj for name in names if (obj := self.evidence.get(resource, namespace, name)) is not None]

    def referred(self, ref: ObjectRef) -> list[Object]:
        kinds = (each for each in (*RESOURCES, *self._testimony.custom_kinds.all()) if each.kind == ref.kind)
        return [obj for resource in kinds for obj in self.found(resource, ref.namespace, ref.name)]

    def node(self, name: str) -> Object:
        """Returns a Node. One that does not exist has only its kind and name, and no uid."""
        return self.evidence.get(NODES, "", name) or {"kind": NODES.kind, "metadata": {"name": name}}

    @cached_property
    def pods(self) -> list[Object]:
        return self.evidence.all_of(PODS)

    def pods_of(self, *owners: Object) -> list[Object]:
        uids = {uid_of(each) for each in owners}
        return [pod for pod in self.pods if (controller_of(pod) or {}).get("uid") in uids]

    def top_owner(self, pod: Object) -> Object:
        """Returns a Pod's Deployment, or else its controller, or else the Pod."""
        top = pod
        while top["kind"] in ("Pod", "ReplicaSet") and (owner := controller_of(top)) is not None:
            found = self.referred(ObjectRef(owner["kind"], namespace_of(pod), owner["name"]))
            if not found or found[0]["kind"] in ("Pod", top["kind"]):
                break
            top = found[0]
        return top

    def workloads_of(self, pods: Iterable[Object]) -> list[str]:
        """Returns the titles of the Pods' top owners, each once."""
        one_each = {(controller_of(pod) or pod["metadata"])["uid"]: pod for pod in pods}
        return [*dict.fromkeys(title(self.top_owner(pod)) for pod in one_each.values())]

    def suspects(self, pods: Iterable[Object]) -> list[Object]:
        """Returns the Pods that are not being deleted, those most likely to be in trouble first."""
        def is_well(pod: Object) -> tuple[bool, bool, bool]:
            return pod_is_ready(pod), not self.silences.of_kubelet(node_name_of(pod), self.at_ns), not self.reports(pod)

        return sorted((pod for pod in pods if not is_deleting(pod)), key=is_well)
