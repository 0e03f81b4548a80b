"""Inside a Pod: conditions, volumes, probes, requested resources, and what NetworkPolicies decided."""

from collections.abc import Iterable, Mapping
from typing import Literal

from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND
from orrery.machinery.objects import Object, conditions_of, dig
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PODS
from orrery.machinery.storage.volumes import claim_name, volume_name_of
from orrery.node.events import ContainersMeasured, PolicyDecided, VolumeChanged
from orrery.node.policies.explaining import explained
from orrery.records.interiors import PodDetailPart, PolicyDecisionsPart, PolicyDecisionView, ProbeSpec, VolumeView
from orrery.records.texts import localize
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.record_store import RecordStore

PROBES = ("startup", "liveness", "readiness")
REASON_LONGEST = 200
SHOWN = 8  # volumes, and probes
DECISIONS_KEPT = 4  # drops, and as many allowed connections

MountState = Literal["", "staged", "published"]
Decisions = dict[tuple[str, str, str], PolicyDecided]  # by direction, other end and destination; the newest last
_STATES: dict[str, MountState] = {"staged": "staged", "published": "published", "unpublished": "staged"}


class PodDetails(InteriorProjection):
    def __init__(self, store: RecordStore, objects: Objects) -> None:
        super().__init__(store)
        self._objects = objects
        self._mounted: dict[str, dict[str, MountState]] = {}  # by the Pod's uid and the PersistentVolume
        self._used: dict[str, dict[str, str]] = {}  # by the Pod's uid and the container
        self._decided: dict[str, Decisions] = {}  # by uid
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {
            VolumeChanged: self._volume_changed, ContainersMeasured: self._measured, PolicyDecided: self._policy_decided
        }

    def _policy_decided(self, event: PolicyDecided) -> None:
        """The Pod at the other end shows drops too, and that they have ended."""
        self._keep_decision(event, event.pod, event.direction, event.other)
        self._keep_decision(event, event.other, "Egress" if event.direction == "Ingress" else "Ingress", event.pod)

    def _keep_decision(self, event: PolicyDecided, pod: str, direction: str, other: str) -> None:
        namespace, _, name = pod.partition("/")
        stored = self._objects.get(PODS, namespace, name)
        if stored is None:
            return
        decided, key = self._decided.setdefault(_uid(stored), {}), (direction, other, event.destination)
        before = decided.get(key)
        if event.policy and (before.pod if before is not None else pod) != event.pod:
            return  # that one end allows it says nothing about the other end
        if before is not None and before.policy == event.policy and event.time_ns - before.time_ns < SECOND:
            return  # under load the record changes once a second
        decided.pop(key, None)
        decided[key] = event
        for old in [each for each, one in decided.items() if bool(one.policy) == bool(event.policy)][:-DECISIONS_KEPT]:
            del decided[old]
        self._touch(event.time_ns, f"pod/{_uid(stored)}", "policies", lambda: PolicyDecisionsPart(decisions=tuple(
            sorted((_decision(one, *ends[:2]) for ends, one in reversed(decided.items())), key=lambda one: one.allowed)
        )))

    def _measured(self, event: ContainersMeasured) -> None:
        self._used[event.uid] = {
            name: f"cpu {cpu}m, memory {memory or '<1'}Mi" for name, (cpu, memory) in event.used.items()
        }
        self._show_if_known(event)

    def _volume_changed(self, event: VolumeChanged) -> None:
        volumes = self._mounted.setdefault(event.uid, {})
        state = _STATES.get(event.state)
        if state is None:
            volumes.pop(event.volume, None)
        else:
            volumes[event.volume] = state
        self._show_if_known(event)

    def _show_if_known(self, event: VolumeChanged | ContainersMeasured) -> None:
        namespace, _, name = event.pod.partition("/")
        stored = self._objects.get(PODS, namespace, name)
        if stored is not None and _uid(stored) == event.uid:
            self._show(event.time_ns, stored)

    def _show(self, t_ns: int, pod: Stored) -> None:
        self._touch(t_ns, f"pod/{_uid(pod)}", "detail", lambda: detail(
            pod.document, self._states(pod), self._used.get(_uid(pod))))

    def _states(self, pod: Stored) -> dict[str, MountState]:
        """The mount states by volume name in the Pod."""
        mounted = self._mounted.get(_uid(pod))
        if not mounted:
            return {}
        found: dict[str, MountState] = {}
        for volume in dig(pod.document, "spec", "volumes", default=()):
            claim = self._objects.get(PERSISTENTVOLUMECLAIMS, pod.namespace, claim_name(pod.document, volume))
            if claim is not None:
                found[volume["name"]] = mounted.get(volume_name_of(claim.document), "")
        return found

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        if either is None or either.resource is not PODS:
            return
        if before is not None and (after is None or before.document["metadata"]["uid"] != _uid(after)):
            self._touch(event.time_ns, f"pod/{_uid(before)}", "detail", lambda: None)
            self._mounted.pop(_uid(before), None)
            self._used.pop(_uid(before), None)
            if self._decided.pop(_uid(before), None):
                self._touch(event.time_ns, f"pod/{_uid(before)}", "policies", lambda: None)
        if after is not None:
            self._show(event.time_ns, after)


def _uid(stored: Stored) -> str:
    return str(stored.document["metadata"]["uid"])


def _decision(event: PolicyDecided, direction: str, other: str) -> PolicyDecisionView:
    return PolicyDecisionView(
        other=other, direction=direction, destination=event.destination, allowed=bool(event.policy),
        reason=localize(explained(event.direction, event.pod, event.policy, event.rule, event.missed)),
        t_ns=event.time_ns, policies=(event.policy,) if event.policy else tuple(event.missed),
    )


def detail(
    pod: Object, states: Mapping[str, MountState] | None = None, used: Mapping[str, str] | None = None
) -> PodDetailPart:
    """The details of a Pod, with the mount states of its volumes and what its containers use."""
    spec = pod.get("spec") or {}
    containers = [*(spec.get("initContainers") or ()), *(spec.get("containers") or ())]
    return PodDetailPart(
        qos=dig(pod, "status", "qosClass", default=""), restart_policy=spec.get("restartPolicy", ""),
        grace_s=int(spec.get("terminationGracePeriodSeconds") or 0),
        service_account=spec.get("serviceAccountName", ""),
        requests=_amounts(containers, "requests"), limits=_amounts(containers, "limits"),
        uses=dict(used or {}),
        conditions={condition["type"]: condition["status"] for condition in conditions_of(pod)},
        reasons={c["type"]: why for c in conditions_of(pod) if (why := _why(c))},
        volumes=tuple(
            _volume(volume, containers, (states or {}).get(volume["name"], ""))
            for volume in (spec.get("volumes") or ())[:SHOWN]
        ),
        probes=tuple(_probes(containers))[:SHOWN],
    )


def _amounts(containers: list[Object], field: str) -> dict[str, str]:
    return {
        container["name"]: ", ".join(f"{name} {amount}" for name, amount in sorted(amounts.items()))
        for container in containers if (amounts := dig(container, "resources", field))
    }


def _why(condition: Object) -> str:
    return ": ".join(filter(None, (condition.get("reason"), condition.get("message"))))[:REASON_LONGEST]


def _volume(volume: Object, containers: Iterable[Object], state: MountState) -> VolumeView:
    kind = next((key for key in volume if key != "name"), "emptyDir")
    what = volume.get(kind) or {}
    named = what.get("name") or what.get("secretName") or what.get("claimName") or what.get("path") or ""
    mounts = tuple(
        f"{container['name']}:{mount['mountPath']}"
        for container in containers for mount in container.get("volumeMounts") or () if mount["name"] == volume["name"]
    )
    return VolumeView(name=volume["name"], source=f"{kind} {named}".strip(), mounts=mounts, state=state)


def _probes(containers: Iterable[Object]) -> Iterable[ProbeSpec]:
    for container in containers:
        for probe in PROBES:
            spec = container.get(f"{probe}Probe")
            if spec:
                yield ProbeSpec(
                    container=container["name"], probe=probe, how=_how(spec),
                    period_s=int(spec.get("periodSeconds") or 10), failures=int(spec.get("failureThreshold") or 3),
                )


def _how(spec: Object) -> str:
    if get := spec.get("httpGet"):
        return f"GET :{get.get('port')}{get.get('path') or '/'}"
    if run := spec.get("exec"):
        return f"exec {' '.join(map(str, run.get('command') or ()))}"[:80]
    if grpc := spec.get("grpc"):
        return f"grpc :{grpc.get('port')}"
    return f"tcp :{(spec.get('tcpSocket') or {}).get('port', '')}"
