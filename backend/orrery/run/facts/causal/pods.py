"""Rules for a Pod's life: created, scheduled, started, ready, restarted, evicted, gone.

A kubelet works on many Pods at once, so the cause of its fact is the previous fact of the same Pod, unless the trace
names a newer fault or action.
"""

from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.cluster import Cluster
from orrery.controllers.nodes.reasons import TolerationOver
from orrery.controllers.workloads.reasons import TooFewPods
from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, TraceEvent, localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    dig,
    find_condition,
    is_deleting,
    node_name_of,
    pod_is_ready,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS
from orrery.node.events import ContainerChanged, ImagePulled, ProbeResult
from orrery.node.kubelet.manifests.static_pods import is_mirror
from orrery.records.figures import Tone
from orrery.run.facts.causal.log import LONGEST_DETAIL, ORIGINS, CausalFact, FactLog
from orrery.run.facts.causal.writes import ObjectWrite, owner_address, write_of
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.scheduling.eligible_nodes import selected_nodes
from orrery.run.facts.workloads.open_ports import open_ports, running_in
from orrery.run.facts.workloads.status import PULL_FAILURES, back_offs, container_of, statuses
from orrery.run.words import settings
from orrery.run.words.names import NODE_CONTROLLER, SCHEDULER, cut, pod_name
from orrery.scheduler.events import SchedulingDecision

KUBELET = "kubelet"
ON_ITS_WAY = ("", "ContainerCreating", "PodInitializing", "CrashLoopBackOff")
# Reasons of Events that tell what a Pod's status does not.
OBSTACLES = ("FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox", "FailedPrepareDynamicResources")
NEEDED = ("ConfigMap", "Secret", "PersistentVolumeClaim")
EXEC_COUNTS_NS = 45 * SECOND  # a probe with the default settings needs 30 s to fail


class PodRules:
    def __init__(self, log: FactLog, cluster: Cluster, objects: Objects) -> None:
        self._log = log
        self._cluster = cluster
        self._objects = objects
        self._pulls: dict[str, dict[str, int]] = {}  # by node and image: when it last arrived

    def _pod(self, key: str, uid: str) -> Stored | None:
        """The Pod, unless it is being deleted: then its containers end as they should."""
        found = self._objects.get(PODS, *key.partition("/")[::2])
        return (
            found if found is not None and uid_of(found.document) == uid and not is_deleting(found.document) else None
        )

    def _follow(self, fact: CausalFact, event: TraceEvent, *, request: int = 0, also: str = "") -> None:
        """Adds the next fact of a Pod."""
        previous, behind = self._log.last(fact.subject), self._log.behind(event)
        is_newer = (
            behind is not None
            and behind.subject != fact.subject
            and (previous is None or behind.number > previous.number)
        )
        helps = (
            fact.kind in ("scheduled", "started")
            and previous is not None
            and (previous.tone == "bad" or previous.kind == "nominated")
        )
        enabler = behind if behind and is_newer and (behind.kind in ORIGINS or helps) else None
        if helps and previous is not None:
            enabler = self._supplied(previous) or enabler
        if fact.kind in ("scheduled", "unschedulable"):
            enabler = enabler or self._log.leaders.get(event.source)
        if fact.tone == "bad" and fact.kind in ("exited", "readiness", "liveness"):
            entered = self._log.last(f"exec:{fact.name}")
            if entered is not None and event.time_ns - entered.time_ns < EXEC_COUNTS_NS:
                enabler = enabler or entered
        self._log.add(fact, event, previous, enabler=enabler, request=request, also=also)

    def answered(self, event: RequestAudited) -> None:
        """What a command changes in a container is not traced, so it is told before a failure that follows soon."""
        action = self._log.at(event.flow) if event.subresource == "exec" and event.code < 400 else None
        if action is not None:
            text = localized("ran the command in {pod}", pod=pod_name(event.name))
            fact = CausalFact("exec", f"exec:{event.namespace}/{event.name}", KUBELET, text, minor=True)
            self._log.add(fact, event, action)

    def _supplied(self, obstacle: CausalFact) -> CausalFact | None:
        """The creation of an object that an obstacle names. Kubelets find it by retrying: the trace has no link."""
        made = (fact for kind in NEEDED for fact in reversed(self._log.of_kind(f"created {kind}")))
        return next((fact for fact in made if f'"{fact.name.partition("/")[2]}"' in obstacle.detail), None)

    # -- the scheduler

    def decided(self, event: SchedulingDecision) -> None:
        pod = self._pod(event.pod, event.uid)
        if pod is None:
            return
        name = pod_name(pod.name)
        if event.selected is not None:
            parts: dict[str, Any] = {"node": event.selected, "pod": name, "count": event.feasible}
            if event.is_restored:
                text = localized("placed {pod} on {node}, restored from the stored run", **parts)
            elif event.ties > 1:
                text = localized(
                    "chose {node} for {pod} at random in a {count}-way tie", **parts | {"count": event.ties},
                )
            elif event.feasible > 1:
                text = localized("chose {node} for {pod}, the best of {count}", **parts)
            else:
                text = localized("chose {node} for {pod}, the only node that fits", **parts)
            self._follow(_fact("scheduled", pod, SCHEDULER, text, part=event.selected), event)
        elif event.preemption is not None and event.preemption.victims:
            text = localized(
                "found no room for {pod}, chose Pods to evict from {node}", pod=name, node=event.preemption.node,
            )
            self._follow(_fact("nominated", pod, SCHEDULER, text, "wait", detail=event.message), event)
        else:
            detail = event.message.partition(" preemption:")[0][:LONGEST_DETAIL]
            last = self._log.last(f"pod:{event.uid}")
            if last is None or (last.detail != detail and last.kind != "nominated"):
                text = localized(
                    "found no node for {pod}: {reason}",
                    pod=name,
                    reason=self._reason_of_wanted_nodes(pod, event) or _main_reason(detail),
                )
                self._follow(_fact("unschedulable", pod, SCHEDULER, text, "bad", detail=detail), event)

    def _reason_of_wanted_nodes(self, pod: Stored, event: SchedulingDecision) -> str:
        """Why the nodes that the Pod has chosen refuse it; "" if it has chosen all, or none."""
        nodes = {node.name: node.document for node in self._objects.all_of(NODES)}
        wanted = dict.fromkeys(selected_nodes(pod.document, nodes.values()))
        if len(wanted) in (0, len(nodes)):
            return ""
        if not any(condition_is_true(nodes[name], "Ready") for name in wanted):
            return localized("none of the nodes that it may use is ready")
        refusals = [each.filters[-1] for each in event.nodes if each.node in wanted and each.filters]
        reasons = [reason for refusal in refusals for reason in refusal.reasons]
        return cut(max(reasons, key=lambda reason: ("taint" not in reason, reasons.count(reason)), default=""), 60)

    # -- the kubelet

    def pulled(self, event: ImagePulled) -> None:
        self._pulls.setdefault(event.source.partition("/")[0], {})[event.image] = event.time_ns

    def container_changed(self, event: ContainerChanged) -> None:
        pod = self._pod(event.pod, event.uid) if event.state in ("running", "exited") else None
        if pod is None:
            return
        spec = pod.document["spec"]
        is_only = len(spec.get("containers", ())) + len(spec.get("initContainers") or ()) == 1
        name = (
            pod_name(pod.name)
            if is_only
            else localized("container {name}", name=cut(event.container))
        )
        fact = self._started(event, pod, name) if event.state == "running" else self._exited(event, pod, name)
        fact.part = event.container
        self._follow(fact, event, also=owner_address(pod) if event.state == "exited" else "")

    def _started(self, event: ContainerChanged, pod: Stored, name: str) -> CausalFact:
        if event.attempt:
            span_ns = back_offs(pod.document).get(event.container)
            text = localized("restarted {name} (#{count})", name=name, count=event.attempt)
            return _fact("restarted", pod, KUBELET, text, "wait", setting=settings.back_off(span_ns) if span_ns else "")
        previous = self._log.last(f"pod:{event.uid}")
        pulled_ns = self._pulls.get(node_name_of(pod.document), {}).get(event.image, -1)
        if previous is None or pulled_ns < previous.time_ns:
            return _fact(
                "started", pod, KUBELET, localized("started {name}", name=name), "ok"
            )
        image = cut(str(container_of(pod.document, event.container).get("image", event.image)))
        return _fact(
            "started",
            pod,
            KUBELET,
            localized("pulled {image}, started {name}", image=image, name=name),
            "ok",
        )

    def _exited(self, event: ContainerChanged, pod: Stored, name: str) -> CausalFact:
        actor, previous = localized("The container"), self._log.last(f"pod:{event.uid}")
        if event.reason == "OOMKilled":
            limit = dig(container_of(pod.document, event.container), "resources", "limits", "memory")
            text = localized("killed {name}: out of memory", name=name)
            kernel = localized("Linux kernel")
            return _fact("exited", pod, kernel, text, "bad", setting=f"limits.memory={limit}" if limit else "")
        if previous is not None and previous.kind in ("liveness", "startup") and previous.part == event.container:
            text = localized("killed {name} after a failed probe", name=name)
            grace_s = dig(pod.document, "spec", "terminationGracePeriodSeconds", default=30)
            return _fact("exited", pod, KUBELET, text, "bad", setting=_grace(grace_s, event.time_ns - previous.time_ns))
        text = localized("{name} exited with code {code}", name=name, code=event.exit_code)
        tone: Tone = "bad" if event.exit_code else "plain"
        return _fact("exited", pod, actor, text, tone, detail=cut(event.error_line, LONGEST_DETAIL))

    def probed(self, event: ProbeResult) -> None:
        pod = self._pod(event.pod, event.uid)
        if pod is None or event.success:
            return
        setting = settings.probe(container_of(pod.document, event.container), event.probe, passes=False)
        self._probe_failed(event, pod, event.probe, event.container, event.output, setting)

    def _probe_failed(
        self, event: TraceEvent, pod: Stored, probe: str, container: str, output: str, setting: str = ""
    ) -> None:
        text = localized("saw {pod} fail its {probe} probe", probe=probe, pod=pod_name(pod.name))
        is_expected = probe == "readiness" and (is_deleting(pod.document) or not pod_is_ready(pod.document))
        tone: Tone = "wait" if is_expected else "bad"  # a Pod that starts or stops fails this probe
        fact = _fact(probe, pod, KUBELET, text, tone, setting=setting, detail=output[:LONGEST_DETAIL], part=container)
        fact.ports = open_ports(running_in(self._cluster, pod.document, event.time_ns))
        self._follow(fact, event)

    def reported(self, event: EtcdApplied, report: Object) -> None:
        """A new Event object."""
        about = report.get("involvedObject") or {}
        pod = self._pod(f"{about.get('namespace')}/{about.get('name')}", about.get("uid", ""))
        if pod is not None and report.get("reason") in OBSTACLES:
            self._blocked(event, pod, str(report.get("message", "")))
        elif pod is not None and str(report.get("message")).startswith("Readiness probe failed"):
            last = self._log.last(f"pod:{about['uid']}")
            if last is not None and last.kind in ("started", "restarted"):  # it has never passed, so no verdict changes
                self._probe_failed(event, pod, "readiness", last.part, str(report["message"]))

    def _blocked(self, event: EtcdApplied, pod: Stored, message: str, text: str = "") -> None:
        text = text or localized(
            "cannot start {pod}: {reason}", pod=pod_name(pod.name), reason=cut(message.rpartition(" : ")[2], 60),
        )
        last = self._log.last(f"pod:{uid_of(pod.document)}")
        if last is None or last.text != text:
            self._follow(_fact("blocked", pod, KUBELET, text, "bad", detail=message[:LONGEST_DETAIL]), event)

    # -- writes

    def changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if before is None:
            assert after is not None
            self._created(write_of(self._log, event), after)
        elif not is_deleting(before.document) and (after is None or is_deleting(after.document)):
            self._deleted(write_of(self._log, event), after or before)
        elif after is None:
            self._gone(write_of(self._log, event), before)
        elif not is_deleting(after.document):
            self._status_changed(event, before.document, after)

    def _created(self, write: ObjectWrite, pod: Stored) -> None:
        name, owner = pod_name(pod.name), owner_address(pod)
        text = localized("created {pod}", pod=name)
        if write.by_person:
            text = localized("stored Pod {pod} in etcd", pod=name)
        elif isinstance(lacking := write.reason, TooFewPods) and write.controller == "replicaset":
            text = localized(
                "had {had} of {wanted} Pods, created {pod}", had=lacking.found, wanted=lacking.wanted, pod=name,
            )
        fact = _fact("created", pod, write.actor, text, minor=write.by_person)
        cause = write.cause or self._log.last(owner)
        if write.controller == "job" and cause is not None and cause.kind == "exited" and cause.tone == "bad":
            fact.tone, fact.setting = "wait", settings.BACK_OFF
        write.add(fact, cause)

    def _deleted(self, write: ObjectWrite, pod: Stored) -> None:
        name, node = pod_name(pod.name), node_name_of(pod.document)
        reason = (find_condition(pod.document, "DisruptionTarget") or {}).get("reason", "")
        fact = _fact("deleted", pod, write.actor, localized("deleted {pod}", pod=name))
        cause = write.cause or self._log.last(owner_address(pod))
        if isinstance(write.reason, TolerationOver):
            seconds = write.reason.toleration_s
            fact.kind, fact.tone, fact.setting = "evicted", "wait", settings.toleration(seconds) if seconds else ""
            fact.text = (
                localized("waited, then evicted {pod}", pod=name)
                if seconds
                else (
                    localized("evicted {pod}: no toleration", pod=name)
                )
            )
            taints = [
                each for each in self._log.of(f"host:{node}") if each.kind == "tainted" and "NoExecute" in each.part
            ]
            cause = taints[-1] if taints else cause
        elif reason == "PreemptionByScheduler":
            fact.kind, fact.text = "evicted", localized("preempted {pod}", pod=name)
        elif reason == "EvictionByEvictionAPI":
            fact.kind = "evicted"
            fact.text = localized("evicted {pod} from {node}", pod=name, node=node)
        elif write.by_person:
            fact.minor = True
            if is_deleting(pod.document):
                fact.text = localized("marked {pod} Terminating", pod=name)
        write.add(fact, cause, also=owner_address(pod))

    def _gone(self, write: ObjectWrite, pod: Stored) -> None:
        name = pod_name(pod.name)
        fact = _fact(
            "gone", pod, write.actor, localized("removed {pod}", pod=name), "plain"
        )
        deleted = self._log.last(fact.subject, "deleted", "evicted")
        if not write.component.endswith("/kubelet") or deleted is None:
            write.add(fact, write.cause or deleted, also=owner_address(pod))
            return
        fact.text = localized("stopped and removed {pod}", pod=name)
        grace_s = dig(pod.document, "spec", "terminationGracePeriodSeconds", default=30)
        fact.setting = _grace(grace_s, write.event.time_ns - deleted.time_ns)
        back = self._log.last(f"host:{node_name_of(pod.document)}", "node-ready")
        request = write.request.id if write.request is not None else 0
        self._log.add(fact, write.event, deleted, enabler=back, request=request, also=owner_address(pod))

    def _status_changed(self, event: EtcdApplied, old: Object, pod: Stored) -> None:
        new, name = pod.document, pod_name(pod.name)
        if dig(new, "status", "phase") == "Failed" != dig(old, "status", "phase") and dig(new, "status", "reason"):
            text = localized("terminated {pod}: {reason}", pod=name, reason=new["status"]["reason"])
            fact = _fact(
                "ended", pod, KUBELET, text, "bad", detail=dig(new, "status", "message", default=""), sudden=True
            )
            write = write_of(self._log, event)
            self._follow(fact, event, request=write.request.id if write.request else 0, also=owner_address(pod))
        elif pod_is_ready(new) != pod_is_ready(old):
            self._readiness_changed(write_of(self._log, event), pod)
        for status in statuses(new):
            waiting = dig(status, "state", "waiting", default={})
            if waiting.get("reason", "") in PULL_FAILURES:
                text = localized("cannot pull {image}", image=cut(status.get("image", "")))
                self._blocked(event, pod, waiting.get("message", ""), text)
                return
            if waiting.get("reason", "") not in ON_ITS_WAY:
                self._blocked(event, pod, waiting.get("message") or waiting["reason"])
                return

    def _readiness_changed(self, write: ObjectWrite, pod: Stored) -> None:
        name, request = pod_name(pod.name), write.request.id if write.request is not None else 0
        if pod_is_ready(pod.document):
            probed = next((each for each in pod.document["spec"]["containers"] if "readinessProbe" in each), None)
            text = localized("reported {pod} Ready", pod=name)
            setting = settings.probe(probed, "readiness", passes=True) if probed is not None else ""
            fact = _fact("ready", pod, KUBELET, text, "ok", setting=setting, minor=probed is None)
            previous = self._log.last(fact.subject)
            if previous is not None and previous.kind == "lost":
                fact.minor, fact.setting = False, ""
                back = self._log.last(f"host:{node_name_of(pod.document)}", "node-ready")
                self._log.add(fact, write.event, previous, enabler=back, request=request)
            else:
                self._follow(fact, write.event, request=request)
        elif not write.component.endswith("/kubelet"):
            text = localized("marked {pod} as not ready", pod=name)
            lost = self._log.last(f"host:{node_name_of(pod.document)}", "not-ready")
            write.add(_fact("lost", pod, NODE_CONTROLLER, text, "wait"), lost)
        elif is_mirror(pod.document):
            text = localized("reported {pod} not ready", pod=name)
            self._follow(_fact("down", pod, KUBELET, text, "bad", sudden=True), write.event, request=request)
        elif (previous := self._log.last(f"pod:{uid_of(pod.document)}")) is not None:
            self._log.alias(previous, request)


def _fact(kind: str, pod: Stored, actor: str, text: str, tone: Tone = "blue", **fields: Any) -> CausalFact:
    return CausalFact(
        kind, f"pod:{uid_of(pod.document)}", actor, text, tone, name=f"{pod.namespace}/{pod.name}", **fields
    )


def _grace(grace_s: int, took_ns: int) -> str:
    """The grace period, if a container has used it up."""
    return f"terminationGracePeriodSeconds={grace_s}" if 0 < grace_s <= took_ns / SECOND + 1 < grace_s + 5 else ""


def _main_reason(message: str) -> str:
    """Of the reasons in the scheduler's message, that of most nodes. Taints count last: the control plane has some."""
    reasons = message.partition("available: ")[2].partition(". ")[0].rstrip(".").split(", ")
    counted = [(int(count), rest) for count, _, rest in (each.partition(" ") for each in reasons) if is_decimal(count)]
    if not counted:
        return cut(reasons[0] or message, 60)
    return cut(max(counted, key=lambda each: ("taint" not in each[1], each[0]))[1], 60)
