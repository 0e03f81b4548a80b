"""A scene about etcd fails when the algorithm that it shows has a planted bug."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from orrery.apiserver.storage.encryption import Encryption
from orrery.etcd.backup import archive, data_directory, snapshot_file
from orrery.etcd.mvcc.lease import Lessor
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.cluster import MemberChange
from orrery.etcd.requests.kv import Compare, Range, RangeResponse
from orrery.etcd.requests.watch import WatchResponse
from orrery.etcd.server import cluster_service
from orrery.etcd.server.alarms import AlarmStore
from orrery.raft import leader, quorum
from orrery.raft.follower import Follower
from orrery.raft.leader import Leader
from orrery.raft.membership import ConfChange
from orrery.teaching.scenes.atlas import play
from orrery.terminal.etcdctl import mirror

Patch = pytest.MonkeyPatch
Plant = Callable[[Patch], None]


def followers_start_no_elections(patch: Patch) -> None:
    """Followers that have had a leader never start an election."""
    tick = Follower.tick

    def wait(self: Follower, now_ns: int) -> None:
        if self.leader:
            self.node.deadline_ns = now_ns + self.timeout_ns
        tick(self, now_ns)

    patch.setattr(Follower, "tick", wait)


def an_isolated_leader_stays(patch: Patch) -> None:
    patch.setattr(Leader, "_quorum_is_active", lambda self: True)


def one_vote_is_enough(patch: Patch) -> None:
    for module in (quorum, leader):
        patch.setattr(module, "majority", lambda size: 1)


def revision_comparisons_always_succeed(patch: Patch) -> None:
    holds = MvccStore.holds
    patch.setattr(MvccStore, "holds", lambda self, compare: _is_mod(compare) or holds(self, compare))


def _is_mod(compare: Compare) -> bool:
    return compare.target == "mod"


def every_certificate_is_accepted(patch: Patch) -> None:
    patch.setattr("orrery.machinery.pki.tls.problem", lambda *_, **__: "")


def secrets_are_not_encrypted(patch: Patch) -> None:
    patch.setattr(Encryption, "encrypt", lambda self, resource, key, plain: plain)


def leases_never_expire(patch: Patch) -> None:
    patch.setattr(Lessor, "expired", lambda self, now_ns, retry_ns: [])


def old_revisions_return_new_values(patch: Patch) -> None:
    read = MvccStore.range

    def range_latest(self: MvccStore, request: Range) -> RangeResponse:
        return read(self, replace(request, revision=0))

    patch.setattr(MvccStore, "range", range_latest)


def compaction_does_nothing(patch: Patch) -> None:
    patch.setattr(MvccStore, "compact", lambda self, revision: None)


def alarms_block_no_writes(patch: Patch) -> None:
    patch.setattr(AlarmStore, "check", lambda self, command: None)


def checksums_are_all_the_same(patch: Patch) -> None:
    patch.setattr(MvccStore, "hash", lambda self, revision=0: 7)


def learners_vote(patch: Patch) -> None:
    made = cluster_service.conf_change

    def voting(change: MemberChange) -> ConfChange:
        return made(replace(change, member=replace(change.member, is_learner=False)))

    patch.setattr(cluster_service, "conf_change", voting)


def snapshot_checksums_are_not_verified(patch: Patch) -> None:
    patch.setattr(snapshot_file, "verify", lambda file, skip_hash_check=False: file[:-32])


def the_last_record_is_lost(patch: Patch) -> None:
    build = archive.roll_forward
    patch.setattr(archive, "roll_forward", lambda contents, records, **until: build(contents, records[:-1], **until))


def the_target_revision_is_ignored(patch: Patch) -> None:
    build = archive.roll_forward
    patch.setattr(archive, "roll_forward", lambda contents, records, **until: build(contents, records))


def old_members_are_kept(patch: Patch) -> None:
    async def keep_members(process: Any, storage: Any) -> None:
        return None

    patch.setattr(data_directory, "force_new_cluster", keep_members)


def deletes_are_not_copied(patch: Patch) -> None:
    take = mirror._Mirror.take

    async def take_puts(self: mirror._Mirror, response: WatchResponse) -> None:
        await take(self, replace(response, events=tuple(each for each in response.events if each.type == "PUT")))

    patch.setattr(mirror._Mirror, "take", take_puts)


BUGS: list[tuple[Plant, str]] = [
    (followers_start_no_elections, "leader-crash"),
    (an_isolated_leader_stays, "partition"),
    (revision_comparisons_always_succeed, "unsafe-lock"),
    (every_certificate_is_accepted, "mutual-tls"),
    (secrets_are_not_encrypted, "sealed-secret"),
    (leases_never_expire, "lease-expiry"),
    (old_revisions_return_new_values, "etcd-store"),
    (compaction_does_nothing, "etcd-compaction"),
    (alarms_block_no_writes, "etcd-full"),
    (checksums_are_all_the_same, "etcd-corrupt"),
    (learners_vote, "etcd-members"),
    (snapshot_checksums_are_not_verified, "etcd-backup"),
    (the_last_record_is_lost, "etcd-archive"),
    (the_target_revision_is_ignored, "etcd-point-in-time"),
    (one_vote_is_enough, "etcd-disaster"),
    (old_members_are_kept, "etcd-force-new"),
    (deletes_are_not_copied, "etcd-mirror"),
]


@pytest.mark.integration
@pytest.mark.parametrize(("plant", "scene_id"), BUGS, ids=lambda value: getattr(value, "__name__", value))
def test_a_planted_bug_fails_its_scene(plant: Plant, scene_id: str, monkeypatch: Patch) -> None:
    plant(monkeypatch)
    assert play(scene_id) != ""
