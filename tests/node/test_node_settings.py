"""The settings of a KubeletConfiguration have their effect on a cluster's nodes."""

import re

import kube
import orjson
import pytest
from kubelet_lab import KubeletLab
from terminal_client import TerminalClient

from orrery.cluster import ConfigError, parse
from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import SECRETS
from orrery.run.simulation import Simulation

HEAD = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n"
SMALL = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n---\n"
SETTINGS = """
clusterDNS: [169.254.20.10]
clusterDomain: example.org
cpuCFSQuota: false
crashLoopBackOff: {maxContainerRestartPeriod: 2s}
nodeLeaseDurationSeconds: 20
nodeStatusMaxImages: 1
podsPerCore: 5
registerWithTaints: [{key: new, effect: PreferNoSchedule}]
authorization: {webhook: {cacheAuthorizedTTL: 7s}}
"""


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    return TerminalClient(Simulation(7, parse(SMALL + HEAD + SETTINGS)))


def test_zero_durations_as_kubeadm_prints_them_mean_the_defaults() -> None:
    names = ("syncFrequency", "imageMinimumGCAge", "evictionPressureTransitionPeriod", "nodeStatusUpdateFrequency")
    assert parse(HEAD + "".join(f"{name}: 0s\n" for name in names)).kubelet == {}


def test_some_defaults_follow_other_settings() -> None:
    found = parse(f"{HEAD}nodeStatusUpdateFrequency: 4s\nmaxParallelImagePulls: 2").kubelet
    assert (found["report_interval_ns"], found["serialize_image_pulls"]) == (4 * SECOND, False)


@pytest.mark.parametrize(("setting", "why"), [
    ("maxParallelImagePulls: 2\nserializeImagePulls: true", "cannot be above 1"),
    ("crashLoopBackOff: {maxContainerRestartPeriod: 6m}", "from 1s to 5m0s"),
    ("authorization: Webhook", "must be a mapping"), ("clusterDNS: [dns]", "clusterDNS[0]"),
])
def test_a_wrong_setting_is_refused(setting: str, why: str) -> None:
    with pytest.raises(ConfigError, match=re.escape(why)):
        parse(HEAD + setting)


@pytest.mark.integration
def test_containers_get_the_name_server_no_cpu_limit_and_early_restarts(terminal: TerminalClient) -> None:
    command = ["sh", "-c", "cat /etc/resolv.conf /sys/fs/cgroup/cpu.max; exit 1"]
    pod = kube.pod("reads", kube.container(image="busybox", command=command, resources={"limits": {"cpu": "100m"}}))
    terminal.run(f"kubectl create -f - <<'EOF'\n{pod}\nEOF")
    terminal.wait(30)
    search, server, _, cpu = terminal.run("kubectl logs reads").splitlines()
    assert (search.split()[-1], server, cpu) == ("example.org", "nameserver 169.254.20.10", "max 100000")
    assert int(terminal.run("kubectl get pod reads -o jsonpath={.status.containerStatuses[0].restartCount}")) >= 8


@pytest.mark.integration
def test_node_and_lease_show_the_settings(terminal: TerminalClient) -> None:
    terminal.run("kubectl run web --image=nginx; sleep 20")
    node = orjson.loads(terminal.run("kubectl get node worker-1 -o json"))
    assert (node["status"]["capacity"]["pods"], len(node["status"]["images"])) == ("20", 1)
    assert [taint["key"] for taint in node["spec"]["taints"]] == ["new"]
    read = "kubectl get lease worker-1 -n kube-node-lease -o jsonpath={.spec.renewTime}; sleep 5.3"
    assert len({terminal.run(read) for _ in range(4)}) == 4
    shown = orjson.loads(terminal.run("kubectl get --raw /api/v1/nodes/worker-1/proxy/configz"))["kubeletconfig"]
    assert shown["authorization"]["webhook"] == {"cacheAuthorizedTTL": "7s", "cacheUnauthorizedTTL": "30s"}


@pytest.mark.integration
def test_a_user_sees_images_collected_and_pods_ended_before_a_reboot() -> None:
    settings = "imageGCHighThresholdPercent: 8\nimageGCLowThresholdPercent: 7\nimageMinimumGCAge: 1s\n"
    terminal = TerminalClient(Simulation(7, parse(f"{SMALL}{HEAD}{settings}shutdownGracePeriod: 30s")))
    terminal.run("kubectl run web --image=nginx; kubectl run big --image=mysql; sleep 20; kubectl delete pod big")
    before = terminal.run("ssh worker-1 'crictl images; df -h'")
    terminal.wait(600)
    after = terminal.run("ssh worker-1 'crictl images; df -h'")
    assert "mysql" in before and "mysql" not in after and "nginx" in after
    assert [re.findall(r"40G +(\S+)", text) for text in (before, after)] == [["3.4G"], ["3.2G"]]
    terminal.run("ssh worker-1 systemctl reboot")
    terminal.wait(40)
    assert terminal.run("kubectl get pod web -o jsonpath={.status.reason}") == "Terminated"
    assert "has been rebooted" in terminal.run("kubectl get events --field-selector reason=Rebooted")


@pytest.mark.integration
def test_without_debugging_handlers_there_are_no_logs() -> None:
    terminal = TerminalClient(Simulation(7, parse(f"{SMALL}{HEAD}enableDebuggingHandlers: false")))
    terminal.run("kubectl run web --image=nginx; sleep 10")
    for command in ("logs web", "exec web -- id"):
        assert "Debug endpoints are disabled." in terminal.run(f"kubectl {command} 2>&1 || true")


@pytest.mark.integration
def test_only_so_many_images_are_pulled_at_one_time() -> None:
    lab = KubeletLab(serialize_image_pulls=False, pulls_most=2)
    for image in ("nginx", "redis", "httpd"):
        lab.pod(image, kube.container(image=image))
    lab.run(20)
    first, second, third = (
        each.time_ns / SECOND for each in lab.traced("MessageSent")
        if (each.kind, each.part) == ("PullImage", "request")
    )
    assert second - first < 0.5 < third - second


@pytest.mark.parametrize(("verifies", "word"), [(True, "ImagePullBackOff"), (False, "Running")])
def test_a_private_image_on_the_node_is_only_for_pods_with_a_login(verifies: bool, word: str) -> None:
    lab, private = KubeletLab(verifies_pulls=verifies), kube.container(image="private.example.com/shop:1")
    auths = {"auths": {"private.example.com": {"username": "student", "password": "orrery"}}}
    secret = kube.thing("Secret", "login", stringData={".dockerconfigjson": orjson.dumps(auths).decode()})
    lab.do(lab.api.create(SECRETS, secret))
    for name in ("first", "second"):
        lab.pod(name, private, imagePullSecrets=[{"name": "login"}])
        lab.until(name, "Running")
    assert "Pulling" not in lab.reasons("second")
    lab.pod("stranger", private)
    lab.until("stranger", word)


def test_with_a_hung_runtime_pleg_is_unhealthy_after_three_minutes_and_a_sandbox_fails_after_four() -> None:
    lab = KubeletLab()
    lab.fault("hang-process", component="worker-1/containerd")
    lab.pod("web")
    messages = []
    for seconds in (174, 17):
        lab.run(seconds)
        messages.append((find_condition(lab.node(), "Ready") or {})["message"])
    assert messages[0] == "container runtime is down"
    assert re.fullmatch(r"\[container runtime is down, PLEG is not healthy: .* 3m.* threshold is 3m0s]", messages[1])
    lab.run(48.9)
    assert lab.events("web") == []
    lab.run(0.2)
    assert lab.events("web")[0].endswith("sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded")
