"""What the latest crash of a node, or the latest outage of a Service, means for the applications: the closing line.

Crashes and outages belong together while a Service is in trouble through them, or a dead Pod waits for its eviction.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field

from orrery.cluster import Cluster
from orrery.controllers.nodes.taint_eviction import no_execute_taints
from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, FlowStarted, HostCrashed, HostStarted, localized
from orrery.kernel.faults.targets import tagged_zone
from orrery.machinery.objects import (
    controller_of,
    dig,
    find_condition,
    is_deleting,
    node_name_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS, SERVICES
from orrery.records.availability import ConsequenceRecord, Improvement
from orrery.records.texts import words
from orrery.run.diagnosis.causes.cause import distinct, is_known
from orrery.run.diagnosis.causes.sentences import span_text
from orrery.run.diagnosis.services.availability import Availability
from orrery.run.diagnosis.services.downtime import BRIEF_NS, Downtime, unbroken_periods
from orrery.run.diagnosis.services.remedies import improvement_for, is_due_to
from orrery.run.diagnosis.stalls.outages import Outages
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.traffic.dependencies import group_of
from orrery.run.narration.summaries.harm import Harm, harm_of, matters
from orrery.run.record_store import RecordStore

SYSTEM = "kube-system"
RECOVERS_NS = 30 * SECOND
MOST_DOWNTIMES = 2_000  # of one crash or outage


@dataclass(slots=True)
class _Crash:
    """`pods`: those of users that ran on the host, by uid, as long as they exist. `evicted`: how many of them were
    deleted since. `is_given_up`: the cluster has evicted some. The hosts of a zone that was lost as a whole share
    one, and `host` is then the zone's name."""

    host: str
    time_ns: int
    pods: dict[str, Stored]
    groups: dict[str, None]
    count: int
    nodes: tuple[str, ...]
    evicted: int = 0
    evicted_ns: int = 0
    is_given_up: bool = False
    is_back: bool = False

    @property
    def waits(self) -> bool:
        return not self.is_back and self.evicted < self.count


@dataclass(slots=True)
class _Incident:
    began_ns: int
    hosts: dict[str, None] = field(default_factory=dict)
    downtimes: dict[int, Downtime] = field(default_factory=dict)
    is_outdated: bool = False  # it was over when another fault began
    repeats_until_ns: int = 0  # of "Try again": the time of its last step


class Consequences:
    def __init__(
        self, store: RecordStore, cluster: Cluster, objects: Objects, availability: Availability, outages: Outages
    ) -> None:
        self._cluster, self._outages = cluster, outages
        self._store = store
        self._nodes = cluster.pods.nodes
        self._objects = objects
        self._availability = availability
        self._crashes: dict[str, _Crash] = {}  # the latest of each host
        self._latest: _Crash | None = None  # that has happened or was repaired
        self._incident: _Incident | None = None
        objects.watch(self._changed)
        availability.listeners.append(self._downtime_changed)
        outages.on_change = self._touch

    def handlers(self) -> Handlers:
        return {FlowStarted: self._flow_started, HostCrashed: self._crashed, HostStarted: self._started}

    def _current(self, t_ns: int, *, is_crash: bool = False) -> _Incident:
        """The incident that something at this instant belongs to. A new one takes over the downtimes that last,
        with the earlier parts of their outages."""
        before = self._incident or _Incident(-1)
        lasting = {number: each for number, each in before.downtimes.items() if each.lasts_until(t_ns)}
        crashes = [self._crashes[host] for host in before.hosts]
        is_caused = any(each.from_ns >= before.began_ns for each in lasting.values())
        goes_on = is_caused and (not is_crash or any(not crash.is_back for crash in crashes))
        if before.began_ns == t_ns or goes_on or any(crash.waits for crash in crashes):
            return before
        for service in dict.fromkeys(each.service for each in lasting.values() if each.state != "partly"):
            own = (each for each in before.downtimes.values() if each.service == service and each.state != "partly")
            lasting |= {each.number: each for each in unbroken_periods(own, t_ns)[-1].downtimes}
        self._incident, self._latest = _Incident(t_ns, downtimes=lasting), None
        return self._incident

    def repeat_began(self, until_ns: int) -> None:
        """It has a closing line even if nothing fails."""
        now_ns = self._cluster.kernel.now_ns
        self._current(now_ns).repeats_until_ns = until_ns
        self._touch(now_ns)

    def _flow_started(self, event: FlowStarted) -> None:
        incident, crash = self._incident, self._latest
        if event.kind != "fault" or incident is None or event.time_ns <= incident.repeats_until_ns:
            return
        lasts = any(each.until_ns is None for each in incident.downtimes.values())
        incident.is_outdated = not lasts and (crash is None or not (crash.waits or any(self._stuck(crash))))
        self._touch(event.time_ns)

    def _crashed(self, event: HostCrashed) -> None:
        host = event.source
        if host not in self._nodes:
            return
        pods = {uid_of(pod.document): pod for pod in self._objects.all_of(PODS) if _is_users(pod, host)}
        if not pods and self._objects.get(NODES, "", host) is None:
            return  # it was drained and removed
        self._current(event.time_ns, is_crash=True).hosts[host] = None
        zone, nodes = tagged_zone(self._nodes[host].host.off_by), [host]
        if (before := self._latest) is not None and (before.host, before.time_ns) == (zone, event.time_ns):
            pods, nodes = before.pods | pods, [*before.nodes, host]
        groups = dict.fromkeys(map(group_of, pods.values()))
        self._latest = _Crash(zone or host, event.time_ns, pods, groups, len(pods), (*nodes,))
        self._crashes |= dict.fromkeys(nodes, self._latest)
        self._touch(event.time_ns)

    def _started(self, event: HostStarted) -> None:
        crash = self._crashes.get(event.source)
        if crash is not None and not crash.is_back and not any(
            self._nodes[name].host.off_by and not self._nodes[name].host.deleted for name in crash.nodes
        ):
            crash.is_back, self._latest = True, crash
            if self._incident is not None:
                self._incident.is_outdated = False
            self._touch(event.time_ns)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        if either is not None and (either.resource is NODES or (after is None and either.resource is SERVICES)):
            self._touch(event.time_ns)
        if not self._crashes or either is None or either.resource is not PODS:
            return
        crash, uid = self._crashes.get(node_name_of(either.document)), uid_of(either.document)
        if crash is not None and uid in crash.pods:
            is_evicted = after is None or is_deleting(after.document)
            is_given_up = dig(find_condition(either.document, "DisruptionTarget"), "reason") == "DeletionByTaintManager"
            if is_evicted and (is_given_up or not crash.is_back) and not is_deleting(crash.pods[uid].document):
                crash.evicted, crash.evicted_ns = crash.evicted + 1, event.time_ns
                crash.is_given_up |= is_given_up
            if after is not None and (not crash.is_back or is_given_up or is_deleting(crash.pods[uid].document)):
                crash.pods[uid] = after
            else:
                del crash.pods[uid]
        if self._latest is not None and group_of(either) in self._latest.groups:
            self._touch(event.time_ns)

    def _downtime_changed(self, downtime: Downtime) -> None:
        now_ns = self._cluster.kernel.now_ns
        if downtime.is_starting or downtime.service.startswith(f"{SYSTEM}/"):
            return
        is_new = self._incident is None or downtime.number not in self._incident.downtimes
        if is_new and downtime.until_ns != downtime.from_ns and matters(downtime, now_ns):
            incident = self._echoed_by(downtime) or self._current(downtime.from_ns)
            if len(incident.downtimes) < MOST_DOWNTIMES:
                incident.downtimes[downtime.number], incident.is_outdated = downtime, False
        self._touch(now_ns)

    def _echoed_by(self, downtime: Downtime) -> _Incident | None:
        """A downtime without a cause of its own is a part of its Service's recovery, if it has just had one."""
        if (incident := self._incident) is None or is_known(downtime.all_causes):
            return None
        own = (each for each in incident.downtimes.values() if each.service in (downtime.service, downtime.because))
        ends = (each.until_ns for each in own if each.until_ns is not None)
        return incident if any(downtime.from_ns - each < RECOVERS_NS for each in ends) else None

    # -- the record

    def _touch(self, t_ns: int) -> None:
        self._store.touch(t_ns, "consequence", self._record)

    def harm(self) -> Harm | None:
        """What the closing line says about the Services."""
        if (incident := self._incident) is None or incident.is_outdated:
            return None
        judged = filter(self._availability.is_judged, incident.downtimes.values())
        downtimes = [each for each in judged if each.until_ns != each.from_ns]
        return harm_of(_told(downtimes, incident.began_ns), self._availability.services)

    def _record(self) -> ConsequenceRecord | None:
        incident, crash, harm = self._incident, self._latest, self.harm()
        if incident is None or incident.is_outdated or not (crash or harm or incident.repeats_until_ns):
            return None
        lasts = harm is not None and harm.span_ns is None
        stuck = self._outages.outlook(harm.causes) if harm is not None and lasts else ""
        if crash is not None and not crash.is_back and not stuck:
            stuck = (self._outages.stall_at(self._cluster.kernel.now_ns) if crash.waits else "") or next(
                self._stuck(crash, harm), ""
            )
        first = harm.texts if harm is not None else (_harmless(crash),) if crash and not crash.is_back else ()
        if crash is None and harm is None:
            first = (localized("No Service has gone down this time."),)
        if crash is not None and harm is not None and not harm.is_outage:
            first = (localized("No Service went down."), *first)
        return ConsequenceRecord(
            began_ns=incident.began_ns, hosts=tuple(incident.hosts),
            text=words(*first, stuck or (_return(crash, self._objects) if crash is not None and crash.is_back else "")),
            tone=harm.tone if harm is not None else "wait" if stuck or (crash and crash.waits) else "ok",
            improvement=self._improvement(harm) if harm is not None and harm.is_outage else None,
        )

    def _improvement(self, harm: Harm) -> Improvement | None:
        """Only if one Service is at fault, was not down already, and has lost all of its Pods with one node."""
        first = harm.downtimes[0]
        causes = distinct(cause for each in harm.downtimes for cause in each.all_causes)
        if first.weakness is None or not is_due_to(first.weakness, causes):
            return None
        if any(first.service not in (each.service, each.because) for each in harm.downtimes):
            return None
        if first.until_ns is None and self._cluster.kernel.now_ns - first.from_ns < BRIEF_NS:
            return None  # its other causes may not have shown yet
        is_stalled = bool(self._outages.stall_at(first.from_ns))
        found = improvement_for(first.weakness, causes, first.from_ns, self._cluster, is_stalled=is_stalled)
        own = (each for each in self._availability.downtimes.values() if each.service == first.service)
        earlier = (each for each in own if each.from_ns < first.from_ns and each.state != "partly")
        return None if found is None or any((each.until_ns or 0) >= found.from_ns for each in earlier) else found

    def _stuck(self, crash: _Crash, harm: Harm | None = None) -> Iterator[str]:
        """What does not heal by itself."""
        for pod in crash.pods.values():
            owner = controller_of(pod.document)
            if owner is None:
                yield localized("Nothing replaces {pod}: it has no controller.", pod=pod.name)
            elif owner["kind"] == "StatefulSet" and is_deleting(pod.document):
                yield localized(
                    "The StatefulSet will not replace {pod} until {host} is back or its Node is deleted.",
                    pod=pod.name, host=node_name_of(pod.document),
                )
        is_told = harm is not None and any(each.kind == "unschedulable" for each in harm.causes)
        for pod in self._objects.all_of(PODS) if crash.evicted and not is_told else ():
            is_refused = (find_condition(pod.document, "PodScheduled") or {}).get("status") == "False"
            if is_refused and group_of(pod) in crash.groups:
                yield localized("The new Pod {pod} does not fit on any node.", pod=pod.name)


def _told(downtimes: list[Downtime], began_ns: int) -> list[Downtime]:
    """An older outage is told with those of an incident in its namespace, unless it outlasts them. If the incident has
    caused none, every older one is still true."""
    caused = [each for each in downtimes if each.from_ns >= began_ns]
    if not (outages := [each for each in caused if each.state != "partly"]):
        return downtimes
    lasting = [each for each in outages if each.until_ns is None]
    hit = {each.service.partition("/")[0] for each in lasting or outages}
    older = [each for each in downtimes if each.from_ns < began_ns and each.service.partition("/")[0] in hit]
    outlasting = {each.service for each in older if each.until_ns is None and not lasting}
    return [*caused, *(each for each in older if each.service not in outlasting)]


def _is_users(pod: Stored, host: str) -> bool:
    """Pods of DaemonSets and static Pods belong to their node."""
    document = pod.document
    if node_name_of(document) != host or pod.namespace == SYSTEM or pod_is_terminal(document) or is_deleting(document):
        return False
    return (controller_of(document) or {}).get("kind") not in ("DaemonSet", "Node")


def _harmless(crash: _Crash) -> str:
    if not crash.count:
        return localized(
            "No Service went down: {host} was only running node-specific Pods, such as DaemonSet Pods.",
            host=crash.host,
        )
    if crash.waits:
        return localized(
            "No Service went down. The Pods on {host} are dead but have not been evicted yet.", host=crash.host,
        )
    if not crash.is_given_up:
        return localized("No Service went down. The Pods on {host} were deleted.", host=crash.host)
    return localized(
        "No Service went down. The Pods on {host} were evicted after {time}.",
        host=crash.host, time=span_text(crash.evicted_ns - crash.time_ns),
    )


def _return(crash: _Crash, objects: Objects) -> str:
    nodes = (objects.get(NODES, "", name) for name in crash.nodes)
    may_be_evicted = any(node is None or no_execute_taints(node.document) for node in nodes)
    if not crash.count or (not crash.is_given_up and (may_be_evicted or crash.evicted)):
        return localized("{host} is back.", host=crash.host)
    if not crash.evicted:
        return localized("{host} is back. Nothing was evicted, so the node keeps its Pods.", host=crash.host)
    if any(is_deleting(pod.document) for pod in crash.pods.values()):
        return localized("{host} is back and is removing its evicted Pods.", host=crash.host)
    return localized("{host} is back and has removed its evicted Pods. Running Pods do not move back.", host=crash.host)
