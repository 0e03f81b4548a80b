"""When probes are made, and after how many results they count: for containers, and for a control plane's components."""

from types import SimpleNamespace
from typing import Any

import kube
import pytest
from memory_lab import at, condition
from parts_lab import NO, PartsLab, pod, status

from orrery.kernel import SECOND, DeadlineExceeded, RpcFailure, sleep
from orrery.node.cri import EXITED
from orrery.node.kubelet.containers import probe_checks, remote_probes
from orrery.node.kubelet.containers.probe_checks import ProbeChecks, ProbeOutcome
from orrery.node.kubelet.containers.probes import Prober
from orrery.node.kubelet.manifests.component_probes import ComponentProbes
from orrery.userland.http import HttpPage

RESULTS = {"+": ProbeOutcome(True, ""), "-": ProbeOutcome(False, "no"), "e": ProbeOutcome(False, "", is_error=True),
           "w": ProbeOutcome(True, "", is_warning=True)}


class ProbeLab(PartsLab):
    """Each probe has ``results``, a letter of ``RESULTS`` for each time; the last one repeats."""

    def __init__(self, *, started_s: float = 0, reported: Any = None, takes_s: float = 0, **probes: Any) -> None:
        super().__init__()
        self.made: dict[str, list[float]] = {kind: [] for kind in probes}
        self.changes, self.failures = [], []
        self.pod = pod(
            "a", kube.container("waits"),
            kube.container(**{f"{kind}Probe": {"kind": kind, **spec} for kind, spec in probes.items()}), status=reported
        )

        async def run(_pod: Any, _status: Any, _container: Any, spec: Any) -> ProbeOutcome:
            times = self.made[spec["kind"]]
            times.append(round(self.now_s, 1))
            await sleep(int(takes_s * SECOND))
            return RESULTS[spec["results"][: len(times)][-1]]

        self.prober = Prober(
            self.process, self.runtime, SimpleNamespace(run=run),
            on_change=lambda uid: self.changes.append(round(self.now_s)),
            on_failure=lambda *_: self.failures.append(round(self.now_s)),
        )
        self.track(self.pod, status(started_s=started_s or self.now_s))
        self.follow()

    def follow(self, **options: bool) -> None:
        self.prober.follow(self.pod, self.pod["spec"]["containers"], **options)

    def verdict(self, kind: str) -> bool | None:
        return self.prober.verdicts.get(("main-0", kind))


@pytest.mark.parametrize(("kind", "results", "spec", "changes", "last_s"), [
    ("liveness", "-", {}, [20], 20), ("liveness", "--+--+---", {}, [20, 80], 80),
    ("liveness", "+-", {"failureThreshold": 1}, [0, 10], 10),
    ("liveness", "-e-e-", {}, [40], 40), ("liveness", "w", {}, [0], 90),
    ("liveness", "-", {"failureThreshold": 5, "periodSeconds": 2}, [8], 8),
    ("liveness", "-", {"initialDelaySeconds": 7}, [27], 27), ("startup", "--+", {}, [20], 20),
    ("startup", "-", {}, [20], 20),
    ("readiness", "-", {}, [], 90), ("readiness", "+---+", {}, [0, 30, 40], 90), ("readiness", "+--+--+", {}, [0], 90),
    ("readiness", "+-++-+++", {"successThreshold": 3}, [70], 90), ("readiness", "---+", {}, [30], 90),
    ("readiness", "++-++", {"successThreshold": 2, "failureThreshold": 1}, [10, 20, 40], 90),
])
def test_a_result_counts_when_it_has_come_often_enough_in_a_row(
    kind: str, results: str, spec: Any, changes: list[int], last_s: int
) -> None:
    lab = ProbeLab(**{kind: {"results": results, **spec}})
    lab.run(95)
    assert (lab.changes, lab.made[kind][-1]) == (changes, last_s)
    letters = results.ljust(99, results[-1])
    assert lab.failures == [time for time, letter in zip(lab.made[kind], letters, strict=False) if letter != "+"]
    assert [each.success for each in lab.traced("ProbeResult")][-1:] == [lab.verdict(kind)] * bool(changes)


@pytest.mark.parametrize(("takes_s", "times"), [(3, [0, 10, 20, 30]), (12, [0, 12, 24])])
def test_a_slow_probe_keeps_its_period_if_it_can(takes_s: int, times: list[int]) -> None:
    for results in "+e":
        lab = ProbeLab(liveness={"results": results}, takes_s=takes_s)
        lab.run(35)
        assert lab.made["liveness"] == times


@pytest.mark.parametrize(("results", "times"), [("--+", [24, 28]), ("-", [])])
def test_the_other_probes_wait_for_the_startup_probe(results: str, times: list[int]) -> None:
    others = {"results": "+", "periodSeconds": 4, "initialDelaySeconds": 4}
    lab = ProbeLab(startup={"results": results, "initialDelaySeconds": 1}, liveness=others, readiness=others)
    lab.run(30)
    assert lab.made["liveness"] == lab.made["readiness"] == times


def test_only_a_container_that_is_not_ready_is_probed_out_of_turn_which_begins_a_new_period() -> None:
    lab = ProbeLab(readiness={"results": "--+"}, liveness={"results": "+"})
    for seconds in (3, 14, 31):
        lab.run_to(seconds)
        lab.prober.probe_now("a")
    assert lab.made == {"readiness": [0, 3, 13, 23], "liveness": [0, 10, 20, 30]}


@pytest.mark.parametrize("is_deleted", [False, True])
def test_only_the_readiness_of_a_stopping_pod_is_probed(is_deleted: bool) -> None:
    lab = ProbeLab(readiness={"results": "+"}, liveness={"results": "+"})
    lab.run(5)
    lab.pod["metadata"] |= {"deletionTimestamp": at(30)} if is_deleted else {}
    lab.follow(stopping=True)
    lab.run(20)
    assert lab.made == {"readiness": [0, 10, 20], "liveness": [0]} and lab.verdict("startup") is None
    lab = ProbeLab(startup={"results": "-"})
    lab.pod["metadata"] |= {"deletionTimestamp": at(30)} if is_deleted else {}
    lab.follow(stopping=True)
    assert (lab.verdict("startup"), lab.verdict("readiness")) == ((True, False) if is_deleted else (None, None))


def test_probes_end_with_their_container_and_their_counts_with_the_pod() -> None:
    lab = ProbeLab(liveness={"results": "+-+"})
    lab.run(25)
    lab.follow()
    assert 'probe_type="Liveness",result="successful"} 2' in lab.prober.metrics.text() and lab.verdict("liveness")
    lab.track(lab.pod, status(state=EXITED))
    lab.follow()
    lab.run(25)
    lab.prober.remove("other")
    assert lab.made["liveness"] == [0, 10, 20] and not lab.prober.verdicts
    assert 'result="failed"} 1' in lab.prober.metrics.text()
    lab.prober.remove("a")
    assert "result=" not in lab.prober.metrics.text()


@pytest.mark.parametrize(("container", "ready", "verdicts"), [
    ({}, "True", (True, True)), ({}, "False", (True, None)), ({"ready": False}, "True", (True, None)),
    ({"started": False}, "True", (None, None)), ({"containerID": "containerd://other"}, "True", (None, None)),
    ({"containerID": "containerd://a"}, "True", (None, None)),
])
def test_a_new_kubelet_believes_the_reported_status_and_counts_the_delay_from_the_start(
    container: Any, ready: str, verdicts: Any
) -> None:
    known = {"name": "main", "containerID": "containerd://main-0", "started": True, "ready": True, **container}
    late = {"results": "+", "initialDelaySeconds": 50}
    lab = ProbeLab(
        started_s=-20, reported={"containerStatuses": [known], "conditions": [condition("Ready", ready)]}, startup=late,
        readiness=late
    )
    assert (lab.verdict("startup"), lab.verdict("readiness")) == verdicts
    lab.run(45)
    assert lab.made["startup"] == ([] if verdicts[0] else [30]) and lab.made["readiness"][-1] == 40


def check(spec: Any, *pages: Any, answer: Any = None) -> tuple[ProbeOutcome, PartsLab, list[Any]]:
    """The server answers with these pages, the last one again and again; the runtime with ``answer``."""
    lab, requests = PartsLab(), []
    lab.cri.answers["ExecSync"] = answer
    main = kube.container(
        ports=[{"name": name, "containerPort": port} for name, port in (("a", 1), ("z", 2), ("web", 8080))]
    )

    class Checks(ProbeChecks):
        async def _send(self, pod: Any, target: str, port: int, request: Any) -> HttpPage | None:
            requests.append((port, request))
            return pages[: len(requests)][-1] if pages else await lab.process.event().wait()

    outcome = lab.outcome(
        Checks(lab.process, lab.runtime, lab.machine, "v1.37.2").run(
            lab.track(pod("a", main)).pod, status(), main, spec
        )
    )
    return outcome, lab, requests


GET = {"httpGet": {"port": "web"}}


@pytest.mark.parametrize(("code", "success", "warns"), [
    (199, False, False), (200, True, False), (299, True, False), (300, True, True), (304, True, True),
    (306, True, True), (309, True, True),
    (399, True, True), (400, False, False), *((code, True, False) for code in (301, 302, 303, 307, 308)),
])
def test_an_http_probe_succeeds_from_200_to_399_and_follows_redirects(code: int, success: bool, warns: bool) -> None:
    outcome, _, requests = check(
        GET, HttpPage(code=code, text="x" * 20000, location="/next"), HttpPage(code=200, text="")
    )
    assert (outcome.success, outcome.is_warning, outcome.is_error) == (success, warns, False)
    assert len(requests) == 1 + (code > 300 and not warns and success) and outcome.output.count("x") == 10240 * warns


def test_an_http_probe_sends_its_headers_and_gives_up_after_ten_requests() -> None:
    headers = [{"name": name, "value": value} for name, value in (("Host", "one"), ("host", "two"), ("X-A", "b"))]
    outcome, _, requests = check(
        {"httpGet": {"port": 81, "httpHeaders": headers}}, HttpPage(code=302, text="", location="http://10.244.1.2/")
    )
    assert [(port, each.host) for port, each in requests] == [(81, "one"), *[(80, "10.244.1.2:80")] * 9]
    assert not outcome.success
    assert requests[0][1].agent == "kube-probe/1.37" and "b" in dict(requests[-1][1].headers).values()


@pytest.mark.parametrize(("spec", "pages", "text", "seconds"), [
    (GET, [None], 'Get "http://10.244.1.2:8080/": dial tcp 10.244.1.2:8080: connect: connection refused', 0),
    (GET, [HttpPage(code=probe_checks.NOT_HTTP, text="")], "malformed HTTP response", 0),
    (GET, [], "Client.Timeout exceeded", 1),
    ({"tcpSocket": {"port": 80}, "timeoutSeconds": 3}, [], "dial tcp 10.244.1.2:80: i/o timeout", 3),
    ({"tcpSocket": {"port": 80, "host": "10.0.0.5"}}, [None], "dial tcp 10.0.0.5:80: connect: connection refused", 0),
    ({"tcpSocket": {"port": 80}}, [HttpPage(code=200, text="hello")], "", 0),
    ({"grpc": {"port": 80}, "timeoutSeconds": 2}, [None], "within 2s", 2),
])
def test_a_probe_without_an_answer_fails(spec: Any, pages: list[Any], text: str, seconds: int) -> None:
    outcome, lab, requests = check(spec, *pages)
    assert text in outcome.output
    assert (outcome.success, outcome.is_error, round(lab.now_s), len(requests)) == (not text, False, seconds, 1)


@pytest.mark.parametrize(("answer", "outcome", "attempts"), [
    ({"exit_code": 0, "output": "ok"}, (True, "ok", False), 1),
    ({"exit_code": -1, "output": ""}, (False, "", False), 1),
    *(
        (late, (False, 'command timed out: "a b" timed out after 3s', False), 1)
        for late in (DeadlineExceeded(""), RpcFailure("DeadlineExceeded", ""))
    ),
    (NO, (False, "rpc error: code = Internal desc = no", True), 3),
    (RpcFailure("Aborted", ""), (False, "rpc error: code = Aborted desc = ", True), 3),
])
def test_a_command_that_cannot_be_run_is_tried_three_times_and_one_that_is_late_fails(
    answer: Any, outcome: Any, attempts: int
) -> None:
    found, lab, _ = check({"exec": {"command": ["a", "b"]}, "timeoutSeconds": 3}, answer=answer)
    assert found[:3] == outcome and lab.cri.values("ExecSync", "timeout_s") == [3] * attempts
    assert lab.cri.values("ExecSync", "timeout_ns")[0] == 5 * SECOND and lab.cri.values("ExecSync", "quiet")[0]


class Component:
    """A component that listens at port 2381 and is checked once a second."""

    def __init__(self, *flags: str, **probes: Any) -> None:
        self.lab, self.has_started, self.is_ready = PartsLab(), False, False
        usual = {
            "httpGet": {"port": "own", "path": "/livez", "scheme": "HTTPS"}, "periodSeconds": 2, "timeoutSeconds": 5,
            "failureThreshold": 3
        }
        specs = {f"{kind}Probe": usual | spec for kind, spec in probes.items()}
        self.container = kube.container(
            command=["etcd", *flags], ports=[{"name": "own", "containerPort": 2381}], **specs
        )
        self.process, self.listeners = self.lab.process, self.lab.host.listeners
        self.listeners[2381] = None
        self.probes = ComponentProbes(self)

    def failures(self, seconds: int) -> list[tuple[int, str]]:
        found = []
        for second in range(seconds):
            found += [(second, output) for _, output in self.probes.check()]
            self.lab.run(1)
        return found


@pytest.mark.parametrize(("flags", "action", "flaw"), [
    ([], {}, ""), ([], {"path": "/readyz/etcd?verbose"}, ""), ([], {"path": "/other"}, "statuscode: 403"),
    ([], {"scheme": "HTTP"}, "statuscode: 400"),
    ([], {"port": "none"}, "strconv.Atoi"), ([], {"port": 1}, "10.0.0.21:1: connect: connection refused"),
    ([], {"host": "10.0.0.99"}, "refused"),
    ([], {"host": "localhost"}, ""), (["--bind-address=127.0.0.1"], {}, "refused"),
    (["--bind-address=127.0.0.1"], {"host": "localhost"}, ""),
    (["--bind-address=10.0.0.21"], {"host": "localhost"}, "refused"),
    (["--listen-metrics-urls=http://a:2381"], {}, "HTTP response to HTTPS"),
    (["--listen-metrics-urls=http://a:1,https://a:2381"], {}, ""),
    (["--listen-metrics-urls=http://a:2381"], {"scheme": "HTTP"}, ""),
    (["--listen-metrics-urls=http://a:2381"], {"scheme": "HTTP", "path": "/other"}, "statuscode: 404"),
    ([], {"scheme": "", "path": ""}, ""), ([], None, "not simulated"),
])
def test_the_probe_of_a_component_must_fit_its_address_scheme_and_paths(
    flags: list[str], action: Any, flaw: str
) -> None:
    get = action is not None and {"port": "own", "path": "/livez", "scheme": "HTTPS", **action}
    assert [
        flaw in output for _, output in Component(*flags, liveness={"httpGet": get}).failures(3)
    ] == [True] * bool(flaw)


@pytest.mark.parametrize("kind", ["startup", "liveness", "readiness"])
@pytest.mark.parametrize(("trouble", "times"), [("refuses", [6, 8, 10, 14, 24]), ("hangs", [9, 14, 19, 24])])
def test_a_component_fails_after_its_threshold_and_further_failures_are_reported_every_ten_seconds(
    kind: str, trouble: str, times: list[int]
) -> None:
    component = Component(**{kind: {"initialDelaySeconds": 4}})
    component.is_ready = kind == "readiness"
    if trouble == "refuses":
        component.listeners.clear()
    else:
        component.process = SimpleNamespace(
            state="hung", host=component.lab.host, started_ns=component.process.started_ns, now_ns=0
        )
    found, failed = [], []
    for second in range(26):
        if trouble == "hangs":
            component.process.now_ns = component.lab.process.now_ns
        found += [second] * len(component.failures(1))
        failed += [second] * (
            not component.is_ready if kind == "readiness" else component.probes.has_failed == kind.title()
        )
    assert found == times and failed[0] == times[2] and component.has_started == (kind != "startup")
    assert kind != "readiness" or not component.probes.has_failed


def test_a_success_of_a_component_begins_the_count_again() -> None:
    component = Component(liveness={}, readiness={})
    for _ in range(2):
        component.failures(1)
        component.listeners.clear()
        assert [second for second, _ in component.failures(6)] == [2, 2, 4, 4] and component.is_ready
        assert not component.probes.has_failed
        component.listeners[2381] = None


@pytest.mark.parametrize(("error", "text"), [
    ("Unresolved", "lookup shop on"), ("ConnectionRefused", None),
    ("Unreachable", "dial tcp 10.0.0.5:80: connect: why"),
    ("NotHttp", ""), ("NoReply", "EOF"), ("NotTls", "HTTP response to HTTPS client"), ("RpcError", "why"),
])
def test_a_probe_of_another_host_says_what_went_wrong(monkeypatch: pytest.MonkeyPatch, error: str, text: Any) -> None:
    async def fail(*_: Any) -> None:
        raise getattr(remote_probes, error)("why")

    async def resolve(*_: Any) -> Any:
        return await fail() if error == "Unresolved" else "10.0.0.5"

    monkeypatch.setattr(remote_probes, "address_of", resolve)
    monkeypatch.setattr(remote_probes, "connect", fail)
    lab = PartsLab()
    found = lab.outcome(remote_probes.send_remotely(None, lab.process, "shop", 80, None))
    assert found is None if text is None else text in found.text and (found.code == remote_probes.FAILED) == bool(text)


def test_a_probe_of_an_unknown_port_is_an_error_and_no_success() -> None:
    outcome, _, requests = check({"httpGet": {"port": "none"}})
    assert (outcome, requests) == (ProbeOutcome(False, 'port "none" not found', is_error=True), [])


def test_a_component_that_is_probed_every_second_is_unready_after_three() -> None:
    component = Component(readiness={"periodSeconds": 1})
    component.failures(1)
    component.listeners.clear()
    assert [second for second, _ in component.failures(4)] == [1, 2, 3] and not component.is_ready
