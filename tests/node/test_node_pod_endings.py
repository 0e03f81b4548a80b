"""How Pods become ready, restart and end, by the rules of the documentation on the life of a Pod."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import PODS
from orrery.node import cri
from orrery.userland.http import HttpPage, Request


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def script(text: str, name: str = "main", **more: Any) -> dict[str, Any]:
    return kube.container(name, image="busybox", command=["sh", "-c", text], **more)


def patch(lab: KubeletLab, name: str, body: dict[str, Any], subresource: str = "") -> None:
    lab.do(lab.api.patch(PODS, name, body, "default", type="strategic", subresource=subresource))


@pytest.mark.integration
def test_a_deleted_pod_that_a_finalizer_keeps_shows_how_it_ended(lab: KubeletLab) -> None:
    lab.pod("kept", script("trap 'exit 3' TERM; sleep 1000 & wait"))
    lab.until("kept", "Running")
    patch(lab, "kept", {"metadata": {"finalizers": ["example.com/books"]}})
    lab.delete("kept")
    lab.run(5)
    patch(lab, "kept", {"metadata": {"labels": {"touched": "yes"}}})
    lab.run(70)
    assert lab.see("kept")["status"]["phase"] == "Failed"
    assert lab.container("kept")["state"]["terminated"]["exitCode"] == 3
    patch(lab, "kept", {"metadata": {"finalizers": None}})
    assert lab.until("kept", "gone") < 5


def test_a_pod_deleted_before_its_containers_began_has_failed(lab: KubeletLab) -> None:
    lab.pod("early", kube.container("main", image="nginx:does-not-exist"), metadata={"finalizers": ["example.com/x"]})
    lab.until("early", "ErrImagePull")
    lab.delete("early")
    lab.run(5)
    assert lab.see("early")["status"]["phase"] == "Failed"
    assert lab.container("early")["state"]["terminated"]["reason"] == "ContainerStatusUnknown"


def test_a_pod_becomes_ready_as_soon_as_its_readiness_gate_is_true(lab: KubeletLab) -> None:
    lab.pod("gated", script("sleep 1000"), readinessGates=[{"conditionType": "example.com/ready"}])
    lab.until("gated", "Running")
    assert find_condition(lab.see("gated"), "Ready")["reason"] == "ReadinessGatesNotReady"  # type: ignore[index]
    for status in ("True", "False"):
        patch(lab, "gated", {"status": {"conditions": [{"type": "example.com/ready", "status": status}]}}, "status")
        lab.run(1)
        assert find_condition(lab.see("gated"), "Ready")["status"] == status  # type: ignore[index]


def test_a_pod_on_a_node_that_does_not_match_fails(lab: KubeletLab) -> None:
    lab.pod("elsewhere", script("sleep 1000"), nodeSelector={"disk": "none"})
    lab.until("elsewhere", "NodeAffinity")
    assert lab.see("elsewhere")["status"]["phase"] == "Failed"
    assert lab.reasons("elsewhere") == ["NodeAffinity"]


def test_a_sidecar_ends_gracefully_after_the_job(lab: KubeletLab) -> None:
    sidecar = script("trap 'echo bye; exit 0' TERM; sleep 1000 & wait", "logger", restartPolicy="Always")
    lab.pod("work", script("sleep 3"), restartPolicy="Never", initContainers=[sidecar])
    lab.until("work", "Completed")
    ended = lab.see("work")["status"]["initContainerStatuses"][0]["state"]["terminated"]
    assert ended["exitCode"] == 0
    assert ended["finishedAt"] >= lab.container("work")["state"]["terminated"]["finishedAt"]


@pytest.mark.parametrize(
    ("name", "probes", "spec"),
    [("own", {"terminationGracePeriodSeconds": 1}, {}), ("pods", {}, {"terminationGracePeriodSeconds": 0})],
)
def test_a_short_grace_period_applies_when_a_probe_fails(
    lab: KubeletLab, name: str, probes: dict[str, int], spec: dict[str, int]
) -> None:
    probe = {"exec": {"command": ["false"]}, "periodSeconds": 1, "failureThreshold": 1, **probes}
    lab.pod(name, script("trap '' TERM; while true; do sleep 1; done", livenessProbe=probe), **spec)
    lab.until(name, "Running")
    begin_ns = lab.kernel.now_ns
    while lab.container(name)["restartCount"] == 0:
        lab.run(0.5)
    assert (lab.kernel.now_ns - begin_ns) / SECOND < 6
    lab.delete(name, 0)


def test_a_rule_restarts_a_container_after_certain_exit_codes(lab: KubeletLab) -> None:
    rules = [{"action": "Restart", "exitCodes": {"operator": "In", "values": [42]}}]
    text = "if [ -e /data/ran ]; then exit 1; fi; touch /data/ran; exit 42"
    mount = [{"name": "data", "mountPath": "/data"}]
    container = script(text, restartPolicy="Never", restartPolicyRules=rules, volumeMounts=mount)
    lab.pod("ruled", container, restartPolicy="Never", volumes=[{"name": "data", "emptyDir": {}}])
    lab.run(10)
    assert lab.container("ruled")["restartCount"] == 1
    assert lab.see("ruled")["status"]["phase"] == "Failed"


def test_a_rule_can_restart_all_containers_from_the_first(lab: KubeletLab) -> None:
    rules = [{"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [88]}}]
    mount = [{"name": "data", "mountPath": "/data"}]
    watcher = script("if [ -e /data/ran ]; then sleep 3600; fi; touch /data/ran; sleep 2; exit 88", "watcher",
                     restartPolicy="Never", restartPolicyRules=rules, volumeMounts=mount)
    lab.pod("group", script("sleep 3600"), watcher, initContainers=[script("echo prepared", "setup")],
            restartPolicy="Never", volumes=[{"name": "data", "emptyDir": {}}], terminationGracePeriodSeconds=1)
    lab.run(20)
    status = lab.see("group")["status"]
    every = (*status["initContainerStatuses"], *status["containerStatuses"])
    counts = {each["name"]: each["restartCount"] for each in every}
    assert counts == {"setup": 1, "main": 1, "watcher": 1}
    assert lab.word("group") == "Running"


def test_a_sidecar_can_restart_all_containers(lab: KubeletLab) -> None:
    rules = [{"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [88]}}]
    watcher = script("sleep 5; exit 88", "watcher", restartPolicy="Always", restartPolicyRules=rules)
    lab.pod("watched", script("sleep 3600"), initContainers=[script("echo prepared", "setup"), watcher],
            restartPolicy="Never")
    seen = []
    for _ in range(10):  # far less than the grace period
        lab.run(1)
        seen += [c["status"] for c in lab.see("watched")["status"]["conditions"] if c["type"].startswith("AllCont")]
    assert "True" in seen and seen[-1] == "False"
    assert lab.see("watched")["status"]["phase"] == "Running"
    assert lab.container("watched")["restartCount"] == 1


def test_a_containers_own_policy_overrides_that_of_the_pod(lab: KubeletLab) -> None:
    lab.pod("mixed", script("exit 1", restartPolicy="Never"), script("exit 0", "other", restartPolicy="Never"))
    lab.until("mixed", "Error")
    assert lab.see("mixed")["status"]["phase"] == "Failed"
    assert lab.container("mixed")["restartCount"] == 0


def test_the_qos_class_counts_the_resources_of_the_whole_pod(lab: KubeletLab) -> None:
    amounts = {"cpu": "100m", "memory": "64Mi"}
    lab.pod("whole", script("sleep 1000"), resources={"requests": amounts, "limits": amounts})
    lab.until("whole", "Running")
    assert lab.see("whole")["status"]["qosClass"] == "Guaranteed"


@pytest.mark.integration
def test_hooks_send_http_requests(lab: KubeletLab) -> None:
    def web(port: int) -> dict[str, Any]:
        return kube.container("main", lifecycle={"preStop": {"httpGet": {"path": "/", "port": port}}})

    lab.pod("polite", web(80))
    lab.pod("wrong", web(81))
    for name, events in (("polite", []), ("wrong", ["FailedPreStopHook"])):
        lab.until(name, "Running")
        lab.run(2)
        lab.delete(name)
        lab.until(name, "gone")
        assert [each for each in lab.reasons(name) if "Hook" in each] == events


@pytest.mark.integration
def test_after_a_reboot_events_explain_what_happened(lab: KubeletLab) -> None:
    lab.pod("survivor", script("sleep 1000"))
    lab.until("survivor", "Running")
    before = lab.node()["status"]["nodeInfo"]
    lab.worker.crash()
    lab.run(3)
    lab.worker.start()
    lab.run(30)
    after = lab.node()["status"]["nodeInfo"]
    boot = after["bootID"]
    assert {key for key in after if after[key] != before[key]} == {"bootID"}
    assert f"Rebooted: Node worker-1 has been rebooted, boot id: {boot}" in lab.events("worker-1")
    assert "SandboxChanged: Pod sandbox changed, it will be killed and re-created." in lab.events("survivor")


def test_a_restart_of_the_kubelet_is_not_a_reboot(lab: KubeletLab) -> None:
    before, reboots = lab.node()["status"]["nodeInfo"], lab.reasons("worker-1").count("Rebooted")
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(30)
    assert lab.node()["status"]["nodeInfo"] == before
    assert lab.reasons("worker-1").count("Rebooted") == reboots


def test_a_probe_can_ask_for_a_virtual_host(lab: KubeletLab) -> None:
    async def by_host(request: Request) -> HttpPage | None:
        return HttpPage(code=200 if request.host == "shop.example.com" else 404, text="")

    get = {"path": "/", "port": 9000, "httpHeaders": [{"name": "host", "value": "shop.example.com"}]}
    for name, http in (("shop", get), ("other", {**get, "httpHeaders": []})):
        lab.pod(name, script("sleep 1000", readinessProbe={"httpGet": http, "periodSeconds": 1}))
        lab.until(name, "Running")
        for running in lab.machine.answering(lab.see(name)["metadata"]["uid"]):
            running.handlers[9000], running.process = by_host, lab.client  # stands for a program in the container
    lab.run(5)
    assert [lab.container(name)["ready"] for name in ("shop", "other")] == [True, False]
    assert "Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 404" in lab.events("other")


@pytest.mark.integration
def test_only_the_last_ended_container_of_a_crash_loop_is_kept(lab: KubeletLab) -> None:
    folder = {"volumes": [{"name": "count", "emptyDir": {}}]}
    mount = [{"name": "count", "mountPath": "/count"}]
    lab.pod("loop", script("echo x >> /count/n; exit $(wc -l < /count/n)", volumeMounts=mount), **folder)
    lab.run(120)
    last = lab.container("loop")
    kept = lab.kubelet.runtime.pod(lab.see("loop")["metadata"]["uid"])
    assert last["restartCount"] >= 4
    assert last["lastState"]["terminated"]["exitCode"] == last["restartCount"] + 1
    assert [each.uri for each in kept.containers] == [last["containerID"]]


@pytest.mark.integration
def test_remains_of_an_earlier_boot_go_but_not_the_pods_files(lab: KubeletLab) -> None:
    folder = {"volumes": [{"name": "count", "emptyDir": {}}]}
    mount = [{"name": "count", "mountPath": "/count"}]
    text = "echo x >> /count/n; wc -l < /count/n; sleep 1000"
    lab.pod("boots", script(text, volumeMounts=mount), **folder)
    lab.until("boots", "Running")
    for times in (2, 3, 4):
        lab.fault("crash-host", host="worker-1")
        lab.run(2)
        lab.fault("restart-host", host="worker-1")
        lab.run(40)
        assert lab.lines("boots") == [str(times)]
    lab.run(30)
    assert len(lab.kubelet.runtime.pod(lab.see("boots")["metadata"]["uid"]).sandboxes) == 2


@pytest.mark.integration
def test_every_init_container_runs_again_after_a_reboot(lab: KubeletLab) -> None:
    mount = {"volumeMounts": [{"name": "order", "mountPath": "/order"}]}
    inits = [script(f"echo {name} >> /order/names", name, **mount) for name in "abc"]
    lab.pod("again", script("cat /order/names; sleep inf", **mount), initContainers=inits,
            volumes=[{"name": "order", "emptyDir": {}}])
    lab.until("again", "Running")
    lab.fault("crash-host", host="worker-1")
    lab.fault("restart-host", host="worker-1")
    lab.run(20)
    assert lab.lines("again") == [*"abcabc"]


@pytest.mark.integration
def test_a_failed_liveness_probe_restarts_a_container_that_then_exits_with_zero(lab: KubeletLab) -> None:
    probe = {"exec": {"command": ["false"]}, "failureThreshold": 1, "initialDelaySeconds": 10}
    lab.pod("polite", script("trap 'exit 0' TERM; sleep 99 & wait", livenessProbe=probe), restartPolicy="OnFailure")
    lab.until("polite", "Running")
    lab.run(12)
    assert (lab.word("polite"), lab.container("polite")["restartCount"]) == ("Running", 1)


def test_a_pod_that_is_deleted_during_a_back_off_keeps_its_exit_code(lab: KubeletLab) -> None:
    lab.pod("looping", script("exit 3"))
    lab.do(lab.api.patch(PODS, "looping", {"metadata": {"finalizers": ["example.com/keep"]}}, "default", type="merge"))
    lab.until("looping", "CrashLoopBackOff")
    lab.delete("looping")
    lab.run(3)
    assert lab.container("looping")["state"]["terminated"]["exitCode"] == 3


def test_restarts_are_still_counted_if_somebody_removes_the_container(lab: KubeletLab) -> None:
    lab.pod("removed", script("sleep inf"))
    lab.until("removed", "Running")
    runtime = lab.client.dial(cri.address("worker-1"), protocol=cri.PROTOCOL)
    for count in (1, 2):
        container_id = lab.container("removed")["containerID"].removeprefix("containerd://")
        lab.do(runtime.call("RemoveContainer", {"container_id": container_id}))
        lab.run(15)
        assert (lab.word("removed"), lab.container("removed")["restartCount"]) == ("Running", count)


@pytest.mark.integration
def test_a_grpc_probe_of_a_web_server_fails(lab: KubeletLab) -> None:
    for name, image, port in (("http", "nginx", 80), ("grpc", "registry.k8s.io/etcd:3.6.6-0", 2379)):
        probe = {"grpc": {"port": port}, "timeoutSeconds": 2}
        lab.pod(name, kube.container("main", image=image, readinessProbe=probe))
    lab.until("grpc", "Running")
    lab.run(12)
    assert lab.container("grpc")["ready"] and not lab.container("http")["ready"]
    ip = lab.see("http")["status"]["podIP"]
    why = "context deadline exceeded"
    assert f'Unhealthy: Readiness probe failed: timeout: failed to connect service "{ip}:80" within 2s: {why}' in (
        lab.events("http")
    )


@pytest.mark.parametrize("image", ["nginx", "httpd", "registry.k8s.io/hpa-example"])
def test_an_https_probe_of_a_server_without_tls_fails(lab: KubeletLab, image: str) -> None:
    probe = {"httpGet": {"port": 80, "scheme": "HTTPS"}, "periodSeconds": 2}
    name = f"{image.rpartition('/')[2]}-without-tls"
    lab.pod(name, kube.container("main", image=image, readinessProbe=probe))
    lab.until(name, "Running")
    lab.run(5)
    url = f"https://{lab.see(name)['status']['podIP']}:80/"
    why = "http: server gave HTTP response to HTTPS client"
    assert f'Unhealthy: Readiness probe failed: Get "{url}": {why}' in lab.events(name)
    assert not lab.container(name)["ready"]


def test_an_http_probe_of_a_server_with_tls_fails(lab: KubeletLab) -> None:
    arguments = ["netexec", "--http-port=8443", "--tls-cert-file=/tls.crt", "--tls-private-key-file=/tls.key"]
    for name, scheme in (("right", "HTTPS"), ("wrong", "HTTP")):
        probe = {"httpGet": {"port": 8443, "scheme": scheme}, "periodSeconds": 2}
        image = "registry.k8s.io/e2e-test-images/agnhost:2.53"
        lab.pod(name, kube.container("main", image=image, args=arguments, readinessProbe=probe))
        lab.until(name, "Running")
    lab.run(5)
    assert "Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 400" in lab.events("wrong")
    assert lab.container("right")["ready"] and not lab.container("wrong")["ready"]


def test_the_users_own_image_answers_either_way(lab: KubeletLab) -> None:
    for name, scheme in (("own-plain", "HTTP"), ("own-secure", "HTTPS")):
        probe = {"httpGet": {"port": 8080, "scheme": scheme}, "periodSeconds": 2}
        lab.pod(name, kube.container("main", image="shop:v1", readinessProbe=probe))
        lab.until(name, "Running")
    lab.run(5)
    assert lab.container("own-plain")["ready"] and lab.container("own-secure")["ready"]


def test_a_restarted_kubelet_cannot_locate_the_first_container_of_a_rejected_pod() -> None:
    """As in Kubernetes, only the Pod's own reason still names the rejection."""
    lab = KubeletLab()
    lab.pod("refused", script("true"), initContainers=[script("true", "init")], nodeSelector={"disk": "none"})
    lab.until("refused", "NodeAffinity")
    lab.machine.host.processes["kubelet"].restart()
    lab.until("refused", "Init:ContainerStatusUnknown")
    status = lab.see("refused")["status"]
    assert (status["phase"], status["reason"]) == ("Failed", "NodeAffinity")
