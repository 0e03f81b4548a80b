"""Rules for writes of nodes, workloads, endpoints and other objects. Pods have rules of their own."""

from collections.abc import Callable, Iterator
from typing import Any

from orrery.cluster import Cluster
from orrery.controllers.workloads.reasons import ScaledFirst
from orrery.etcd.events import EtcdApplied
from orrery.kernel import localized
from orrery.machinery.objects import Object, condition_is_true, dig, find_condition, is_deleting, labels_of
from orrery.run.facts.causal.log import LONGEST_DETAIL, CausalFact, FactLog
from orrery.run.facts.causal.writes import ObjectWrite, address_of, owner_address, write_of
from orrery.run.facts.objects.stored import Stored
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.run.facts.workloads.status import AUTOMATIC_TAINTS, PRESSURES, taints_of
from orrery.run.words import settings
from orrery.run.words.names import DELETED, NODE_CONTROLLER, controller_name, cut

# What controllers do to other kinds is bookkeeping.
TOLD = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "PersistentVolumeClaim", "PersistentVolume")
WARNED = {"PersistentVolumeClaim": "persistentvolumeclaims", "Service": "services"}
SCALED_FIRST = "scaled first"  # the kind of a fact
AUTOSCALER = "horizontal-pod-autoscaler"


class ObjectRules:
    def __init__(self, log: FactLog, cluster: Cluster) -> None:
        self._log = log
        self._cluster = cluster

    def changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        kind = either.resource.kind
        if kind == "Node" and before is not None and after is not None:
            self._node(event, before.document, after)
        elif (
            kind == "EndpointSlice" and after is not None and "kubernetes.io/service-name" in labels_of(after.document)
        ):
            self._endpoints(event, before, after)
        elif kind in TOLD or kind == "Node" or (kind != "IPAddress" and self._log.at(event.flow) is not None):
            self._object(event, before, after, either)

    def reported(self, event: EtcdApplied, report: Object) -> None:
        """A new Event object. A controller's warning about a claim or a Service is all that tells why it waits."""
        about = report.get("involvedObject") or {}
        if report.get("type") != "Warning" or about.get("kind") not in WARNED:
            return
        subject = f"object:object/{WARNED[about['kind']]}/{about.get('namespace')}/{about.get('name')}"
        message, last = str(report.get("message", ""))[:LONGEST_DETAIL], self._log.last(subject)
        if last is None or last.detail != message:
            text = localized("warned about {name}: {reason}", name=cut(str(about.get("name"))), reason=cut(message, 60))
            actor = write_of(self._log, event).actor
            self._log.add(CausalFact("warned", subject, actor, text, "bad", detail=message), event, last)

    def _object(self, event: EtcdApplied, before: Stored | None, after: Stored | None, either: Stored) -> None:
        kind = either.resource.kind
        name = f"{kind} {cut(either.name)}"
        changed = _change(name, before.document if before else None, after.document if after else None)
        if changed is None:
            return
        write = write_of(self._log, event)
        if not write.by_person and ((kind not in TOLD and kind != "Node") or changed[0] == "changed"):
            return
        subject = f"host:{either.name}" if kind == "Node" else address_of(either)
        fact = CausalFact(
            f"{changed[0]} {kind}", subject, write.actor, changed[1], name=f"{either.namespace}/{either.name}"
        )
        if write.by_person:
            fact.minor = changed[0] in ("created", "deleted", "changed")
            if changed[0] == "created":
                fact.text = localized("stored {object} in etcd", object=name)
            write.add(fact)
            return
        owner = owner_address(either)
        report = write.reconciled
        if report is not None and report.controller in (AUTOSCALER, "cronjob"):  # these act when a timer says so
            plural = "cronjobs" if report.controller == "cronjob" else "horizontalpodautoscalers"
            fact.sudden, fact.detail = True, f"{report.observed}; {report.difference}"
            write.cause = self._log.last(f"object:object/{plural}/{report.key}") or write.cause
        if isinstance(write.reason, ScaledFirst) and changed[0] in ("grown", "shrunk"):
            fact.kind = SCALED_FIRST
            fact.text = localized("{text} before the rollout, because the replicas changed too", text=fact.text)
        if changed[0] == "finished":
            fact.actor = controller_name("job")
            fact.tone = "ok" if condition_is_true(either.document, "Complete") else "bad"
        write.add(fact, write.cause or self._log.last(owner) or self._log.last(subject))

    def _endpoints(self, event: EtcdApplied, before: Stored | None, after: Stored) -> None:
        was, now = _ready_endpoints(before.document) if before else [], _ready_endpoints(after.document)
        if was == now:
            return
        service = labels_of(after.document)["kubernetes.io/service-name"]
        text = localized("updated Service {name}: {count} ready", name=cut(service), count=len(now))
        subject = f"object:object/services/{after.namespace}/{service}"
        write = write_of(self._log, event)
        fact = CausalFact(
            "endpoints",
            subject,
            write.actor,
            text,
            "pink" if now else "bad",
            part="fewer" if len(now) < len(was) else "more",
        )
        write.add(fact, write.cause or self._log.last(subject))

    def _node(self, event: EtcdApplied, old: Object, after: Stored) -> None:
        makers = list(self._node_changes(old, after.document, after.name))
        if not makers:
            return
        write = write_of(self._log, event)
        for make in makers:
            fact = make(write)
            is_automatic = fact.kind in ("tainted", "untainted") and fact.part.startswith(AUTOMATIC_TAINTS)
            cause = self._log.last(fact.subject, "not-ready", "node-ready") if is_automatic else None
            if fact.kind == "node-ready":  # a heartbeat has no cause
                lost = self._log.last(fact.subject, "not-ready")
                repairs = [each for each in self._log.of_kind("repair") if lost and each.number > lost.number]
                cause = repairs[-1] if repairs else write.cause or lost
            write.add(fact, cause, flow=event.flow if fact.kind == "not-ready" and fact.setting else 0)

    def _node_changes(self, old: Object, new: Object, name: str) -> Iterator[Callable[[ObjectWrite], CausalFact]]:
        def fact(kind: str, text: str, actor: str = "", **fields: Any) -> Callable[[ObjectWrite], CausalFact]:
            return lambda write: CausalFact(kind, f"host:{name}", actor or write.actor, text, **fields)

        ready = readiness(dict(new))
        if ready != readiness(dict(old)):
            if ready == "True":
                text = localized("reported {node} Ready", node=name)
                yield fact("node-ready", text, tone="ok")
            elif ready == "False":
                text = localized("reported {node} NotReady", node=name)
                yield fact(
                    "not-ready", text, tone="bad", detail=(find_condition(new, "Ready") or {}).get("message", "")
                )
            else:
                text = localized("saw no heartbeat, marked {node} NotReady", node=name)
                grace = settings.node_grace(self._cluster.config.node_monitor_grace_period_ns)
                yield fact("not-ready", text, NODE_CONTROLLER, tone="wait", setting=grace)
        for pressure in PRESSURES:
            if condition_is_true(new, pressure) and not condition_is_true(old, pressure):
                text = localized("reported {condition} on {node}", condition=pressure, node=name)
                yield fact("pressure", text, tone="bad", part=pressure, sudden=True)
        if (closed := bool(dig(new, "spec", "unschedulable"))) != bool(dig(old, "spec", "unschedulable")):
            yield (
                fact(
                    "cordoned",
                    localized("marked {node} unschedulable", node=name),
                    tone="wait",
                )
                if closed
                else fact(
                    "uncordoned",
                    localized("marked {node} schedulable", node=name),
                    tone="ok",
                )
            )
        had, has = taints_of(old), taints_of(new)
        for taint in (*has, *had):
            is_automatic = taint.startswith(AUTOMATIC_TAINTS)
            if (taint in had and taint in has) or (is_automatic and not taint.endswith("NoExecute")):
                continue
            if is_automatic and taint in had and any(
                each.startswith(AUTOMATIC_TAINTS) and each.endswith("NoExecute") for each in has
            ):
                continue  # not-ready and unreachable replace each other, which is no recovery
            parts = {"node": name, "taint": cut(taint.removeprefix(AUTOMATIC_TAINTS))}
            yield (
                fact(
                    "tainted",
                    localized("tainted {node} with {taint}", **parts),
                    part=taint,
                    minor=is_automatic,
                )
                if taint in has
                else fact(
                    "untainted",
                    localized("removed the taint {taint} from {node}", **parts),
                    part=taint,
                    minor=is_automatic,
                )
            )
        if labels_of(old) != labels_of(new):
            yield fact("labelled", localized("changed the labels of {node}", node=name))


def _ready_endpoints(endpoint_slice: Object) -> list[str]:
    endpoints = endpoint_slice.get("endpoints") or ()
    return sorted(str(each.get("addresses")) for each in endpoints if dig(each, "conditions", "ready") is not False)


def _images(document: Object) -> list[str]:
    return [each.get("image", "") for each in dig(document, "spec", "template", "spec", "containers", default=())]


def _template_change(name: str, old: Object, new: Object) -> str:
    """What a write did to an object's Pod template; "" if nothing."""
    if (images := _images(new)) != _images(old):
        return localized("set the image of {object} to {images}", object=name, images=cut(", ".join(images)))
    if dig(old, "spec", "template") != dig(new, "spec", "template"):
        return localized("changed the Pod template of {object}", object=name)
    return ""


def _change(name: str, old: Object | None, new: Object | None) -> tuple[str, str] | None:
    """What a write did to an object: a kind of fact, and its text. None: nothing that a story tells."""
    if new is None or (old is not None and is_deleting(new)):
        if old is not None and is_deleting(old):
            return None
        return "deleted", DELETED.filled({"what": name})
    if old is None:
        return "created", localized("created {object}", object=name)
    was, now = dig(old, "spec", "replicas"), dig(new, "spec", "replicas")
    is_scaled = isinstance(was, int) and isinstance(now, int) and was != now
    if updated := _template_change(name, old, new):
        both = localized("{updated}, and its replicas from {was} to {now}", updated=updated, was=was or 0, now=now or 0)
        return "updated", both if is_scaled else updated
    if is_scaled:
        return "grown" if now > was else "shrunk", localized(
            "scaled {object} from {was} to {now}", object=name, was=was, now=now,
        )
    if new.get("kind") == "Job":
        for outcome in ("Complete", "Failed"):
            if condition_is_true(new, outcome) and not condition_is_true(old, outcome):
                return "finished", localized("marked {object} {outcome}", object=name, outcome=outcome)
    if new.get("kind") == "PersistentVolumeClaim" and dig(new, "status", "phase") == "Bound" != dig(
        old, "status", "phase"
    ):
        return "bound", localized("bound {object} to a volume", object=name)
    if labels_of(old) != labels_of(new) or any(
        old.get(key) != new[key] for key in new if key not in ("metadata", "status")
    ):
        return "changed", localized("stored the change to {object}", object=name)
    return None
