"""A real kubelet with Pods that go wrong: when it tries again, and what the status says in between."""

from contextlib import suppress
from dataclasses import replace
from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.kernel import SECOND, RpcFailure, StreamEnded
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import CONFIGMAPS, PODS
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.containers.dns import ClusterDns

SLEEPS = {"image": "busybox", "command": ["sleep", "inf"]}


def watch_calls(lab: KubeletLab, kind: str, failures: int = 0) -> list[float]:
    """The times at which the kubelet makes this call to the runtime from now on; the first ones fail."""
    times, call = [], lab.kubelet.runtime.call

    async def noted(method: str, **body: Any) -> Any:
        if method == kind:
            times.append(lab.kernel.now_ns / SECOND)
            if len(times) <= failures:
                raise RpcFailure("Unknown", "no")
        return await call(method, **body)

    lab.kubelet.runtime.call = noted
    return times


@pytest.mark.parametrize(("kind", "word"), [
    ("RunPodSandbox", "ContainerCreating"), ("ImageStatus", "ImageInspectError"),
    ("CreateContainer", "CreateContainerError"), ("StopPodSandbox", "Terminating"),
])
def test_a_failed_call_is_repeated_after_ten_to_fifteen_seconds(kind: str, word: str) -> None:
    lab = KubeletLab()
    times = watch_calls(lab, kind, 6)
    lab.pod("a", kube.container())
    if word == "Terminating":
        lab.until("a", "Running")
        lab.delete("a")
    while len(times) < 3:
        lab.run(1)
    assert lab.word("a") in (word, "Completed")
    lab.run(65)
    assert all(10 <= later - time <= 15.1 for time, later in zip(times[2:6], times[3:7], strict=True))
    assert lab.word("a") == ("gone" if word == "Terminating" else "Running")


@pytest.mark.integration
def test_a_terminating_pod_becomes_unready_and_a_shorter_grace_period_overtakes_the_first() -> None:
    lab = KubeletLab()
    lab.pod("a", kube.container(**SLEEPS, readinessProbe={
        "exec": {"command": ["test", "!", "-e", "/tmp/end"]}, "periodSeconds": 1
    },
                                lifecycle={"preStop": {"exec": {"command": ["touch", "/tmp/end"]}}}),
                                terminationGracePeriodSeconds=100)
    lab.until("a", "Running")
    lab.run(2)
    assert lab.container("a")["ready"]
    lab.delete("a")
    lab.run(10)
    lab.delete("a", 50)
    lab.run(1)
    assert find_condition(lab.see("a"), "Ready")["status"] == "False" and lab.see("a")["status"]["phase"] == "Running"
    assert 48 < lab.until("a", "gone") < 51
    text = lab.kubelet.metrics.text()
    assert 'worker_duration_seconds_count{operation_type="create"} 1' in text
    assert 'count{operation_type="kill"} 2' in text


@pytest.mark.integration
def test_of_two_waiting_containers_the_one_with_the_shorter_back_off_decides_the_next_sync() -> None:
    lab = KubeletLab()
    fails = [
        kube.container(name, "busybox", command=["sh", "-c", f"sleep {seconds}; exit 1"])
        for name, seconds in (("a", 0), ("b", 4), ("c", 2))
    ]
    uid, runs = lab.pod("a", *fails)["metadata"]["uid"], {}
    for _ in range(100):
        lab.run(1)
        runs |= {(each.name, each.attempt): each for each in lab.kubelet.runtime.pod(uid).containers}
    for name in "abc":
        waits_s = [
            (runs[name, number + 1].created_ns - runs[name, number].finished_ns) / SECOND for number in (1, 2, 3)
        ]
        assert all(0 <= waited - wanted < 1.5 for waited, wanted in zip(waits_s, (10, 20, 40), strict=True))


@pytest.mark.integration
def test_a_pod_starts_once_in_the_metrics_with_and_without_its_time_before_the_node() -> None:
    lab = KubeletLab()
    lab.pod("a", kube.container(), nodeName=None)
    lab.run(20)
    lab.do(lab.api.bind(lab.see("a"), "worker-1"))
    took_s = lab.until("a", "Running")
    lab.do(lab.api.patch(PODS, "a", {"metadata": {"labels": {"a": "b"}}}, "default"))
    lab.run(1)
    values = dict(line.rsplit(" ", 1) for line in lab.kubelet.metrics.text().splitlines())
    own, total = (float(values[f"kubelet_pod_start_{name}duration_seconds_sum"]) for name in ("", "total_"))
    assert abs(own - took_s) < 0.2 and 20 < total - own < 21.1
    assert values['kubelet_pod_worker_duration_seconds_count{operation_type="update"}'] == "1"
    bounds = [
        float(name.split('"')[1]) for name in values if name.startswith("kubelet_pod_start_duration_seconds_bucket")
    ]
    assert bounds[:12] == [0.5, 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, 45]
    assert [each / 60 for each in bounds[12:-1]] == [1, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60]
    (pulled,) = (text for text in lab.events("a") if "Successfully pulled" in text)
    assert all(
        len(word.strip("(s").partition(".")[2]) <= 3 and 0 < float(word.strip("(s")) < took_s
        for word in pulled.split()[6:8]
    )


def test_without_a_pod_network_only_pods_of_the_hosts_network_start() -> None:
    lab = KubeletLab(dns=ClusterDns(""))
    lab.kubelet.runtime.has_network = False
    lab.pod("a", kube.container())
    lab.pod("host", kube.container(**SLEEPS), hostNetwork=True)
    lab.until("a", "Running")
    assert lab.reasons("a")[:2] == ["NetworkNotReady", "MissingClusterDNS"] and lab.reasons("host")[0] == "Pulling"


def test_logs_say_why_there_are_none_and_previous_ones_are_those_of_the_last_attempt() -> None:
    lab = KubeletLab()
    lab.pod("a", kube.container(
        "main", "busybox", command=["sh", "-c", "echo x >> /v/runs; wc -l < /v/runs; sleep 5"],
        volumeMounts=[{"name": "v", "mountPath": "/v"}]
    ),
            kube.container("never", "busybox:none", imagePullPolicy="Never"), volumes=[{"name": "v", "emptyDir": {}}])

    def logs(**query: str) -> str:
        try:
            answer = lab.do(lab.api.send("GET", PODS.path("default", "a", "log"), {"container": "main", **query}))
        except StatusError as error:
            return error.message
        return answer.body if isinstance(answer.body, str) else answer.body["message"]

    lab.until("a", "ErrImageNeverPull")
    assert "previous terminated" in logs(previous="true")
    assert logs(container="never").endswith("waiting to start: ErrImageNeverPull")
    lab.run(8)
    assert (logs(), logs(previous="true")) == ("2\n", "1\n")


def test_a_pod_that_is_replaced_while_the_kubelet_cannot_see_it_is_stopped_and_its_successor_started() -> None:
    lab = KubeletLab()
    old = lab.pod("a", kube.container())
    lab.until("a", "Running")
    new = {**old, "metadata": {**old["metadata"], "uid": "0"}}
    lab.kubelet._updated(old, new)
    lab.run(5)
    assert [*lab.kubelet.workers] == [*lab.kubelet.runtime.pods] == ["0"]


def test_a_restart_keeps_the_sandbox_and_only_a_lost_sandbox_is_reported() -> None:
    lab = KubeletLab()
    uid = lab.pod("a", kube.container(), kube.container("b", **SLEEPS))["metadata"]["uid"]
    lab.until("a", "Running")
    lab.machine.kill(lab.kubelet.runtime.pod(uid).latest("main").id)
    lab.run(3)
    assert {*lab.reasons("a")} == {"Pulling", "Pulled", "Created", "Started"}
    assert [lab.container("a", number)["restartCount"] for number in range(2)] == [0, 1]
    stopping = lab.kubelet.runtime.call("StopPodSandbox", sandbox_id=lab.kubelet.runtime.pod(uid).sandbox.id)
    lab.kubelet.process.spawn(stopping, name="crictl stopp")
    lab.run(45)
    assert "SandboxChanged" in lab.reasons("a") and lab.kubelet.runtime.pod(uid).sandbox.attempt == 1


def test_a_pod_that_cannot_start_is_synced_at_most_once_a_second() -> None:
    lab = KubeletLab()
    times = watch_calls(lab, "ImageStatus", 99)
    uid = lab.pod("a", kube.container())["metadata"]["uid"]
    lab.until("a", "ImageInspectError")
    for _ in range(35):
        lab.kubelet.workers[uid].wake()
        lab.run(0.1)
    assert [round(time - times[0], 1) for time in times] == [0, 1, 2, 3]


def test_mounted_files_are_not_read_again_at_each_sync() -> None:
    lab = KubeletLab()
    lab.do(lab.api.create(CONFIGMAPS, kube.thing("ConfigMap", "c", data={"a": "old"})))
    main = kube.container(volumeMounts=[{"name": "v", "mountPath": "/v"}])
    uid = lab.pod("a", main, volumes=[{"name": "v", "configMap": {"name": "c"}}])["metadata"]["uid"]
    lab.until("a", "Running")
    (inside,) = lab.machine.containers_of(uid)
    for text, labels, wanted in (("new", {"a": "b"}, "new"), ("newer", {"a": "b"}, "new")):
        lab.do(lab.api.patch(CONFIGMAPS, "c", {"data": {"a": text}}, "default"))
        lab.do(lab.api.patch(PODS, "a", {"metadata": {"labels": labels}}, "default"))
        lab.run(1)
        lab.kubelet.workers[uid].wake()
        lab.run(1)
        assert inside.interior.files.read("/v/a") == wanted
    lab.run(150)
    assert inside.interior.files.read("/v/a") == "newer"


def test_a_followed_log_ends_with_its_container() -> None:
    lab = KubeletLab()
    lab.pod("a", kube.container("main", "busybox", command=["sh", "-c", "sleep 3; echo late"]), restartPolicy="Never")
    lab.until("a", "Running")

    async def follow() -> str:
        _, stream = await lab.api.stream(lab.api.prepare("GET", PODS.path("default", "a", "log"), {"follow": "true"}))
        text = ""
        with suppress(StreamEnded):
            while True:
                text += await stream.next()
        return text

    assert lab.do(follow(), limit_s=5) == "late\n"


def test_a_pod_that_was_deleted_while_the_kubelet_was_down_is_stopped_within_seconds() -> None:
    lab = KubeletLab()
    for name in "ab":
        lab.pod(name, kube.container(**SLEEPS))
        lab.until(name, "Running")
    lab.fault("crash-process", component="worker-1/kubelet")
    lab.delete("a", 0)
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(4)
    assert [*lab.kubelet.runtime.pods] == [*lab.kubelet.workers] == [lab.see("b")["metadata"]["uid"]]
    assert lab.container("b")["restartCount"] == 0


def test_the_log_names_each_change_of_a_pod_once() -> None:
    lab = KubeletLab()
    lab.pod("a", kube.container())
    lab.until("a", "Running")
    for patch in ({"metadata": {"labels": {"a": "b"}}}, {"spec": {"activeDeadlineSeconds": 99}}):
        lab.do(lab.api.patch(PODS, "a", patch, "default"))
    lab.delete("a")
    lab.until("a", "gone")
    lab.run(1)
    lines = [line.split('"')[1] for _, line in lab.kubelet.process.output if 'source="api"' in line]
    assert lines == [f"SyncLoop {word}" for word in ("ADD", "UPDATE", "DELETE", "REMOVE")]


def test_a_restarted_kubelet_does_not_admit_its_running_pods_again() -> None:
    lab = KubeletLab()
    lab.pod("a", kube.container(), nodeSelector={"kubernetes.io/os": "linux"})
    lab.until("a", "Running")
    lab.config = replace(lab.config, pods_most=0, eviction_hard={}, labels={"kubernetes.io/os": "other"})
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(15)
    lab.pod("b", kube.container())
    lab.until("b", "OutOfpods")
    assert lab.word("a") == "Running"


def test_a_container_that_is_not_ready_is_probed_again_a_second_after_its_start() -> None:
    lab = KubeletLab()
    times = watch_calls(lab, "ExecSync")
    lab.pod("a", kube.container(**SLEEPS, readinessProbe={"exec": {"command": ["false"]}}))
    lab.until("a", "Running")
    lab.run(12)
    assert sorted({round(time - times[0]) for time in times}) == [0, 1, 11]
