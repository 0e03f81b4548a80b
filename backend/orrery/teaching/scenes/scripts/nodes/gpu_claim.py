"""A Pod claims a GPU by its properties. The GPU breaks, and the Pod's successor gets another one."""

from typing import Any

from orrery.images.drivers.devices.dra_offer import DRIVER
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import DEVICECLASSES, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES, RESOURCESLICES
from orrery.machinery.workloads.resource_claims import created_claims, device_of, results_of
from orrery.node.events import DraDevicesChanged
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Scene, SceneRun, Wait, say

NAME, TEMPLATE, TRAINER = "gpu-driver", "large-gpu", "trainer"
_RULES = (
    {"apiGroups": ["resource.k8s.io"], "resources": ["resourceslices"], "verbs": ["*"]},
    {"apiGroups": ["resource.k8s.io"], "resources": ["resourceclaims"], "verbs": ["get"]},
    {"apiGroups": [""], "resources": ["nodes"], "verbs": ["get"]},
)


def _install(run: SceneRun) -> None:
    labels = {"app": NAME}
    spec = {"serviceAccountName": NAME, "containers": [{"name": "driver", "image": "orrery.dev/dra-driver:v1.0.0"}]}
    run.actions.apply([
        manifests.cluster_role(NAME, *_RULES),
        *manifests.service_account(NAME, NAME, namespace="kube-system"),
        {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": NAME, "namespace": "kube-system"},
         "spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}},
        {"apiVersion": DEVICECLASSES.api_version, "kind": "DeviceClass", "metadata": {"name": DRIVER},
         "spec": {"selectors": [{"cel": {"expression": f'device.driver == "{DRIVER}"'}}]}},
    ])


def _apply_trainer(run: SceneRun) -> None:
    memory = f'device.capacity["{DRIVER}"].memory.compareTo(quantity("40Gi")) >= 0'
    exactly = {"deviceClassName": DRIVER, "selectors": [{"cel": {"expression": memory}}]}
    trainer = manifests.deployment(TRAINER, replicas=1, image="busybox:1.36")
    pod: dict[str, Any] = trainer["spec"]["template"]["spec"]
    pod |= {"resourceClaims": [{"name": "gpu", "resourceClaimTemplateName": TEMPLATE}],
            "terminationGracePeriodSeconds": 1}
    pod["containers"][0] |= {"command": ["sleep", "infinity"], "resources": {"claims": [{"name": "gpu"}]}}
    run.actions.apply([
        {"apiVersion": RESOURCECLAIMTEMPLATES.api_version, "kind": "ResourceClaimTemplate",
         "metadata": {"name": TEMPLATE, "namespace": "default"},
         "spec": {"spec": {"devices": {"requests": [{"name": "gpu", "exactly": exactly}]}}}},
        trainer,
    ])


def _device(run: SceneRun) -> str:
    """The node and the GPU of the running trainer; "" while none runs."""
    for pod in state.ready_pods(run, TRAINER):
        for name in created_claims(pod):
            for result in results_of(state.stored(run, RESOURCECLAIMS, name) or {}):
                _, node, device = device_of(result)
                return f"{node} {device}"
    return ""


def _is_tainted(run: SceneRun) -> bool:
    slices = run.projections.objects.all_of(RESOURCESLICES)
    return any(device.get("taints") for each in slices for device in dig(each.document, "spec", "devices", default=()))


def _break(run: SceneRun) -> None:
    run.notes["broken"] = _device(run)
    node, _, device = run.notes["broken"].partition(" ")
    run.notes["node"] = node
    run.actions.fault("break-gpu", host=node, device=device)


def _kubelet_knows(run: SceneRun) -> bool:
    reports = trace.events(run, DraDevicesChanged, source=f"{run.notes['node']}/kubelet")
    return any(healthy is False for report in reports for _, _, healthy, _ in report.devices)


def _is_offered(run: SceneRun) -> bool:
    slices = [found.document for found in run.projections.objects.all_of(RESOURCESLICES)]
    return {dig(each, "spec", "nodeName") for each in slices} >= {*state.workers(run)}


SCENE = Scene(
    id="gpu-claim",
    title=localized("A Pod claims a GPU"),
    text=localized(
        "With dynamic resource allocation, a Pod specifies the properties it needs in a device. If the device fails, "
        "the Pod is evicted and its replacement gets a different one.",
    ),
    steps=(
        START,
        Do("install a driver on all nodes", _install),
        Wait("every worker offers GPUs", _is_offered, MINUTE),
        say("A driver on every node lists its GPUs and their memory in a ResourceSlice.", focus.picture("devices")),
        Do("apply a Deployment whose Pod claims a GPU", _apply_trainer),
        Wait("it runs", _device, MINUTE),
        say("A Pod claims a GPU with at least 40 GiB. The scheduler's choice of GPU determines the node.",
            focus.picture("devices")),
        Do("listen", lambda run: trace.listen(run, DraDevicesChanged)),
        Do("break that GPU", _break),
        Wait("it is tainted", _is_tainted, MINUTE),
        say("The Pod's GPU fails, and the driver taints it.", focus.picture("devices")),
        Wait("another Pod runs", lambda run: _device(run) not in ("", run.notes["broken"]), 2 * MINUTE),
        Wait("one trainer is left", lambda run: len(state.labelled(run, TRAINER)) == 1),
        Wait("the kubelet knows", _kubelet_knows, MINUTE),
        say("The Pod is evicted because of the taint. Its replacement gets a working GPU.", focus.picture("devices")),
    ),
)
