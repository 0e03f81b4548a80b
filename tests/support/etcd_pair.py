"""A real etcd cluster of three members and a simulated one that get the same commands from real etcdctl.

Details that always differ are masked: member and cluster ids, addresses, names, times, sizes on disk. M1 is the first
leader of each cluster, M2 and M3 are its followers.
"""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

from etcd_sides import HOSTS, LATER, OurEtcd, RealEtcd, Side, found
from waiting import HANG_S, let_pass, until

from orrery.etcd.version import VERSION

AT_ONCE = 8  # commands that run in parallel
PATIENCE = ("--command-timeout", "30s")  # the default is 5 s, which a busy machine may need to hash a password


class Said(NamedTuple):
    code: int
    out: str
    err: str


class Pair:
    """Both clusters, and etcdctl's output for each."""

    def __init__(self, folder: Path, *, quota_bytes: int = 2 << 30) -> None:
        self.folder = folder
        self.ours = OurEtcd(quota_bytes=quota_bytes)
        self.real = RealEtcd(folder, "--quota-backend-bytes", str(quota_bytes))
        self.sides: tuple[Side, Side] = (self.ours, self.real)
        self._workers = ThreadPoolExecutor(2 * AT_ONCE)
        self.order: dict[int, list[int]] = {}
        self._masks: dict[int, list[tuple[str, str]]] = {}
        self._names: dict[int, dict[str, str]] = {}  # names that stand for ids in arguments
        for side in self.sides:
            self._learn(side)
        self._stood_s = time.monotonic()

    def _learn(self, side: Side) -> None:
        """Waits for a leader, and assigns the names M1, M2 and M3."""
        everybody = ",".join(f"127.0.0.1:{port}" for port in side.ports[: len(HOSTS)])
        statuses: list[Any] = []
        until(lambda: statuses.extend(_statuses(everybody, len(HOSTS))) or bool(statuses))
        leader = statuses[0]["Status"]["leader"]
        by_port = {int(each["Endpoint"].rpartition(":")[2]): each["Status"]["header"] for each in statuses}
        ids = [by_port[port]["member_id"] for port in side.ports[: len(HOSTS)]]
        order = sorted(range(len(HOSTS)), key=lambda number: (ids[number] != leader, number))
        self.order[id(side)] = [*order, len(HOSTS)]
        masks, names = self._masks[id(side)], self._names[id(side)] = [], {}
        for role, number in enumerate(self.order[id(side)], start=1):
            url = names[f"P{role}"] = side.peer_urls[number]
            masks += [
                (f"(http://)?127.0.0.1:{side.ports[number]}", f"E{role}"), (re.escape(url), f"P{role}"),
                ((*HOSTS, LATER)[number], f"N{role}"),
            ]
            if number < len(HOSTS):
                self._learn_id(side, f"M{role}", re.match("(.*)", f"{ids[number]:x}"))
        cluster = by_port[side.ports[0]]["cluster_id"]
        masks += [(str(cluster), "CLUSTER"), (f"{cluster:x}", "CLUSTER")]

    def endpoints(self, side: Side, roles: str) -> str:
        """The endpoints of these members: "123" is the first leader and both followers."""
        return ",".join(f"127.0.0.1:{side.ports[self.order[id(side)][int(role) - 1]]}" for role in roles)

    def _learn_id(self, side: Side, name: str, match: re.Match[str] | None) -> None:
        if match is not None:
            self._names[id(side)][name] = match[1]
            self._masks[id(side)] += [(match[1], name), (str(int(match[1], 16)), name)]

    def both(
        self, *arguments: str, roles: str = "123", stdin: str = "", mask: Callable[[str], str] = lambda text: text,
        environment: Mapping[str, str] | None = None, timeout_s: float = HANG_S, name: str = "", pattern: str = "",
    ) -> tuple[Said, Said]:
        """etcdctl's masked output for each cluster. M1 … in an argument becomes that member's id."""

        def run(side: Side) -> Said:
            given = ["--endpoints", self.endpoints(side, roles), *self._given(side, arguments)]
            said = _etcdctl(given, stdin, environment, timeout_s)
            if name:
                self._learn_id(side, name, re.search(pattern, said.out))
            out, err = (mask(self.masked(side, text)) for text in said[1:])
            if len(roles) > 1 and arguments[0] != "endpoint":  # any member may have answered
                out = re.sub(r'("member_id": ?"?|"MemberID" : )M\d', r"\1M", out)
            return Said(said.code, out, err)

        ours, real = (self._workers.submit(run, side) for side in self.sides)
        return ours.result(), real.result()

    def same(self, *arguments: str, **options: Any) -> Said:
        """Check that both sides give the same output, and return it."""
        ours, real = self.both(*arguments, **options)
        assert ours == real, f"etcdctl {' '.join(arguments)}\nours: {ours}\nreal: {real}"
        return ours

    def alone(self, side: Side, *arguments: str, roles: str = "123") -> Said:
        """etcdctl's unmasked output for one side."""
        return _etcdctl(["--endpoints", self.endpoints(side, roles), *arguments])

    def id_of(self, side: Side, name: str) -> int:
        return int(self._names[id(side)][name], 16)

    def revision(self) -> int:
        """The current revision, which must be the same on both sides."""
        found, same = (json.loads(self.alone(side, "get", "/", "-w", "json").out)["header"] for side in self.sides)
        assert found["revision"] == same["revision"]
        return int(found["revision"])

    def lease(self, name: str, ttl_s: int) -> None:
        """Grants a lease on each side. From now on `name` stands for its id in arguments and output."""

        def grant(side: Side) -> None:
            said = _etcdctl(["--endpoints", self.endpoints(side, "123"), "lease", "grant", str(ttl_s)])
            lease = said.out.split()[1]
            assert said.out == f"lease {lease} granted with TTL({ttl_s}s)\n", said
            self._learn_id(side, name, re.match("(.*)", lease))

        list(self._workers.map(grant, self.sides))

    def revoke_leases(self) -> None:
        """Those that commands have left behind, which would otherwise expire during a later test, each side's at
        another moment."""
        for side in self.sides:
            for lease in self.alone(side, "lease", "list").out.splitlines()[1:]:
                self.alone(side, "lease", "revoke", lease)

    def file(self, name: str) -> list[Path]:
        """A file for each side. From now on `name` stands for its path in arguments and output."""
        paths = [self.folder / f"{number}-{name}" for number in range(len(self.sides))]
        for side, path in zip(self.sides, paths, strict=True):
            self._names[id(side)][name] = str(path)
            self._masks[id(side)].append((re.escape(str(path)), name))
        return paths

    @contextmanager
    def without(self, *roles: int) -> Iterator[None]:
        """Make M1 the leader and stop these members; at the end, start them and wait until they answer."""
        self.first_leads()
        self.each(lambda side, number: [side.crash(number(role)) for role in roles])
        try:
            yield
        finally:
            self.each(lambda side, number: [side.start(number(role)) for role in roles])
            for role in "123":
                until(lambda role=role: self._answers(role))  # type: ignore[misc]

    def _answers(self, role: str) -> bool:
        return all(said.code == 0 for said in self.both("get", "/", "--command-timeout", "1s", roles=role))

    def first_leads(self) -> None:
        """Make M1 the leader on both sides: on a busy machine another member may have been elected."""
        for side in self.sides:
            until(lambda side=side: self._first_leads(side))  # type: ignore[misc]

    def _first_leads(self, side: Side) -> bool:
        said = self.alone(side, "endpoint", "status", "-w", "json", roles="1")
        status = json.loads(said.out)[0]["Status"] if said.code == 0 else {}
        if status and status.get("leader") == status["header"]["member_id"]:
            return True
        self.alone(side, "move-leader", self._names[id(side)]["M1"])
        return False

    def all_same(self, *commands: str, **options: Any) -> None:
        """Like `same`, for slow and independent commands, which run in parallel."""
        with ThreadPoolExecutor(AT_ONCE) as many:
            list(many.map(lambda words: self.same(*words.split(), **options), commands))

    def settle(self) -> None:
        """Wait until members can be added: etcd requires that all have been connected for five seconds."""
        let_pass(max(0.0, self._stood_s + 5.5 - time.monotonic()))

    def until(self, words: str, *arguments: str, **options: Any) -> None:
        """Wait until the output of both sides contains these words."""
        until(lambda: all(words in said.out for said in self.both(*arguments, **options)))

    def learn(self, name: str, pattern: str, *arguments: str, **options: Any) -> Said:
        """Like `same`, for output with a new id that differs per side: the pattern's group, in hexadecimal."""
        ours, real = self.both(*arguments, name=name, pattern=pattern, **options)
        assert ours == real, f"etcdctl {' '.join(arguments)}\nours: {ours}\nreal: {real}"
        return ours

    def watch(
        self, *arguments: str, lines: int, roles: str = "123", meanwhile: Callable[[], object] = lambda: None,
        mask: Callable[[str], str] = lambda text: text,
    ) -> Said:
        """Like `same`, for a command that does not end by itself: it is interrupted after that many lines."""
        running = [
            (side, subprocess.Popen(
                [str(found("etcdctl")), "--endpoints", self.endpoints(side, roles), *self._given(side, arguments)],
                stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
            ))
            for side in self.sides
        ]
        meanwhile()

        def read(each: tuple[Side, subprocess.Popen[str]]) -> Said:
            side, process = each
            assert process.stdout is not None and process.stderr is not None
            killer = threading.Timer(HANG_S, process.kill)
            killer.start()
            said = "".join(process.stdout.readline() for _ in range(lines))
            process.send_signal(signal.SIGINT)
            rest, errors = process.communicate(timeout=HANG_S)
            killer.cancel()
            return Said(process.returncode, mask(self.masked(side, said + rest)), mask(self.masked(side, errors)))

        ours, real = self._workers.map(read, running)
        assert ours == real, f"etcdctl {' '.join(arguments)}\nours: {ours}\nreal: {real}"
        return ours

    def _given(self, side: Side, arguments: Sequence[str]) -> list[str]:
        names = self._names[id(side)]
        return [re.sub(r"\b[A-Z]+\d\b", lambda found: names.get(found[0], found[0]), each) for each in arguments]

    def each(self, act: Callable[[Side, Callable[[int], int]], object]) -> None:
        """Calls `act` for each side, with a function that turns a role (1 for M1) into the number of a member."""
        for side in self.sides:
            act(side, lambda role, side=side: self.order[id(side)][role - 1])  # type: ignore[misc]

    def masked(self, side: Side, text: str) -> str:
        for pattern, mask in self._masks[id(side)]:
            text = re.sub(rf"(?<![\w]){pattern}(?![\w])", mask, text)
        for pattern, mask in _TIMES:
            text = re.sub(pattern, mask, text)
        return text

    def close(self) -> None:
        self._workers.shutdown()
        self.real.close()
        self.ours.close()


_TIMES = (
    (rf"\b({re.escape(VERSION)}|3\.5\.1)\b", "VERSION"),  # the simulated release and the one from PyPI differ
    (r"\b(Member|from|to|cluster) +(?=M\d|NEW\d|CLUSTER)", r"\1 "),  # shorter ids are padded on the left
    (r'"ts":[^,]+', '"ts":T'),
    (r"etcd-endpoints://0x[0-9a-f]+", "etcd-endpoints://"),
    (r"\b[0-9.]+(ms|µs|s) \|", "T |"),
    (r"(took = |\"Took\" : )[0-9.]+[mµn]?s", r"\1T"),
    (r'"took":"[^"]+"', '"took":T'),
    (r'"raft_term":\d+', '"raft_term":T'),
    (r'"RaftTerm" : \d+', '"RaftTerm" : T'),
)


def _statuses(endpoints: str, count: int) -> list[Any]:
    said = _etcdctl(["--endpoints", endpoints, "endpoint", "status", "-w", "json"])
    found = json.loads(said.out) if said.code == 0 else []
    return found if len(found) == count and all(each["Status"].get("leader") for each in found) else []


def _etcdctl(
    arguments: list[str], stdin: str = "", environment: Mapping[str, str] | None = None, timeout_s: float = HANG_S
) -> Said:
    if PATIENCE[0] not in arguments:
        arguments = [*PATIENCE, *arguments]
    done = subprocess.run(
        [str(found("etcdctl")), *arguments], input=stdin, capture_output=True, text=True, timeout=timeout_s,
        check=False, env={**os.environ, **(environment or {})},
    )
    return Said(done.returncode, done.stdout, done.stderr)
