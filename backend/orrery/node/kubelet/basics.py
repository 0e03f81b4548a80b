"""What the parts of a kubelet that watch over all its Pods have in common."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.client import EventRecorder, reference_to
from orrery.kernel import Process
from orrery.node.kubelet.api.metrics import KubeletMetrics
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.pods.tracked import TrackedPod
from orrery.node.kubelet.registration.agent import NodeAgent
from orrery.node.kubelet.runtime import Runtime
from orrery.node.kubelet.view import Container, Pod


@dataclass(frozen=True, slots=True)
class KubeletBasics:
    """``workers``: the Pods on the node, by UID."""

    process: Process
    config: KubeletConfig
    runtime: Runtime
    metrics: KubeletMetrics
    agent: NodeAgent
    recorder: EventRecorder
    workers: Mapping[str, TrackedPod]

    def record(
        self, pod: Pod, container: Container | None, kind: str, reason: str, message: str,
        annotations: Mapping[str, str] | None = None,
    ) -> None:
        """Records an event about a Pod or one of its containers."""
        involved: dict[str, Any] = {**reference_to(pod)}
        if container is not None:
            involved["fieldPath"] = f"spec.{_group_of(pod, container)}{{{container['name']}}}"
        self.recorder.event(involved, kind, reason, message, annotations)


def _group_of(pod: Pod, container: Container) -> str:
    """The list of the Pod's spec in which a container is."""
    for group in ("initContainers", "ephemeralContainers"):
        if any(each["name"] == container["name"] for each in (pod.get("spec") or {}).get(group) or ()):
            return group
    return "containers"
