"""A Pod claims a GPU by its properties. The GPU breaks, and the Pod's successor gets another one."""

from typing import Any

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resource_claims import created_claims, device_of, results_of
from orrery.machinery.resources import DEVICECLASSES, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES, RESOURCESLICES
from orrery.node.dra_offer import DRIVER
from orrery.node.events import DraDevicesChanged
from orrery.scenes import focus, manifests, state, trace
from orrery.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say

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
    ])  # fmt: skip


def _apply_trainer(run: SceneRun) -> None:
    memory = f'device.capacity["{DRIVER}"].memory.compareTo(quantity("40Gi")) >= 0'
    exactly = {"deviceClassName": DRIVER, "selectors": [{"cel": {"expression": memory}}]}
    trainer = manifests.deployment(TRAINER, replicas=1, image="busybox:1.36")
    pod: dict[str, Any] = trainer["spec"]["template"]["spec"]
    pod |= {"resourceClaims": [{"name": "gpu", "resourceClaimTemplateName": TEMPLATE}],
            "terminationGracePeriodSeconds": 1}  # fmt: skip
    pod["containers"][0] |= {"command": ["sleep", "infinity"], "resources": {"claims": [{"name": "gpu"}]}}
    run.actions.apply([
        {"apiVersion": RESOURCECLAIMTEMPLATES.api_version, "kind": "ResourceClaimTemplate",
         "metadata": {"name": TEMPLATE, "namespace": "default"},
         "spec": {"spec": {"devices": {"requests": [{"name": "gpu", "exactly": exactly}]}}}},
        trainer,
    ])  # fmt: skip


def _device(run: SceneRun) -> str:
    """The node and the GPU of the running trainer; "" while none runs."""
    for pod in state.ready_pods(run, TRAINER):
        for name in created_claims(pod):
            for result in results_of(state.stored(run, RESOURCECLAIMS, name) or {}):
                _, node, device = device_of(result)
                run.notes |= {"trainer": name_of(pod), "claim": name}
                return f"{node} {device}"
    return ""


def _claim(run: SceneRun) -> str:
    return f"object:object/{RESOURCECLAIMS.plural}/default/{run.notes['claim']}"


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
    title=localized("A Pod claims a GPU", "GPU를 클레임으로 요청하는 Pod"),
    text=localized(
        "With dynamic resource allocation a Pod says which properties its device must have. If the device breaks, the "
        "Pod is evicted, and its successor gets another one.",
        "동적 리소스 할당에서는 Pod가 장치의 속성을 조건으로 요청합니다. 장치가 고장 나면 Pod는 축출되고, 새 Pod가 "
        "다른 장치를 받습니다.",
    ),
    steps=(
        Do("install a driver on all nodes", _install),
        Wait("every worker offers GPUs", _is_offered, MINUTE),
        say("A driver on every node lists its GPUs in a ResourceSlice, with model and memory.",
            "노드마다 드라이버가 GPU의 모델과 메모리를 ResourceSlice로 알립니다.",
            focus.stage(focus.workers)),
        Do("apply a Deployment whose Pod claims a GPU", _apply_trainer),
        say("A new Pod claims a GPU with at least 40 GiB. The scheduler looks for a node that has one free.",
            "새 Pod가 메모리 40GiB 이상인 GPU를 요청합니다. 스케줄러가 그런 GPU가 남아 있는 노드를 찾습니다.",
            focus.stage(focus.workers)),
        Wait("it runs", _device, MINUTE),
        say("The scheduler has allocated a GPU, and thereby chosen the node. The claim's status names both.",
            "스케줄러가 GPU를 할당하면서 노드도 정해졌습니다. 클레임의 status에 둘 다 나옵니다.",
            focus.view("objects/yaml", _claim)),
        Do("listen", lambda run: trace.listen(run, DraDevicesChanged)),
        Do("break that GPU", _break),
        say("Now the GPU breaks. Its driver taints it, as a broken node would be tainted.",
            "이제 GPU가 고장 납니다. 드라이버가 노드의 테인트처럼 GPU에 테인트를 붙입니다.",
            focus.stage(focus.noted_host("node"))),
        Wait("another Pod runs", lambda run: _device(run) not in ("", run.notes["broken"]), 2 * MINUTE),
        Expect("one trainer is left", lambda run: len(state.ready_pods(run, TRAINER)) == 1),
        say("The Pod was evicted. Its successor claims a GPU too, and gets one that works.",
            "Pod는 축출되었습니다. 새 Pod도 GPU를 요청했고, 작동하는 GPU를 받았습니다.",
            focus.stage(focus.pods(TRAINER))),
        Wait("the kubelet knows", _kubelet_knows, MINUTE),
        say("The driver has also told the kubelet which GPU is broken.",
            "드라이버는 어느 GPU가 고장 났는지 kubelet에도 알렸습니다.",
            focus.inside(lambda run: f"component:{run.notes['node']}/kubelet", focus.part("devices"))),
    ),
)
