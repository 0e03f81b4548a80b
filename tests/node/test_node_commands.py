"""Commands of containers, probes and hooks, and their configuration, with a real API server and runtime."""

from collections.abc import Iterator
from typing import Any

import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.resources import CONFIGMAPS, PODS, SECRETS
from orrery.machinery.wire import ApiRequest
from orrery.node.traffic.pages import page
from orrery.userland.http import Request


@pytest.fixture(scope="module")
def lab() -> Iterator[KubeletLab]:
    yield KubeletLab()


def shell(script: str, name: str = "main", image: str = "busybox", **more: Any) -> dict[str, Any]:
    return {"name": name, "image": image, "command": ["sh", "-c", script], **more}


def printed(lab: KubeletLab, name: str, container: str = "main") -> str:
    path, admins = PODS.path("default", name, "log"), ("system:masters",)
    request = ApiRequest("GET", path, {"container": container}, {}, None, "kubernetes-admin", admins)
    return str(lab.do(lab.api.request(request)).body)


def config_map(lab: KubeletLab, name: str, **data: str) -> None:
    lab.do(lab.api.create(CONFIGMAPS, {"metadata": {"name": name, "namespace": "default"}, "data": data}))


@pytest.mark.integration
def test_variables_come_from_the_pod_config_maps_and_secrets(lab: KubeletLab) -> None:
    config_map(lab, "level", how="very", other="1")
    secret = {"metadata": {"name": "key", "namespace": "default"}, "stringData": {"word": "open"}}
    lab.do(lab.api.create(SECRETS, secret))
    env = [
        {"name": "HOW", "valueFrom": {"configMapKeyRef": {"name": "level", "key": "how"}}},
        {"name": "WORD", "valueFrom": {"secretKeyRef": {"name": "key", "key": "word"}}},
        {"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}},
        {"name": "TIER", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['tier']"}}},
        {"name": "CPU", "valueFrom": {"resourceFieldRef": {"resource": "limits.cpu"}}},
        {"name": "MEMORY", "valueFrom": {"resourceFieldRef": {"resource": "requests.memory", "divisor": "1Mi"}}},
        {"name": "GONE", "valueFrom": {"configMapKeyRef": {"name": "none", "key": "k", "optional": True}}},
        {"name": "BOTH", "value": "$(HOW) $(WORD) $(NOBODY) $$(HOW)"},
    ]
    source = [{"prefix": "L_", "configMapRef": {"name": "level"}}, {"secretRef": {"name": "none", "optional": True}}]
    script = 'echo "$HOW $WORD $NODE $TIER $CPU $MEMORY ${GONE-unset} $L_other"; echo "$BOTH"; echo "$(HOW)" $0'
    resources = {"limits": {"cpu": "500m", "memory": "64Mi"}}
    main = {**shell(script, resources=resources), "env": env, "envFrom": source}
    body = {
        "metadata": {"name": "told", "namespace": "default", "labels": {"tier": "front"}},
        "spec": {"nodeName": "worker-1", "restartPolicy": "Never", "containers": [main]},
    }
    lab.do(lab.api.create(PODS, body))
    lab.until("told", "Completed")
    assert printed(lab, "told").splitlines() == [
        "very open worker-1 front 1 64 unset 1", "very open $(NOBODY) $(HOW)", "very sh",
    ]


@pytest.mark.parametrize(("source", "message"), [
    ({"secretKeyRef": {"name": "nobody", "key": "k"}}, 'secret "nobody" not found'),
    ({"configMapKeyRef": {"name": "nobody", "key": "k"}}, 'configmap "nobody" not found'),
])
def test_a_container_waits_for_the_sources_of_its_variables(lab: KubeletLab, source: Any, message: str) -> None:
    name = next(iter(source)).lower()
    lab.pod(name, shell("sleep 600", env=[{"name": "K", "valueFrom": source}]), restartPolicy="Never")
    lab.until(name, "CreateContainerConfigError")
    assert lab.container(name)["state"]["waiting"]["message"] == message
    assert f"Failed: Error: {message}" in lab.events(name)


@pytest.mark.integration
def test_a_container_starts_once_its_config_map_has_the_key(lab: KubeletLab) -> None:
    reference = {"configMapKeyRef": {"name": "late", "key": "k"}}
    lab.pod("patient", shell("echo $K; sleep 600", env=[{"name": "K", "valueFrom": reference}]))
    lab.until("patient", "CreateContainerConfigError")
    config_map(lab, "late", other="x")
    lab.run(15)
    message = lab.container("patient")["state"]["waiting"]["message"]
    assert message == "couldn't find key k in ConfigMap default/late"
    lab.do(lab.api.patch(CONFIGMAPS, "late", {"data": {"k": "now"}}, "default", type="merge"))
    lab.until("patient", "Running", 30)
    assert printed(lab, "patient") == "now\n"


@pytest.mark.integration
def test_a_pre_stop_sleep_delays_the_stop_within_the_grace_period(lab: KubeletLab) -> None:
    hook = {"preStop": {"exec": {"command": ["sh", "-c", "sleep 10"]}}}
    lab.pod("slow", {"name": "main", "image": "nginx", "lifecycle": hook}, terminationGracePeriodSeconds=30)
    lab.pod("cut", {"name": "main", "image": "nginx", "lifecycle": hook}, terminationGracePeriodSeconds=4)
    for name in ("slow", "cut"):
        lab.until(name, "Running")
    lab.delete("slow")
    assert 10 <= lab.until("slow", "gone") < 13
    lab.delete("cut")
    assert 4 <= lab.until("cut", "gone") < 8, "the hook counts towards the grace period"


def test_a_post_start_hook_runs_and_a_failing_one_kills_the_container(lab: KubeletLab) -> None:
    hook = {"postStart": {"exec": {"command": ["sh", "-c", "sleep 3; echo Hello > /usr/share/message"]}}}
    check = {"exec": {"command": ["cat", "/usr/share/message"]}}
    lab.pod("hello", {"name": "main", "image": "nginx", "lifecycle": hook, "readinessProbe": check})
    assert lab.until("hello", "Running") > 3
    lab.run(12)
    assert lab.container("hello")["ready"]
    bad = {"postStart": {"exec": {"command": ["sh", "-c", "exit 1"]}}}
    lab.pod("bad", {"name": "main", "image": "nginx", "lifecycle": bad})
    lab.until("bad", "PostStartHookError")
    events = lab.events("bad")
    assert "FailedPostStartHook: PostStartHook failed" in events and "Killing: FailedPostStartHook" in events


@pytest.mark.integration
def test_a_probe_that_exceeds_its_timeout_fails(lab: KubeletLab) -> None:
    check = {"exec": {"command": ["sh", "-c", "sleep 5"]}, "timeoutSeconds": 2, "periodSeconds": 5}
    lab.pod("late", {"name": "main", "image": "nginx", "readinessProbe": check})
    lab.run(15)
    assert not lab.container("late")["ready"]
    message = 'Unhealthy: Readiness probe failed: command timed out: "sh -c sleep 5" timed out after 2s'
    assert message in lab.events("late")


@pytest.mark.integration
def test_the_documented_liveness_example_is_restarted(lab: KubeletLab) -> None:
    script = "touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600"
    check = {"exec": {"command": ["cat", "/tmp/healthy"]}, "initialDelaySeconds": 5, "periodSeconds": 5}
    args = ["/bin/sh", "-c", script]
    image = "registry.k8s.io/busybox:1.27.2"
    lab.pod("liveness", {"name": "main", "image": image, "args": args, "livenessProbe": check})
    lab.run(50)
    told = "Unhealthy: Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory"
    assert any(told in event for event in lab.events("liveness"))
    lab.run(45)
    assert lab.container("liveness")["restartCount"] == 1


def test_a_command_can_be_a_path_but_not_a_shell_builtin(lab: KubeletLab) -> None:
    lab.pod("path", {"name": "main", "image": "busybox", "command": ["/bin/echo", "hi"]}, restartPolicy="Never")
    lab.until("path", "Completed")
    assert printed(lab, "path") == "hi\n"
    lab.pod("cd", {"name": "main", "image": "busybox", "command": ["cd", "/"]})
    lab.until("cd", "RunContainerError")


def test_a_container_that_cannot_start_and_is_never_restarted_ends_with_a_start_error(lab: KubeletLab) -> None:
    lab.pod("once", {"name": "main", "image": "busybox", "command": ["nope"]}, restartPolicy="Never")
    lab.until("once", "StartError")
    lab.run(5)
    assert lab.see("once")["status"]["phase"] == "Failed"
    assert lab.container("once")["state"]["terminated"]["exitCode"] == 128


def test_a_web_server_serves_files_written_by_an_init_container(lab: KubeletLab) -> None:
    folder = "/usr/share/nginx/html"
    first = shell("sleep 1; echo work > /w/index.html", "first", volumeMounts=[{"name": "w", "mountPath": "/w"}])
    mounts = [{"name": "w", "mountPath": folder}]
    probe = {"readinessProbe": {"httpGet": {"port": 80}, "periodSeconds": 1}}
    web = {"name": "web", "image": "nginx", "volumeMounts": mounts, **probe}
    lab.pod("served", web, initContainers=[first], volumes=[{"name": "w", "emptyDir": {}}])
    lab.pod("empty", web, volumes=[{"name": "w", "emptyDir": {}}])
    lab.run(15)
    assert lab.container("served")["ready"] and not lab.container("empty")["ready"]
    assert "Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 403" in lab.events("empty")
    (server,) = [each for each in lab.machine.answering(lab.see("served")["metadata"]["uid"]) if each.launch.container]
    answer = page(server, 80, Request(method="GET", path="/", host="served"))
    assert answer is not None and answer.text == "work\n"


@pytest.mark.integration
def test_a_running_container_sees_changes_of_its_config_map(lab: KubeletLab) -> None:
    config_map(lab, "sport", sport="football", old="1")
    mounts = [{"name": "c", "mountPath": "/etc/config"}, {"name": "c", "mountPath": "/etc/one", "subPath": "sport"}]
    script = "while true; do cat /etc/config/sport /etc/one; ls /etc/config; sleep 5; done"
    lab.pod("reader", shell(script, volumeMounts=mounts), volumes=[{"name": "c", "configMap": {"name": "sport"}}])
    lab.until("reader", "Running")
    assert printed(lab, "reader").startswith("footballfootballold\nsport\n")
    lab.do(lab.api.patch(CONFIGMAPS, "sport", {"data": {"sport": "cricket", "old": None}}, "default", type="merge"))
    lab.run(100)
    assert printed(lab, "reader").endswith("cricketfootballsport\n"), "a subPath mount is not updated"
    lab.do(lab.api.delete(CONFIGMAPS, "sport", "default"))
    lab.run(100)
    assert printed(lab, "reader").endswith("cricketfootballsport\n"), "the existing mount is kept"


@pytest.mark.parametrize(("items", "why"), [
    ([], 'configmap "mapless" not found'),
    ([{"key": "k", "path": "p"}], "configmap references non-existent config key: k"),
])
def test_a_pod_has_no_ip_before_its_volumes_are_mounted(lab: KubeletLab, items: list[Any], why: str) -> None:
    name = "keyless" if items else "mapless"
    if items:
        config_map(lab, name, other="1")
    main = {**shell("sleep 600"), "volumeMounts": [{"name": "c", "mountPath": "/c"}]}
    lab.pod(name, main, volumes=[{"name": "c", "configMap": {"name": name, "items": items}}])
    lab.run(10)
    status = lab.see(name)["status"]
    assert lab.word(name) == "ContainerCreating" and not status.get("podIP")
    assert ("PodReadyToStartContainers", "False") in [(each["type"], each["status"]) for each in status["conditions"]]
    assert f'FailedMount: MountVolume.SetUp failed for volume "c" : {why}' in lab.events(name)


@pytest.mark.parametrize(("image", "context", "why"), [
    ("nginx", {}, "image will run as root"), ("nginx", {"runAsUser": 0}, "breaks non-root policy"),
    ("memcached", {}, "non-numeric user (memcache)"), ("nginx", {"runAsUser": 1000}, ""),
    ("nginxinc/nginx-unprivileged", {}, ""), ("bitnami/redis", {}, ""), ("example.com/shop", {}, ""),
])
def test_run_as_non_root_blocks_root_containers(lab: KubeletLab, image: str, context: dict[str, Any], why: str) -> None:
    name = f"{image.rpartition('/')[2]}-{context.get('runAsUser', 'own')}"
    pod = {"name": "main", "image": image, "securityContext": context}
    lab.pod(name, pod, securityContext={"runAsNonRoot": True})
    lab.until(name, "CreateContainerConfigError" if why else "Running")
    assert not why or any(why in line for line in lab.events(name))


def test_a_pod_fails_when_it_exceeds_its_active_deadline(lab: KubeletLab) -> None:
    script = "trap 'exit 3' TERM; while true; do sleep 1; done"
    lab.pod("short", shell(script), activeDeadlineSeconds=8)
    lab.run(7)
    assert lab.word("short") == "Running"
    lab.run(5)
    status = lab.see("short")["status"]
    assert (status["phase"], status["reason"]) == ("Failed", "DeadlineExceeded")
    assert status["containerStatuses"][0]["state"]["terminated"]["exitCode"] == 3
    assert "DeadlineExceeded: Pod was active on the node longer than the specified deadline" in lab.events("short")


def test_sidecars_run_until_the_main_containers_have_ended(lab: KubeletLab) -> None:
    script = "trap 'echo bye; exit 0' TERM; while true; do sleep 1; done"
    sidecars = [{**shell(script, name), "restartPolicy": "Always"} for name in ("first", "second")]
    main = shell("trap 'sleep 6; exit 0' TERM; while true; do sleep 1; done")
    lab.pod("served-by", main, initContainers=sidecars)
    lab.until("served-by", "Running")
    lab.delete("served-by")
    lab.run(5)
    assert all("running" in each["state"] for each in lab.see("served-by")["status"]["initContainerStatuses"])
    assert lab.until("served-by", "gone") < 8
    ended = [e.container for e in lab.traced("ContainerChanged") if e.pod.endswith("served-by") and e.state == "exited"]
    assert ended == ["main", "second", "first"]


def test_downward_api_files_contain_the_pods_name_and_limits(lab: KubeletLab) -> None:
    limits = {"resourceFieldRef": {"containerName": "main", "resource": "limits.memory", "divisor": "1Mi"}}
    items = [{"path": "name", "fieldRef": {"fieldPath": "metadata.name"}}, {"path": "memory", **limits}]
    mounts = {"volumeMounts": [{"name": "about", "mountPath": "/about"}], "resources": {"limits": {"memory": "64Mi"}}}
    main = shell("echo $(cat /about/name) $(cat /about/memory)", **mounts)
    lab.pod("aware", main, volumes=[{"name": "about", "downwardAPI": {"items": items}}], restartPolicy="Never")
    lab.until("aware", "Completed")
    assert printed(lab, "aware") == "aware 64\n"


@pytest.mark.integration
def test_the_downward_api_has_the_annotations_that_the_kubelet_adds(lab: KubeletLab) -> None:
    items = [{"path": "all", "fieldRef": {"fieldPath": "metadata.annotations"}}]
    path = "metadata.annotations['kubernetes.io/config.seen']"
    seen = {"name": "SEEN", "valueFrom": {"fieldRef": {"fieldPath": path}}}
    mounts = [{"name": "about", "mountPath": "/about"}]
    main = shell("echo $SEEN; sleep 100; cat /about/all; echo", env=[seen], volumeMounts=mounts)
    volumes = [{"name": "about", "downwardAPI": {"items": items}}]
    lab.pod("noted", main, volumes=volumes, restartPolicy="Never", metadata={"annotations": {"build": "two"}})
    lab.until("noted", "Completed")
    time, *lines = printed(lab, "noted").splitlines()
    assert lines == ['build="two"', f'kubernetes.io/config.seen="{time}"', 'kubernetes.io/config.source="api"']
    stored = lab.see("noted")["metadata"]
    assert time.startswith(stored["creationTimestamp"][:16]) and stored["annotations"] == {"build": "two"}


def test_containers_of_a_pod_share_its_volumes(lab: KubeletLab) -> None:
    mount = {"volumeMounts": [{"name": "logs", "mountPath": "/var/log"}]}
    count = "i=0; while true; do echo line $i >> /var/log/1.log; i=$((i+1)); sleep 1; done"
    tail = {"name": "tail", "image": "busybox", "args": ["/bin/sh", "-c", "tail -n+1 -F /var/log/1.log"], **mount}
    lab.pod("two", shell(count, **mount), tail, volumes=[{"name": "logs", "emptyDir": {}}])
    lab.until("two", "Running")
    lab.run(10)
    assert printed(lab, "two", "tail").splitlines()[-7:-4] == [f"line {n}" for n in range(3, 6)] or \
        "line 3\nline 4\nline 5\n" in printed(lab, "two", "tail")


@pytest.mark.integration
def test_a_container_that_exceeds_its_memory_limit_is_killed(lab: KubeletLab) -> None:
    def stress(size: str) -> dict[str, Any]:
        return {
            "name": "main", "image": "polinux/stress", "command": ["stress"],
            "args": ["--vm", "1", "--vm-bytes", size, "--vm-hang", "1"], "resources": {"limits": {"memory": "100Mi"}},
        }

    lab.pod("modest", stress("50M"))
    lab.pod("greedy", stress("250M"))
    lab.until("greedy", "CrashLoopBackOff", 30)
    ended = lab.container("greedy")["lastState"]["terminated"]
    assert (ended["reason"], ended["exitCode"]) == ("OOMKilled", 137)
    assert lab.word("modest") == "Running"


def test_the_termination_message_is_in_the_status(lab: KubeletLab) -> None:
    lab.pod("last", shell("sleep 1; echo -n Sleep expired > /dev/termination-log"), restartPolicy="Never")
    lab.until("last", "Completed")
    assert lab.container("last")["state"]["terminated"]["message"] == "Sleep expired"
