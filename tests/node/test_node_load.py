"""Load generators, servers that fail or wait on request, and how the ends of requests are reported."""

import re
from collections import Counter
from collections.abc import Callable
from dataclasses import replace

import pytest
from test_node_traffic import SERVICE, TrafficLab

from orrery.images.apps.load_generators import LOAD_GENERATORS
from orrery.kernel import SECOND
from orrery.node.events import RequestEnded, ServiceRouted
from orrery.node.traffic.network import PodNetwork
from orrery.userland.program import Command, Parts


def made_for(generator: Command) -> Callable[[PodNetwork], Command]:
    return lambda network: lambda execution: generator(replace(execution, parts=Parts(network)))


HEY, FORTIO, AB = map(made_for, LOAD_GENERATORS)
HTTPBIN = "http://10.244.2.3:80"


@pytest.fixture
def lab() -> TrafficLab:
    lab = TrafficLab()
    lab.start("web-c", 2, "docker.io/kennethreitz/httpbin")
    lab.kernel.run_for(5 * SECOND)
    lab.rules("10.244.2.2", "10.244.3.2")
    return lab


def outcomes(lab: TrafficLab) -> Counter[str]:
    return Counter(event.outcome for event in lab.seen if isinstance(event, RequestEnded))


def test_the_report_counts_the_requests_that_a_dead_node_never_answers(lab: TrafficLab) -> None:
    lab.kernel.hosts["worker-3"].crash()
    _, report = lab.ask("-n", "40", "-c", "10", "-t", "1", f"http://{SERVICE}", tool=HEY)
    ended = outcomes(lab)
    assert ended.total() == 40 == sum(isinstance(event, ServiceRouted) for event in lab.seen)
    assert ended["ok"] >= 10 and ended["timeout"] >= 10
    assert f"[200]\t{ended['ok']} responses" in report
    assert f'[{ended["timeout"]}]\tGet "http://{SERVICE}": context deadline exceeded' in report


def test_fortio_logs_each_failure_before_its_report(lab: TrafficLab) -> None:
    _, printed = lab.ask("load", "-n", "3", "http://10.244.2.2:81", tool=FORTIO)
    assert printed.split("Ended after")[0].count("connection refused") == 3


@pytest.mark.parametrize(("rate", "calls"), [("5", 10), ("0", 100), ("1e9", 100)])
def test_a_generator_keeps_its_rate_and_duration(lab: TrafficLab, rate: str, calls: int) -> None:
    _, report = lab.ask("load", "-qps", rate, "-quiet", "-t=2s", f"http://{SERVICE}", tool=FORTIO)
    assert f"Code 200 : {calls} (100.0 %)" in report


def test_a_slow_server_limits_what_its_workers_send(lab: TrafficLab) -> None:
    _, report = lab.ask("-n", "6", "-c", "2", f"{HTTPBIN}/delay/0.5", tool=AB)
    assert re.search(r"Time taken for tests: +1\.5", report)
    assert re.search(r"50% +50\d\n", report)


def test_a_server_fails_as_often_as_the_path_says(lab: TrafficLab) -> None:
    lab.ask("-n", "100", f"{HTTPBIN}/status/200:4,503", tool=HEY)
    assert 8 <= outcomes(lab)["5xx"] == 100 - outcomes(lab)["ok"] <= 35
    for path in ("999", "299", "x", "200:", ""):
        assert lab.ask("-so", "/dev/null", "-w", "%{http_code}", f"{HTTPBIN}/status/{path}") == (0, "400")


@pytest.mark.parametrize("options", ["-n", "-c 0 web", "-q nan web", "-z soon web", "-t -1 web", "web web", "ftp://web"])
def test_bad_options_print_the_usage(lab: TrafficLab, options: str) -> None:
    code, printed = lab.ask(*options.split(), tool=HEY)
    assert (code, printed.split()[:2]) == (1, ["Usage:", "hey"])


def test_curl_and_wget_report_how_a_request_ended(lab: TrafficLab) -> None:
    for tool, options in (("curl", ["-s"]), ("wget", ["-qO-"])):
        for url in (SERVICE, f"{HTTPBIN}/status/404", "10.244.2.2:81", "web"):
            lab.ask(*options, url, tool=tool)
    assert outcomes(lab) == {"ok": 2, "4xx": 2, "refused": 2, "unresolved": 2}


@pytest.mark.parametrize("seconds", [2, 5])
def test_a_silent_name_server_does_not_cancel_the_time_limit_of_curl(lab: TrafficLab, seconds: int) -> None:
    assert lab.ask("-m", str(seconds), "web") == (
        28, f"curl: (28) Resolving timed out after {seconds}000 milliseconds\n"
    )
