"""What the pictures of etcd share: its members, the keys that subjects name, and calls of clients."""

from collections.abc import Iterator
from typing import Any

from orrery.etcd.member import EtcdMember
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.kv import FROM_KEY, DeleteRange, KeyValue, Put, Range, Txn, prefix_end
from orrery.kernel import localized
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import PODS
from orrery.records.figures import Box, Tone
from orrery.run.facts.etcd.activity import ClientCall
from orrery.run.facts.etcd.members import standby_members
from orrery.teaching.pictures.picture import Asked, NothingToDraw, PictureRun
from orrery.teaching.pictures.things import role_name, shortened

MOST_SUBJECTS = 40
_VERSION_TONES: tuple[Tone, ...] = ("pink", "blue", "teal", "orange")


def members(run: PictureRun, *, standby: bool = False) -> list[EtcdMember]:
    """The members of the cluster's etcd, or of the standby one, whether they run or not."""
    others = standby_members(run.cluster)
    found = (part for name, part in run.cluster.parts.items() if (name in others) == standby)
    return sorted((part for part in found if isinstance(part, EtcdMember)), key=lambda member: member.name)


def is_running(member: EtcdMember) -> bool:
    return member.process.alive and member.is_up


def newest_member(run: PictureRun, *, standby: bool = False) -> EtcdMember:
    """The running member that has applied the most."""
    running = [member for member in members(run, standby=standby) if is_running(member)]
    if not running:
        raise NothingToDraw(localized("No etcd member is running. Start one."))
    return max(running, key=lambda member: member.machine.store.revision)


def host_of(component: str) -> str:
    return component.partition("/")[0]


def text(key: bytes) -> str:
    return key.decode("utf-8", "replace")


def stored_under(store: MvccStore, prefix: str) -> tuple[KeyValue, ...]:
    start = prefix.encode()
    return store.range(Range(start or FROM_KEY, prefix_end(start))).kvs


def key_count(store: MvccStore) -> int:
    return store.range(Range(FROM_KEY, FROM_KEY, count_only=True)).count


def keys_asked(run: PictureRun, asked: Asked) -> list[str]:
    """The keys that the subjects "key:KEY", "object:ID" and "pod:UID" name."""
    keys = asked.all("key")
    if ids := asked.all("object"):
        keys += [key for key, stored in run.projections.objects.by_key.items() if stored.id in ids]
    if uids := asked.all("pod"):
        pods = run.projections.objects.all_of(PODS)
        keys += [PODS.key(pod.namespace, pod.name) for pod in pods if uid_of(pod.document) in uids]
    return list(dict.fromkeys(keys))


def key_subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    """The keys that changed last."""
    keys = dict.fromkeys(change.key for change in reversed(run.projections.etcd_activity.changes))
    for key in list(keys)[:MOST_SUBJECTS]:
        yield f"key:{key}", shortened(key, 70)


def last_part(key: str) -> str:
    return shortened(key.rstrip("/").rpartition("/")[2] or key, 24)


def kind_of(key: str) -> str:
    """The part of a key that follows /registry, such as "configmaps"; "" for other keys."""
    parts = key.split("/")
    return shortened(parts[2], 20) if len(parts) > 3 and parts[1] == "registry" else ""


def version_tone(version: int) -> Tone:
    """Versions that follow each other differ in colour."""
    return _VERSION_TONES[(version - 1) % len(_VERSION_TONES)]


def size_text(size_bytes: int) -> str:
    for unit, size in (("GiB", 1 << 30), ("MiB", 1 << 20)):
        if size_bytes >= size:
            return f"{round(size_bytes / size, 1):g} {unit}"
    return f"{-(-size_bytes // 1024)} KiB"


def calls(run: PictureRun, since_ns: int = 0) -> list[ClientCall]:
    return [call for call in run.projections.etcd_activity.calls.values() if call.time_ns >= since_ns]


def writes_of(request: object) -> list[Put | DeleteRange]:
    """What a request writes if its conditions hold."""
    if isinstance(request, Txn):
        return [write for operation in request.success for write in writes_of(operation)]
    return [request] if isinstance(request, Put | DeleteRange) else []


def client_box(client: str, **fields: Any) -> Box:
    """An API server, or a host on which somebody uses etcdctl."""
    host, _, name = client.partition("/")
    if name == "kube-apiserver":
        return Box(**{"id": client, "title": role_name(name), "symbol": name, **fields})
    return Box(**{"id": client, "title": shortened(host, 24), "symbol": "person", **fields})
