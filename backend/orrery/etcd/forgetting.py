"""Removes the earlier versions of all keys from the memory and the files of etcd's members, running or not."""

from collections.abc import Sequence
from contextlib import suppress
from statistics import median_high
from typing import NamedTuple

from orrery.etcd.backup.database_file import committed_state
from orrery.etcd.disk.storage import MemberStorage
from orrery.etcd.member import EtcdMember
from orrery.etcd.mvcc.state import MemberState
from orrery.kernel import Fatal
from orrery.raft.entries import RaftSnapshot
from orrery.raft.log import RaftLog


class _MemberData(NamedTuple):
    """What a member has in its memory or, if it is stopped, in its files."""

    member: EtcdMember
    id: int
    state: MemberState
    log: RaftLog

    @property
    def is_running(self) -> bool:
        return self.state is self.member.state


def forget_versions(members: Sequence[EtcdMember]) -> None:
    """Leaves only the latest version of each key. A stopped member gets the data of its most advanced peer, as if it
    had stopped last. Damaged files stay as they are, because rewriting them would repair them."""
    found = [data for member in members if (data := _data_of(member))]
    for data in found:
        revisions = [each.state.machine.store.revision for each in _peers(data, found) if each.is_running]
        _forget(data.state, median_high(revisions) if revisions else data.state.machine.store.revision)
    for data in (each for each in found if not _is_damaged(each.member)):
        if data.is_running:
            data.member.process.spawn(data.member.driver.replace_log(), name="replace log").drop_result()
        else:
            _rewrite(data.member, max(_peers(data, found), key=lambda each: each.state.applied_index))


def _data_of(member: EtcdMember) -> _MemberData | None:
    if member.process.alive and member.is_up:
        return _MemberData(member, member.id, member.state, member.raft.log)
    with suppress(Fatal, ValueError):
        if (storage := _files_of(member)).segments():
            recovered = storage.recover()
            return _MemberData(member, recovered.identity[0], committed_state(recovered), recovered.log)
    return None


def _files_of(member: EtcdMember) -> MemberStorage:
    return MemberStorage(member.process.host.disk, lambda *_: None, directory=member.storage.directory, repairs=False)


def _peers(data: _MemberData, found: Sequence[_MemberData]) -> list[_MemberData]:
    """Returns a member and those that count it as one of their cluster."""
    same = (each for each in found if each.state.cluster.id == data.state.cluster.id)
    return [each for each in same if each is data or each.state.cluster.get(data.id)]


def _is_damaged(member: EtcdMember) -> bool:
    has_flipped_bit = any(path.startswith(member.storage.directory) for path in member.process.host.disk.damaged)
    return has_flipped_bit or not _files_of(member).segments()


def _forget(state: MemberState, revision: int) -> None:
    """Compacts a store. With an alarm, the room that the versions take may be the problem, so they are only erased."""
    store = state.machine.store
    if state.alarms.raised():
        store.erase_earlier_values()
    elif (revision := min(revision, store.revision)) > store.compacted:
        store.compact(revision)


def _rewrite(member: EtcdMember, source: _MemberData) -> None:
    state, disk = source.state, member.process.host.disk
    term = source.log.term_at(state.applied_index)
    if term is not None:
        is_full, disk.full = disk.full, False
        _files_of(member).begin_at(RaftSnapshot(state.applied_index, term, state.image(), state.conf))
        disk.full = is_full
