"""Random faults under load, checked from outside: acknowledged writes are stored, and watches report all of them.

A failure prints its seed, which is enough to reproduce the run.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import pytest
from apiserver_lab import ADMIN, CONFIGMAPS, Lab, config_map

from orrery.apiserver.storage import store as storage
from orrery.apiserver.storage.cacher import Cacher
from orrery.etcd.events import EtcdApplied
from orrery.etcd.requests.kv import Compare
from orrery.kernel import MILLISECOND, SECOND, RandomStream, RpcError, sleep
from orrery.machinery.wire import ApiRequest, StatusError

pytestmark = pytest.mark.integration

PATH = f"{CONFIGMAPS}/settings"
KEY = "/registry/configmaps/default/settings"
LOAD_S = 5


class Counter:
    """Writers that increment a number by read and conditional write, and count the acknowledged writes."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.clients = [lab.connect(lab.client, number, 12 * SECOND) for number in range(1, len(lab.servers) + 1)]
        self.acknowledged = 0
        self.attempted = 0

    async def write(self, number: int, until_ns: int) -> None:
        lab = self.lab
        while lab.kernel.now_ns < until_ns:
            server = 1 + number % len(lab.servers)
            number += 1
            try:
                obj: Any = (await self.ask("GET", None, server)).body
                new = {**obj, "data": {"count": str(int(obj["data"]["count"]) + 1)}}
                self.attempted += 1
                if (await self.ask("PUT", new, server)).code == 200:
                    self.acknowledged += 1
            except (RpcError, KeyError):
                await sleep(200 * MILLISECOND)

    async def ask(self, method: str, body: object, server: int) -> Any:
        request = ApiRequest(method, PATH, {}, {}, body, *ADMIN)
        return await self.clients[server - 1].request(request)


class Follower:
    """A client that lists once and then watches like an informer, at any server that answers."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.versions: list[int] = []
        self.relists = 0

    async def follow(self, version: int) -> None:
        server = 0
        while True:
            server += 1
            try:
                response, stream = await self.lab.open_watch(
                    CONFIGMAPS, query={"resourceVersion": str(version)}, server=1 + server % len(self.lab.servers)
                )
                if not response.ok:
                    raise StatusError(response.body)  # type: ignore[arg-type]
                while True:
                    event = await stream.next()
                    if event["type"] == "ERROR":
                        raise StatusError(event["object"])
                    version = int(event["object"]["metadata"]["resourceVersion"])
                    self.versions.append(version)
            except (RpcError, StatusError) as error:
                self.relists += isinstance(error, StatusError) and error.code == 410
                await sleep(300 * MILLISECOND)


async def inject_faults(lab: Lab, random: RandomStream, until_ns: int) -> None:
    """Injects one fault after the other, and repairs each before the next."""
    desk = lab.kernel.faults
    members, servers = lab.etcd_hosts, [f"cp-{number + 1}" for number in range(len(lab.servers))]
    while lab.kernel.now_ns < until_ns:
        member, server = random.choice(members), random.choice(servers)
        pause_ns = random.between(500, 4000) * MILLISECOND
        kind = random.below(5)
        if kind == 0:
            desk.apply("crash-host", host=member)
            await sleep(pause_ns)
            desk.apply("restart-host", host=member)
        elif kind == 1:
            desk.apply("crash-process", component=f"{server}/kube-apiserver")
            await sleep(pause_ns)
            desk.apply("restart-process", component=f"{server}/kube-apiserver")
        elif kind == 2:
            desk.apply("cut-link", a=server, b=member)
            await sleep(pause_ns)
            desk.apply("heal-link", a=server, b=member)
        elif kind == 3:
            desk.apply("hang-process", component=f"{member}/etcd")
            await sleep(pause_ns)
            desk.apply("resume-process", component=f"{member}/etcd")
        else:
            desk.apply("hang-process", component=f"{server}/kube-apiserver")
            await sleep(pause_ns)
            desk.apply("resume-process", component=f"{server}/kube-apiserver")
        await sleep(random.between(200, 1500) * MILLISECOND)


class Verdict(NamedTuple):
    """The results of a run: acknowledged and attempted writes, the final count, and the values stored and watched."""

    acknowledged: int
    attempted: int
    count: int
    written: list[int]
    watched: list[int]
    relists: int

    @property
    def nothing_lost(self) -> bool:
        return self.acknowledged <= self.count <= self.attempted and len(self.written) == self.count

    @property
    def no_gap(self) -> bool:
        return self.watched == self.written and not self.relists


def run(seed: int, *, load_s: int = LOAD_S, faults_s: int = LOAD_S) -> Verdict:
    lab = Lab(members=3, servers=3, seed=seed)
    applied: dict[int, str] = {}

    def note(event: Any) -> None:
        if type(event) is EtcdApplied:
            for key, *_ in event.puts:
                if key == KEY:
                    applied[event.revision] = key

    lab.kernel.trace.subscribe(note)
    start = int(lab.ok("POST", CONFIGMAPS, config_map(data={"count": "0"}))["metadata"]["resourceVersion"])
    counter, follower = Counter(lab), Follower(lab)
    until_ns = lab.kernel.now_ns + load_s * SECOND
    lab.client.spawn(follower.follow(start), name="follow")
    for number in range(3):
        lab.client.spawn(counter.write(number, until_ns), name="write")
    faults_until_ns = lab.kernel.now_ns + faults_s * SECOND
    lab.kernel.spawn(inject_faults(lab, lab.kernel.stream("storm"), faults_until_ns), name="faults")
    lab.settle(load_s + 60)
    count = int(lab.ok("GET", PATH)["data"]["count"])
    written = sorted(revision for revision in applied if revision > start)
    return Verdict(counter.acknowledged, counter.attempted, count, written, follower.versions, follower.relists)


@pytest.mark.parametrize("seed", range(3))
def test_during_random_faults_no_write_is_lost_and_no_watch_misses_an_event(seed: int) -> None:
    verdict = run(seed)
    assert verdict.nothing_lost and verdict.no_gap, f"seed {seed}: {verdict}"
    assert verdict.acknowledged > 20


def test_the_checker_detects_writes_that_ignore_the_version(monkeypatch: pytest.MonkeyPatch) -> None:
    def always_true(key: bytes, target: str, op: str, operand: int) -> Compare:
        return Compare(key, target, ">" if operand else op, 0)

    monkeypatch.setattr(storage, "Compare", always_true)
    assert not run(1, load_s=1, faults_s=0).nothing_lost


def test_the_checker_detects_a_watch_that_skips_revisions(monkeypatch: pytest.MonkeyPatch) -> None:
    whole = Cacher._follow

    async def skip_a_revision(self: Cacher) -> None:
        if self.kinds["configmaps"].objects:
            self.revision += 10
        await whole(self)

    monkeypatch.setattr(Cacher, "_follow", skip_a_revision)
    assert not all(run(seed).no_gap for seed in range(12))
