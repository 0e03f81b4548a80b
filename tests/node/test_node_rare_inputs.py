"""Unusual inputs for the node's decisions: admission, variables, eviction, image names, endpoints."""

from typing import Any

import kube
import pytest
from node_objects import UID, container, pod

from orrery.client.correlator import COMBINED, Correlator
from orrery.machinery.workloads.image_references import parse_reference
from orrery.node.kubelet.containers.environment import expanded, resource_value, service_variables
from orrery.node.kubelet.manifests.static_pods import HASH
from orrery.node.kubelet.pods.admission import demand_of, refusal
from orrery.node.kubelet.pods.preemption import make_room
from orrery.node.kubelet.resources.eviction import MEMORY, event_annotations, excess
from orrery.node.kubelet.resources.oom_score import CRITICAL_PRIORITY, is_critical
from orrery.node.kubelet.resources.stats import ContainerUse, PodUse
from orrery.node.proxy.endpoints import Place, usable

ROOM = {"cpu": "4", "memory": "8Gi", "pods": "9"}
NODE = {"metadata": {"name": "worker-1", "labels": {"kubernetes.io/os": "linux"}}, "status": {"allocatable": ROOM}}
STATIC = {"uid": UID, "annotations": {HASH: UID}}
MIB = 1 << 20


def bound(requests: Any = None, **more: Any) -> Any:
    return kube.pod("web", container(resources={"requests": requests or {}}), nodeName="worker-1", **more)


def reason(new: Any, node: Any = NODE) -> str:
    found = refusal(new, demand_of(new), [], node)
    return found.reason if found is not None else ""


@pytest.mark.parametrize(("new", "expected"), [
    (bound(metadata={"labels": {"kubernetes.io/os": "windows"}}), "PodOSSelectorNodeLabelDoesNotMatch"),
    (bound(securityContext={"supplementalGroupsPolicy": "Strict"}), "SupplementalGroupsPolicyNotSupported"),
    (bound({"hugepages-32Mi": "32Mi"}), "OutOfhugepages-32Mi"),
    (bound({"cpu": "5"}, nodeSelector={"disk": "ssd"}), "OutOfcpu"),
    (bound({"cpu": "5"}, nodeSelector={"disk": "ssd"}, priority=CRITICAL_PRIORITY), "NodeAffinity"),
])
def test_the_reason_for_rejecting_a_pod(new: Any, expected: str) -> None:
    assert reason(new) == expected


def test_a_static_pod_ignores_taints() -> None:
    tainted = {**NODE, "spec": {"taints": [{"key": "closed", "effect": "NoExecute"}]}}
    assert [reason(bound(), tainted), reason(bound(metadata=STATIC), tainted)] == ["TaintToleration", ""]


def test_a_static_pod_is_critical_without_a_priority() -> None:
    static, ordinary = bound({"cpu": "3"}, metadata=STATIC), bound({"cpu": "3"}, priority=0)
    system = bound({"cpu": "3"}, priority=CRITICAL_PRIORITY)
    assert is_critical(static) and not is_critical(ordinary)
    assert make_room(static, demand_of(static), [(ordinary, demand_of(ordinary))], ROOM) == [ordinary]
    assert make_room(system, demand_of(system), [(static, demand_of(static))], ROOM) == []


@pytest.mark.parametrize(("text", "expected"), [
    ("$(echo $(A)) $(A)", "$(echo $(A)) 1"), ("$(( $$ + 1 ))", "$(( $$ + 1 ))"), ("$($$ $A", "$($ $A"),
])
def test_a_reference_ends_at_the_first_closing_bracket(text: str, expected: str) -> None:
    assert expanded(text, {"A": "1"}) == expected


def test_a_limit_of_zero_or_none_stands_for_the_node_except_for_huge_pages() -> None:
    free, node = container(resources={"limits": {"cpu": "0"}}), {**ROOM, "hugepages-2Mi": "4Mi"}
    names = ("limits.cpu", "limits.hugepages-2Mi", "requests.cpu")
    assert [resource_value(pod(free), free, {"resource": name}, node) for name in names] == ["4", "0", "0"]


def test_a_service_named_kubernetes_replaces_the_variables_of_the_api_server() -> None:
    own, master = (
        {"metadata": {"name": "kubernetes", "namespace": space}, "spec": {"clusterIP": ip, "ports": [{"port": port}]}}
        for space, ip, port in (("app", "10.96.0.7", 80), ("default", "10.96.0.1", 443))
    )
    found = service_variables([own, master], "app", links=True)
    assert found["KUBERNETES_SERVICE_HOST"] == "10.96.0.7" and "KUBERNETES_PORT_443_TCP" not in found


def test_a_sidecar_has_its_own_storage_limit_and_zero_is_no_limit() -> None:
    def limited(name: str, amount: str, **more: Any) -> Any:
        return container(name, resources={"limits": {"ephemeral-storage": amount}}, **more)

    the_pod = pod(limited("web", "0"), limited("big", "1Gi"), init=(limited("logs", "1Mi", restartPolicy="Always"),))
    uses = tuple(ContainerUse(name, 0, 0, 0, disk_bytes=2 * MIB) for name in ("web", "logs"))
    assert excess(the_pod, PodUse("default", "web", UID, 0, uses))[1].startswith("Container logs exceeded")


def test_an_eviction_names_a_pod_that_has_its_own_request() -> None:
    use = PodUse("default", "web", UID, 0, (ContainerUse("web", 0, 0, 8 * MIB),))
    assert event_annotations(MEMORY, bound(resources={"requests": {"memory": "1Mi"}}), use)["offending_pod"] == "web"
    assert "offending_pod" not in event_annotations(MEMORY, bound(), use)


@pytest.mark.parametrize(("image", "problem"), [
    (f"nginx@sha256:{'a' * 63}", "invalid checksum digest length"),
    (f"nginx@sha256:{'A' * 64}", "invalid checksum digest format"),
    (f"nginx@md5:{'a' * 32}", "unsupported digest algorithm"),
    ("nginx@sha256:abc", "invalid reference format"),
    (f"Nginx@sha256:{'a' * 64}", "invalid reference format: repository name (library/Nginx@sha256) must be lowercase"),
    ("My_team/app", "repository name must be lowercase"),
    ("-" * 300, "invalid reference format"),
])
def test_why_an_image_name_is_invalid(image: str, problem: str) -> None:
    with pytest.raises(ValueError) as raised:
        parse_reference(image)
    assert str(raised.value) == problem


def test_a_registry_with_an_underscore_passes_as_a_path() -> None:
    assert parse_reference("my_team.example/app").name == "my_team.example/app"


@pytest.mark.parametrize("nodes", [("here", "there"), ("there", "here")])
def test_an_address_in_two_slices_is_one_endpoint(nodes: tuple[str, ...]) -> None:
    slices = [{"ports": [{"port": 80}], "endpoints": [{"addresses": ["10.1.0.1"], "nodeName": node}]} for node in nodes]
    found = usable(slices, "", "TCP", Place("here"))
    assert len(found.cluster) == 1 and found.local == found.cluster


def test_a_combined_event_has_no_annotations() -> None:
    correlator = Correlator()
    written: list[Any] = [correlator.observe({
        "metadata": {"name": f"web.{number}", "annotations": {"a": "b"}}, "involvedObject": {"name": "web"}, "count": 1,
        "source": {"component": "kubelet"}, "type": "Normal", "reason": "Why", "message": str(number),
    }, 0) for number in range(10)]
    assert written[-1]["message"].startswith(COMBINED)
    assert ["annotations" in each["metadata"] for each in written[-2:]] == [True, False]
