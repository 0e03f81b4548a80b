"""PodResizeValidator: refuses at once a resize that the Pod's node could never carry out.

Source: ``plugin/pkg/admission/podresize``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import UPDATE, AdmissionPlugin, Write
from orrery.machinery import quantity
from orrery.machinery.objects import dig, labels_of, name_of, node_name_of
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.pod_resources import total


async def _validate(write: Write) -> None:
    pod, name = write.obj, node_name_of(write.obj)
    if not name or write.old is None or write.old["spec"] == pod["spec"]:
        return
    node = write.cacher.find(NODES, "", name)
    if node is None:
        raise StatusError.forbidden(PODS, name_of(pod), f'node "{name}" not found')
    system = labels_of(node).get("kubernetes.io/os", "linux")
    if system != "linux":
        why = f'pod resize is only supported on linux nodes, node "{name}" is "{system}"'
        raise _refusal(name_of(pod), why, "UnsupportedPlatform")
    requests, short = total(pod, "requests"), list[str]()
    for resource, amount in (("cpu", quantity.milli), ("memory", quantity.units)):
        wanted = amount(requests.get(resource, "0"))
        there = amount(dig(node, "status", "allocatable", resource, default="0"))
        if wanted > there:
            short.append(f"{resource}, requested: {wanted}, allocatable: {there}")
    if short:
        why = f"node didn't have enough allocatable resources: {'; '.join(short)}"
        raise _refusal(name_of(pod), why, "NodeCapacity")


def _refusal(pod: str, why: str, cause: str) -> StatusError:
    error = StatusError.forbidden(PODS, pod, why)
    return StatusError.of(403, "Forbidden", error.message, {**error.status["details"], "causes": [{"reason": cause}]})


PLUGIN = AdmissionPlugin(
    "PodResizeValidator", lambda operation, what: (operation, what) == (UPDATE, "pods/resize"), validate=_validate
)
