"""Clients that write ConfigMaps and watch them, and the comparison of what they were told with what etcd stored."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from orrery.chaos.api.world import ApiWorld
from orrery.chaos.outcome import BrokenInvariant
from orrery.client import ApiClient, Informer
from orrery.kernel import MILLISECOND, RandomStream, RpcError, sleep
from orrery.machinery.resources import CONFIGMAPS
from orrery.machinery.wire import StatusError

NAMESPACE = "default"
PREFIX = f"/registry/configmaps/{NAMESPACE}/"
NAMES = ("a", "b", "c", "d")


@dataclass(frozen=True, slots=True)
class Acknowledged:
    """A write that was answered with success. `read`: the version that it replaced, 0 for a new object."""

    name: str
    version: int
    read: int
    text: str


@dataclass(slots=True)
class WatchingClient:
    """A client that lists once and then watches; `versions` are the resourceVersions of its events."""

    begins: int = 0
    versions: list[int] = field(default_factory=list)
    expired: bool = False

    async def follow(self, apis: list[ApiClient], random: RandomStream) -> None:
        while True:
            api = random.choice(apis)
            try:
                if not self.begins:
                    listed = await api.ask("GET", CONFIGMAPS.path(NAMESPACE))
                    self.begins = int(listed["metadata"]["resourceVersion"])
                version = self.versions[-1] if self.versions else self.begins
                watch = await api.watch(CONFIGMAPS, NAMESPACE, resource_version=str(version), bookmarks=False)
                while True:
                    _, obj = await watch.next()
                    self.versions.append(int(obj["metadata"]["resourceVersion"]))
            except StatusError as error:
                if error.code == 410:
                    self.expired = True
                    return
                await sleep(300 * MILLISECOND)
            except RpcError:
                await sleep(300 * MILLISECOND)


class ApiClients:
    def __init__(self, world: ApiWorld, seed: int) -> None:
        self.world = world
        self.apis = [world.connect(host) for host in world.hosts]
        self.writes: list[Acknowledged] = []
        self.deleted: list[str] = []  # uids of objects whose deletion was acknowledged
        self.writing = True
        self.followers = [WatchingClient() for _ in world.hosts]
        self.informers = [Informer(api, CONFIGMAPS, namespace=NAMESPACE) for api in self.apis]
        for number, follower in enumerate(self.followers):
            world.process.spawn(follower.follow(self.apis, RandomStream(seed, f"follower {number}")), name="follow")
            world.process.spawn(self._write(RandomStream(seed, f"writer {number}")), name="write")
        for informer in self.informers:
            informer.start()

    async def _write(self, random: RandomStream) -> None:
        number = 0
        while self.writing:
            number += 1
            try:
                await self._write_once(random, f"{random.below(1 << 40):x}-{number}")
            except (RpcError, StatusError):
                await sleep(100 * MILLISECOND)
            await sleep(random.between(5, 150) * MILLISECOND)

    async def _write_once(self, random: RandomStream, text: str) -> None:
        api, name = random.choice(self.apis), random.choice(NAMES)
        old = await api.find(CONFIGMAPS, name, NAMESPACE)
        if old is None:
            new: dict[str, Any] = {"metadata": {"name": name, "namespace": NAMESPACE}, "data": {"text": text}}
            stored, read = await api.create(CONFIGMAPS, new, NAMESPACE), 0
        elif random.chance(0.15):
            await api.delete(CONFIGMAPS, name, NAMESPACE, uid=old["metadata"]["uid"])
            self.deleted.append(old["metadata"]["uid"])
            return
        else:
            read = int(old["metadata"]["resourceVersion"])
            stored = await api.update(CONFIGMAPS, {**old, "data": {"text": text}})
        self.writes.append(Acknowledged(name, int(stored["metadata"]["resourceVersion"]), read, text))

    # -- at the end

    def check(self) -> Iterator[BrokenInvariant]:
        versions = {
            revision: changes for revision, all_changes in sorted(self.world.history.items())
            if (changes := {key: value for key, value in all_changes.items() if key.startswith(PREFIX)})
        }
        yield from self._check_writes(versions)
        for number, follower in enumerate(self.followers):
            wanted = [revision for revision in versions if revision > follower.begins]
            if follower.versions != sorted(set(follower.versions)):
                yield BrokenInvariant("WatchOrdered", f"watch {number} got {follower.versions}")
            elif follower.begins and not follower.expired and follower.versions != wanted:
                missing = sorted(set(wanted) ^ set(follower.versions))
                yield BrokenInvariant("WatchComplete", f"watch {number}: revisions {missing} are missing or spurious")
        last: dict[str, int] = {}
        for revision, changes in versions.items():
            for key, value in changes.items():
                last.pop(key, None)
                if value is not None:
                    last[key] = revision
        for number, informer in enumerate(self.informers):
            cached = {
                PREFIX + obj["metadata"]["name"]: int(obj["metadata"]["resourceVersion"])
                for obj in informer.cache.list()
            }
            if cached != last:
                yield BrokenInvariant("InformerConverges", f"informer {number} has {cached}, etcd has {last}")

    def _check_writes(self, versions: dict[int, dict[str, str | None]]) -> Iterator[BrokenInvariant]:
        current: dict[str, int] = {}
        before: dict[int, int] = {}  # the version that each revision replaced
        for revision, changes in versions.items():
            for key, value in changes.items():
                before[revision] = current.get(key, 0)
                current[key] = revision if value is not None else 0
        for write in self.writes:
            if write.text not in (versions.get(write.version, {}).get(PREFIX + write.name) or ""):
                yield BrokenInvariant("AcknowledgedWrites", f"{write} is not in etcd")
            elif before[write.version] != write.read:
                yield BrokenInvariant("NoLostUpdate", f"{write} replaced version {before[write.version]}")
        for key, revision in current.items():
            text = versions[revision][key] if revision else None
            if text and any(uid in text for uid in self.deleted):
                yield BrokenInvariant("AcknowledgedWrites", f"{key} is still there after its deletion")
