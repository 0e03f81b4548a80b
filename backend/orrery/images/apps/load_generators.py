"""The load generators hey, fortio and ab: their options, the requests, and the main lines of their reports.

Each request has a connection of its own, as without keep-alive.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from orrery.images.building import server_image, shell_image
from orrery.kernel import MILLISECOND, SECOND, RpcError, TimeoutExpired, sleep
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.outcomes import outcome_of, reported
from orrery.userland.container_image import Imitation
from orrery.userland.http_client import HttpTarget, header_of, parse
from orrery.userland.options import OptionSyntax, UsageError
from orrery.userland.program import Execution

MOST_PER_SECOND = 50  # every packet is simulated and shown
MOST_WORKERS = 200
_UNITS = {"ms": MILLISECOND, "s": SECOND, "m": 60 * SECOND, "h": 3600 * SECOND}
_DURATION = re.compile(r"(\d{1,9}(?:\.\d{1,9})?)(ms|s|m|h)")
_ERRORS = {
    "timeout": "context deadline exceeded (Client.Timeout exceeded while awaiting headers)",
    "refused": "connect: connection refused", "unresolved": "no such host", "broken": "connection reset by peer",
}

_HARMLESS_FOR_FORTIO = "-k -quiet -loglevel= -uniform -nocatchup -keepalive -allow-initial-errors -stdclient"

Options = dict[str, str]


@dataclass(frozen=True, slots=True)
class Plan:
    """``rate``: requests a second, of all workers together. 0 means no limit, also for ``count`` and ``for_ns``."""

    workers: int
    timeout_ns: int
    rate: float = 0
    count: int = 0
    for_ns: int = 0


@dataclass(slots=True)
class Results:
    """``took``: how many answers took each number of microseconds. ``failures``: requests without an answer."""

    sent: int = 0
    total_s: float = 0
    codes: Counter[int] = field(default_factory=Counter)
    failures: Counter[str] = field(default_factory=Counter)
    took: Counter[int] = field(default_factory=Counter)

    @property
    def rate(self) -> float:
        return self.sent / (self.total_s or 1)

    @property
    def average_s(self) -> float:
        return sum(micros * many for micros, many in self.took.items()) / (self.took.total() or 1) / 1e6

    def percentile_s(self, percent: float) -> float:
        left = self.took.total() * percent / 100
        for micros, many in sorted(self.took.items()):
            left -= many
            if left <= 0:
                return micros / 1e6
        return 0


@dataclass(frozen=True, slots=True)
class LoadGenerator:
    """One tool. ``verb``: the word before its options; ``logs_failures``: it prints each failure at once."""

    name: str
    usage: str
    syntax: OptionSyntax
    plan: Callable[[Options], Plan]
    report: Callable[[Results, str], list[str]]
    verb: tuple[str, ...] = ()
    logs_failures: bool = False

    async def __call__(self, execution: Execution) -> int:
        try:
            plan, wanted = self._read(execution.arguments)
        except (ValueError, OverflowError) as error:
            execution.stderr(f"Usage: {self.usage}\n" + f"{self.name}: {error}\n" * isinstance(error, UsageError))
            return 1
        results = await _generate(execution.parts[PodNetwork], execution, plan, wanted, self.logs_failures)
        execution.stdout("\n".join(self.report(results, wanted.url.geturl())) + "\n")
        return 0

    def _read(self, arguments: Sequence[str]) -> tuple[Plan, HttpTarget]:
        if tuple(arguments[: len(self.verb)]) != self.verb:
            raise ValueError(self.verb)
        given = self.syntax.read([self.name, *(re.sub("^--", "-", word) for word in arguments[len(self.verb) :])])
        options = {name: value.removeprefix("=") for name, value in given.order}
        headers = dict(map(header_of, given.all("H"))) | ({"host": options["host"]} if "host" in options else {})
        plan, (url,) = self.plan(options), given.rest
        if plan.workers < 1 or not (plan.rate >= 0 and plan.count >= 0 and plan.timeout_ns >= 0):
            raise ValueError(url)
        method = options.get("m") or options.get("X") or "GET"
        return plan, HttpTarget(parse(url), method, self.name, trusting=True, headers=headers)


async def _generate(
    network: PodNetwork, execution: Execution, plan: Plan, wanted: HttpTarget, logs_failures: bool
) -> Results:
    process, results = execution.process, Results()
    kernel = process.kernel
    begin_ns = next_ns = kernel.now_ns
    gap_ns = round(SECOND / max(0.001, min(plan.rate or MOST_PER_SECOND, MOST_PER_SECOND)))
    cause = kernel.cause

    async def work() -> None:
        nonlocal next_ns
        while not plan.count or results.sent < plan.count:
            at_ns = max(next_ns, kernel.now_ns)
            if plan.for_ns and at_ns >= begin_ns + plan.for_ns:
                return
            next_ns = at_ns + gap_ns
            results.sent += 1
            await sleep(at_ns - kernel.now_ns)
            kernel.cause = cause
            try:
                with reported(execution, wanted) as attempt, process.timeout(plan.timeout_ns or _UNITS["h"]):
                    attempt.code = (await fetch(network, execution, wanted)).code
            except (RpcError, TimeoutExpired) as error:
                results.failures[outcome_of(error)] += 1
                if logs_failures:
                    execution.stderr(f'[E] Get "{wanted.url.geturl()}": {_ERRORS[outcome_of(error)]}\n')
            else:
                results.codes[attempt.code] += 1
                results.took[(kernel.now_ns - at_ns) // 1000] += 1

    async with process.task_group() as group:
        for number in range(min(plan.workers, MOST_WORKERS)):
            group.spawn(work(), name=f"worker {number}")
    results.total_s = (kernel.now_ns - begin_ns) / SECOND
    return results


def _duration_ns(text: str) -> int:
    """A duration as Go writes it: 1m30s."""
    if text != "0" and (not text or _DURATION.sub("", text)):
        raise ValueError(text)
    return sum(round(float(number) * _UNITS[unit]) for number, unit in _DURATION.findall(text))


def _hey_plan(options: Options) -> Plan:
    workers, for_ns = int(options.get("c", "50")), _duration_ns(options.get("z", "0"))
    count = 0 if for_ns else max(1, int(options.get("n", "200")))
    return Plan(workers, int(options.get("t", "20")) * SECOND, workers * float(options.get("q", "0")), count, for_ns)


def _hey_report(results: Results, url: str) -> list[str]:
    errors = [f'  [{many}]\tGet "{url}": {_ERRORS[outcome]}' for outcome, many in sorted(results.failures.items())]
    return [
        "", "Summary:", f"  Total:\t{results.total_s:.4f} secs", f"  Slowest:\t{results.percentile_s(100):.4f} secs",
        f"  Fastest:\t{results.percentile_s(0):.4f} secs", f"  Average:\t{results.average_s:.4f} secs",
        f"  Requests/sec:\t{results.rate:.4f}", "", "Latency distribution:",
        *(f"  {percent}% in {results.percentile_s(percent):.4f} secs" for percent in (10, 25, 50, 75, 90, 95, 99)),
        "", "Status code distribution:",
        *(f"  [{code}]\t{many} responses" for code, many in sorted(results.codes.items())),
        *(["", "Error distribution:", *errors] if errors else []),
    ]


def _fortio_plan(options: Options) -> Plan:
    count = int(options.get("n", "0"))
    return Plan(
        int(options.get("c", "4")), _duration_ns(options.get("timeout", "3s")), max(0, float(options.get("qps", "8"))),
        count, 0 if count else _duration_ns(options.get("t", "5s")),
    )


def _fortio_report(results: Results, url: str) -> list[str]:
    codes = results.codes + Counter({-1: results.failures.total()})
    return [
        f"Ended after {results.total_s:.3f}s : {results.sent} calls. qps={results.rate:.5g}",
        *(f"# target {percent}% {results.percentile_s(percent):g}" for percent in (50, 75, 90, 99, 99.9)),
        *(f"Code {code:3} : {many} ({100 * many / results.sent:.1f} %)" for code, many in sorted(codes.items())),
        f"All done {results.sent} calls (plus 0 warmup) {results.average_s * 1000:.3f} ms avg, {results.rate:.1f} qps",
    ]


def _ab_plan(options: Options) -> Plan:
    for_ns = max(0, int(options.get("t", "0"))) * SECOND
    count = max(1, int(options.get("n", "50000" if for_ns else "1")))
    return Plan(int(options.get("c", "1")), int(options.get("s", "30")) * SECOND, 0, count, for_ns)


def _ab_report(results: Results, url: str) -> list[str]:
    others = sum(many for code, many in results.codes.items() if code >= 300)
    return [
        f"Time taken for tests:   {results.total_s:.3f} seconds", f"Complete requests:      {results.sent}",
        f"Failed requests:        {results.failures.total()}",
        *([f"Non-2xx responses:      {others}"] if others else []),
        f"Requests per second:    {results.rate:.2f} [#/sec] (mean)",
        "", "Percentage of the requests served within a certain time (ms)",
        *(f"{percent:4}% {results.percentile_s(percent) * 1000:6.0f}" for percent in (50, 66, 75, 80, 90, 95, 98, 99)),
    ]


LOAD_GENERATORS = (
    LoadGenerator(
        "hey", "hey [-n NUMBER] [-c WORKERS] [-q RATE] [-z DURATION] [-t SECONDS] [-m METHOD] [-H HEADER] URL",
        OptionSyntax("-n= -c= -q= -z= -t= -m= -H= -host=", harmless="-disable-compression -disable-keepalive -cpus="),
        _hey_plan, _hey_report,
    ),
    LoadGenerator(
        "fortio", "fortio load [-n NUMBER] [-c WORKERS] [-qps RATE] [-t DURATION] [-timeout DURATION] [-H HEADER] URL",
        OptionSyntax("-n= -c= -qps= -t= -timeout= -X= -H=", harmless=_HARMLESS_FOR_FORTIO),
        _fortio_plan, _fortio_report, verb=("load",), logs_failures=True,
    ),
    LoadGenerator(
        "ab", "ab [-n NUMBER] [-c WORKERS] [-t SECONDS] [-s SECONDS] [-m METHOD] [-H HEADER] URL",
        OptionSyntax("-n= -c= -t= -s= -m= -H=", harmless="-k -r -q -l -S"), _ab_plan, _ab_report,
    ),
)


IMAGES = (
    shell_image(
        "docker.io/williamyeh/hey", 4, "", "", entrypoint=("/hey",), base="scratch",
        commands={each.name: each for each in LOAD_GENERATORS},
    ),
    server_image(
        "docker.io/fortio/fortio", 6, "server", (8080,), 100, entrypoint=("/usr/bin/fortio",), base="scratch",
        imitation=Imitation(is_tool=lambda argv: argv[1:2] != ("server",)),
    ),
)
