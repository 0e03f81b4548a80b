"""What the kubelet's API answers: settings, statistics, metrics and logs, and its view of the runtime."""

import re
from types import SimpleNamespace
from typing import Any

import pytest
from memory_lab import at, at_ns
from parts_lab import GIB, MIB, NO, Callee, PartsLab, pod, sandbox, status

from orrery.kernel import MINUTE, SECOND, Address, ConnectionRefused, DeadlineExceeded, RpcFailure
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError
from orrery.node.containerd.log import Log
from orrery.node.cri import EXITED, PROTOCOL, SANDBOX_NOTREADY, ContainerEvent, address
from orrery.node.kubelet.api import access
from orrery.node.kubelet.api.configz import written_configuration
from orrery.node.kubelet.api.metrics import KubeletMetrics
from orrery.node.kubelet.api.server import KubeletServer
from orrery.node.kubelet.config import KubeletConfig, ShutdownPeriod
from orrery.node.kubelet.resources.stats import Stats
from orrery.node.kubelet.resources.use_events import UseEvents
from orrery.node.kubelet.runtime import Runtime, described
from orrery.node.kubelet.view import PodRuntime
from orrery.node.kubelet.volumes.folders import VolumeUse


def test_configz_shows_the_documented_defaults_of_a_kubelet_and_nothing_that_is_not_set() -> None:
    shown = written_configuration(KubeletConfig("n1", ""))
    assert shown.items() >= {
        "maxPods": 110, "failSwapOn": True, "podPidsLimit": -1, "nodeLeaseDurationSeconds": 40,
        "serializeImagePulls": True, "cpuCFSQuota": True,
        "imageGCHighThresholdPercent": 85, "imageGCLowThresholdPercent": 80, "imageMinimumGCAge": "2m0s",
        "imageMaximumGCAge": "0s", "syncFrequency": "1m0s",
        "evictionPressureTransitionPeriod": "5m0s", "nodeStatusReportFrequency": "5m0s",
        "nodeStatusUpdateFrequency": "10s", "shutdownGracePeriod": "0s",
        "shutdownGracePeriodCriticalPods": "0s", "runtimeRequestTimeout": "2m0s", "cpuManagerReconcilePeriod": "10s",
        "enableDebuggingHandlers": True,
        "cpuManagerPolicy": "none", "memoryManagerPolicy": "None",
        "crashLoopBackOff": {"maxContainerRestartPeriod": "5m0s"},
        "imagePullCredentialsVerificationPolicy": "NeverVerifyPreloadedImages",
        "authorization": {"mode": "Webhook", "webhook": {"cacheAuthorizedTTL": "5m0s", "cacheUnauthorizedTTL": "30s"}},
    }.items()
    assert shown["authentication"].items() >= {
        "anonymous": {"enabled": False}, "webhook": {"enabled": True, "cacheTTL": "2m0s"}
    }.items()
    assert not shown.keys() & {
        "featureGates", "seccompDefault", "maxParallelImagePulls", "podsPerCore", "evictionMaxPodGracePeriod"
    }
    shown = written_configuration(
        KubeletConfig("n1", "", stop_signals=True, shutdown_periods=(ShutdownPeriod(5, MINUTE),))
    )
    assert shown["featureGates"] == {"ContainerStopSignals": True}
    assert shown["shutdownGracePeriodByPodPriority"] == [{"priority": 5, "shutdownGracePeriodSeconds": 60}]


class UsageLab(PartsLab):
    """A container that has used ``milli`` thousandths of a CPU since 100 s before the test, and 3Mi of memory."""

    def __init__(self, limit_milli: int = 1000) -> None:
        super().__init__(huge_pages=(("hugepages-2Mi", 1),))
        self.milli, began_ns = 257, self.process.now_ns - int((100 + self.now_s) * SECOND)
        meter = SimpleNamespace(
            cpu_ns=lambda now_ns: (now_ns - began_ns) * self.milli // 1000, memory_bytes=lambda _: 3 * MIB,
            periods=lambda _: (50, 20)
        )
        self.running = SimpleNamespace(
            id="id", pod_uid="a", meter=meter, started_ns=began_ns, log=SimpleNamespace(size_bytes=5),
            launch=SimpleNamespace(container="main", image="i", namespace="n", pod="p"),
            interior=SimpleNamespace(
                files=SimpleNamespace(own_bytes=7, own_inodes=1), cpu_milli=limit_milli, memory_bytes=9 * MIB
            ),
        )
        self.track(pod())
        machine = self.machine = SimpleNamespace(
            hardware=self.config.hardware, components={}, containers_of=lambda uid: [self.running],
            sizes_of_volumes=lambda uid: {"v": 11},
            inodes_of_volumes=lambda uid: 2, disk_used_bytes=lambda: GIB, inodes_used=lambda: 40,
            cpu_ns=lambda: 9 * SECOND, memory_bytes=lambda: GIB,
            process_count=lambda: 3,
            every=lambda: [SimpleNamespace(launch=SimpleNamespace(container="")), self.running],
        )
        self.stats = Stats(self.process, machine, self.runtime, "n1")


def test_the_summary_has_rates_over_at_least_ten_seconds_and_what_is_left() -> None:
    lab, rates = UsageLab(), []
    for seconds, lab.milli in ((1, 250), (10, 250), (11, 250), (12, 0), (21, 0)):
        lab.run_to(seconds)
        summary = lab.stats.summary()
        rates.append(summary["pods"][0]["containers"][0]["cpu"]["usageNanoCores"])
    assert rates == [0, 0, SECOND // 4, SECOND // 4, 0]
    node, (one,) = summary["node"], summary["pods"]
    assert (
        node["memory"]["availableBytes"], node["memory"]["workingSetBytes"], node["startTime"]
    ) == (7 * GIB, GIB - 2 * MIB, at(0))
    assert (node["fs"]["availableBytes"], node["fs"]["inodesFree"]) == (39 * GIB, node["fs"]["inodes"] - 40)
    assert (
        one["containers"][0]["startTime"], one["ephemeral-storage"]["usedBytes"], one["volume"][0]["usedBytes"]
    ) == (at(-100), 23, 11)


@pytest.mark.parametrize("limit_milli", [1000, 3999, 4000, 0])
def test_the_metrics_of_containers_have_their_units_and_throttling_only_below_the_machines_cpus(
    limit_milli: int
) -> None:
    lab = UsageLab(limit_milli)
    lab.run_to(100)
    samples = [
        line.split() for line in (lab.stats.resource_metrics() + lab.stats.cadvisor_metrics()).splitlines()
        if line[0] != "#"
    ]
    values = {(name.partition("{")[0], float(value)) for name, value, _ in samples}
    assert {time for _, _, time in samples} == {str(at_ns(100) // 10**6)}
    assert lab.stats.cadvisor_metrics(with_times=False).endswith(f"bytes {8 * GIB}\n")
    limited = {
        ("container_cpu_cfs_periods_total", 50), ("container_cpu_cfs_throttled_periods_total", 20),
        ("container_spec_cpu_quota", limit_milli * 100),
        ("container_cpu_cfs_throttled_seconds_total", (4000 - limit_milli) / 2000),
    }
    assert {
        each for each in values if "cfs" in each[0] or "quota" in each[0]
    } == (limited if 0 < limit_milli < 4000 else set())
    assert values >= {
        ("pod_cpu_usage_seconds_total", 51.4), ("pod_memory_working_set_bytes", 3 * MIB),
        ("container_spec_cpu_period", 100000),
        ("container_spec_memory_limit_bytes", 9 * MIB), ("node_cpu_usage_seconds_total", 9),
    }
    assert {value for name, value in values if "start_time" in name} == {at_ns(-100) / SECOND}


def test_the_page_hears_of_usage_every_five_seconds_at_most_and_only_if_two_digits_change() -> None:
    lab = UsageLab()
    events = UseEvents(lab.process, lab.machine)
    for seconds in (1, 5.9, 6, 16):
        lab.run_to(seconds)
        events.check()
        assert [
            each.used["main"] for each in lab.traced("ContainersMeasured")
        ] == [(0, 3), (250, 3)][: 1 + (seconds >= 6)]


class ServerLab(PartsLab):
    """The container has printed a line at each of three seconds before the test."""

    def __init__(self, **config: Any) -> None:
        super().__init__(**config)
        self.log = Log(self.process.host)
        for seconds in (-3, -2, -1):
            self.log.write(f"line{-seconds}\n", at_ns(seconds) + 5)
        stats = Stats(self.process, self.machine, self.runtime, "n1")
        KubeletServer(
            self.process, self.api, lambda wanted: self.log, None, list, stats, metrics={}, config=self.config
        ).start()
        self.channel = self.process.dial(Address("n1", 10250), protocol="api")

    def ask(self, body: Any) -> Any:
        return self.outcome(self.channel.call("GET", body, timeout_ns=SECOND))


LOGS = {"namespace": "default", "pod": "a", "container": "main"}


@pytest.mark.parametrize(("options", "text"), [
    ({}, "line3 line2 line1"), ({"tailLines": 0}, ""), ({"tailLines": 2}, "line2 line1"),
    ({"tailLines": 3}, "line3 line2 line1"),
    ({"tailLines": 4}, "line3 line2 line1"), ({"tailLines": -1}, "line3 line2 line1"),
    ({"sinceSeconds": 3}, "line2 line1"), ({"limitBytes": 8}, "line3 li"),
    ({"limitBytes": 6}, "line3"), ({"timestamps": True, "tailLines": 1}, "2025-12-31T23:59:59.000000005Z line1"),
])
def test_the_options_of_logs(options: Any, text: str) -> None:
    lab = ServerLab()
    found = lab.ask(LOGS | options)
    assert found.split() == text.split() and lab.traced("KubeletAnswered")[0].lines == found.count("\n")
    assert "\n\n" not in found


def test_a_followed_log_brings_each_new_line_once_within_a_quarter_of_a_second() -> None:
    lab, got = ServerLab(), []

    async def follow() -> None:
        stream = await lab.channel.stream("GET", LOGS | {"tailLines": 0})
        for _ in range(3):
            got.append((await stream.next(), round(lab.now_s, 2)))

    lab.run_to(1)
    lab.start(follow())
    for seconds in (2.1, 11.1):
        lab.run_to(seconds)
        lab.log.write("a\nb\n")
    lab.run(1)
    assert got == [("", 1), ("a\nb\n", 2.25), ("a\nb\n", 11.25)]


@pytest.mark.parametrize(("path", "code"), [
    *(
        (path, 200)
        for path in ("/healthz", "/healthz/ping?a", "/configz", "/pods/", "/stats/summary", "/metrics/resource")
    ), ("/a", 404), ("/z", 404),
])
def test_pages_are_only_for_clients_that_the_kubelet_trusts(path: str, code: int) -> None:
    lab, wary = ServerLab(), ServerLab(trusts_clients=False)
    assert (
        lab.ask({"path": path}).code, wary.ask({"path": path}).code, lab.ask("text")
    ) == (code, 401, ApiResponse(400, "Bad Request"))
    assert wary.ask(LOGS).code == "Unauthorized"
    assert ('{name="ping",type="healthz"} 1' in lab.ask({"path": "/metrics/slis"}).body) == ("healthz" in path)


class RuntimeLab(PartsLab):
    """The kubelet's real client, before a runtime that has ``cri`` as its answers and events."""

    def __init__(self) -> None:
        super().__init__()
        self.cri = Callee(self, ListPodSandbox=[
            sandbox(), sandbox("b", state=SANDBOX_NOTREADY)
        ], Status={"network_ready": True},
                          ListContainers=[status(), status("x", EXITED, uid="b")], ListImages=[])
        self.process.serve(address("n1").port, self._answer, protocol=PROTOCOL)
        self.runtime, self.changed = Runtime(self.process, 2 * SECOND), []
        self.runtime.on_health, self.runtime.on_change = self.report_soon, self.changed.append
        self.metrics = KubeletMetrics(self.process, self.api, self.runtime, "n1", "", list)
        self.runtime.start()

    async def _answer(self, call: Any) -> Any:
        while call.kind == "GetContainerEvents":
            call.push("event", await self.cri.next())
        if self.cri.answers.get(call.kind) == "hang":
            await self.process.event().wait()
        return await self.cri.call(call.kind, call.body)


def test_the_runtime_is_listed_every_minute_and_after_its_events_break_off() -> None:
    lab = RuntimeLab()
    assert "may not have completed" in lab.runtime.errors()[0]
    lab.run_to(30)
    assert lab.runtime.pods == {
        "a": PodRuntime((sandbox(),), (status(),)),
        "b": PodRuntime((sandbox("b", state=SANDBOX_NOTREADY),), (status("x", EXITED, uid="b"),))
    }
    for line in (
        "running_pods 1", 'containers{container_state="exited"} 1', 'node_name{node="n1"} 1', "started_pods_total 0",
        "started_pods_errors_total 0"
    ):
        assert f"_{line}\n" in lab.metrics.text()
    lab.cri.send(
        ContainerEvent(pod_uid="b", sandboxes=(), containers=(), type="CONTAINER_DELETED_EVENT", container_id="x")
    )
    assert [*lab.runtime.pods] == ["a"] and lab.logged('pod="default/b" event={"ID":"b","Type":"ContainerRemoved"')
    lab.cri.send(NO)
    lab.run_to(130)
    assert [round(time) for time in lab.cri.times("ListContainers")] == [0, 31, 60, 120]
    assert lab.changed == ["a", "b", "b", "b"]
    for name, seconds in (
        ("relist_interval_seconds_sum", 120), ("relist_duration_seconds_sum", 0),
        ("last_seen_seconds", at_ns(120) // SECOND)
    ):
        assert round(float(lab.metrics.text().partition(f"\nkubelet_pleg_{name} ")[2].split()[0])) == seconds
    assert [round(time) for time in lab.cri.times("Status")][:3] == [5, 10, 15] and lab.reports == [0, 31]


def test_a_missing_network_is_reported_at_once_and_a_silent_runtime_in_two_steps() -> None:
    lab = RuntimeLab()
    lab.cri.answers["Status"] = {"network_ready": False}
    lab.run_to(6)
    assert [text[:25] for text in lab.runtime.errors()] == ["container runtime network"]
    assert lab.reports == [0, 5] == [0, *lab.logged("network not ready")]
    lab.cri.answers["Status"] = {"network_ready": True}
    lab.run_to(11)
    lab.cri.answers |= {"Status": NO, "ListContainers": NO}
    for seconds, count in ((39.9, 0), (40.1, 1), (189.9, 1), (190.1, 2)):
        lab.run_to(seconds)
        assert len(lab.runtime.errors()) == count


def test_calls_have_their_timeouts_and_failures_are_counted() -> None:
    lab = RuntimeLab()
    for kind, options, seconds in (
        ("RunPodSandbox", {}, 4), ("StopContainer", {}, 2), ("ExecSync", {}, 2),
        ("PullImage", {"timeout_ns": 7 * SECOND}, 7)
    ):
        lab.cri.answers[kind], begin_s = "hang", lab.now_s
        assert "code = DeadlineExceeded" in described(lab.outcome(lab.runtime.call(kind, **options)))
        assert round(lab.now_s - begin_s) == seconds
    lab.cri.answers.pop("RunPodSandbox")
    for kind in ("Status", "Status", "RunPodSandbox", "RunPodSandbox"):
        lab.outcome(lab.runtime.call(kind))
        lab.outcome(lab.runtime.images())
    for line in ("started_pods_total 2", "started_pods_errors_total 1",
        'errors_total{operation_type="run_podsandbox"} 1', 'total{operation_type="list_images"} 3',
                 'bucket{operation_type="exec_sync",le="0.0125"} 0', 'bucket{operation_type="exec_sync",le="3.05'):
        assert f"_{line}" in lab.metrics.text()
    assert [
        "dialing" in described(error) for error in (ConnectionRefused(""), DeadlineExceeded(""), RpcFailure("", ""))
    ] == [True, False, False]


def test_components_of_the_control_plane_have_statistics_while_they_run() -> None:
    lab = PartsLab()
    lab.run_to(50)
    process = lab.host.add_process("etcd", lambda process: process.event().wait())
    etcd = SimpleNamespace(pod=pod("etcd"), process=process, container={"name": "etcd"}, image="i", uid="u")
    lab.machine.components |= {"etcd": etcd, "none": SimpleNamespace(pod=None, process=process)}
    lab.run_to(100)
    stats = Stats(lab.process, lab.machine, lab.runtime, "n1")
    assert [each["startTime"] for each in stats.summary()["pods"]] == [at(50)]
    assert 'id="/kubepods.slice/u",image="i",name="u"} 0 ' in stats.cadvisor_metrics().partition("limit_bytes{")[2]
    process.end("stopped")
    assert stats.summary()["pods"] == []


def test_the_metrics_of_a_volume_say_what_is_used_and_left() -> None:
    lab = PartsLab()
    text = KubeletMetrics(
        lab.process, lab.api, lab.runtime, "n1", "", lambda: [VolumeUse("n", "c", 90, 20, 50, 11)]
    ).text()
    found = re.findall(r'volume_stats_(\w+){namespace="n",persistentvolumeclaim="c"} (\d+)', text)
    assert {name: int(value) for name, value in found} == {
        "available_bytes": 70, "capacity_bytes": 90, "used_bytes": 20, "inodes": 50, "inodes_free": 39,
        "inodes_used": 11,
    }


@pytest.mark.parametrize(("user", "token", "config", "code"), [
    ("", "", {}, 401), ("", "", {"anonymous": True}, 403), ("", "", {"anonymous": True, "allows_all": True}, None),
    ("", "unknown", {"allows_all": True}, 401), ("", "reader", {}, None), ("reader", "", {}, None),
    ("other", "", {}, 403), ("", "down", {}, 401), ("", "refused", {}, 401),
])
def test_a_client_must_be_known_and_allowed(user: str, token: str, config: Any, code: int | None) -> None:
    async def user_of_token(text: str) -> Any:
        if text in ("down", "refused"):
            raise NO if text == "down" else StatusError.of(500, "", "no")
        return None if text == "unknown" else {"username": text}

    async def is_allowed(who: Any, **review: Any) -> bool:
        return (who["username"], review["resourceAttributes"]["subresource"]) == ("reader", "proxy")

    lab, headers = PartsLab(**config), {"authorization": f"Bearer {token}"} if token else {}
    reviews = SimpleNamespace(user_of_token=user_of_token, is_allowed=is_allowed)
    found = lab.outcome(access.refusal(reviews, lab.config, ApiRequest("GET", "/pods", {}, headers, None, user)))
    assert (found and found.code) == code
