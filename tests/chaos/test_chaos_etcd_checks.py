"""The checks of etcd's guarantees, tested with hand-written histories, both valid and invalid."""

from __future__ import annotations

from orrery.chaos.etcd.checks import (
    Change,
    LeaseRecord,
    RevisionHistory,
    WatchRecord,
    check_lease,
    check_revisions,
    check_watch,
)
from orrery.chaos.etcd.linearizable import ClientOperation, is_linearizable

SECOND = 1_000_000_000


def op(kind: str, begun: int, ended: int = 0, **fields: object) -> ClientOperation:
    operation = ClientOperation(0, kind, "k", begun_ns=begun, **fields)  # type: ignore[arg-type]
    if ended:
        operation.ended_ns = ended
    return operation


def write(value: str, begun: int, ended: int = 0) -> ClientOperation:
    return op("write", begun, ended, value=value)


def read(answer: str | None, begun: int, ended: int) -> ClientOperation:
    return op("read", begun, ended, answer=answer)


def cas(expected: str | None, value: str, answer: bool, begun: int, ended: int = 0) -> ClientOperation:
    return op("cas", begun, ended, expected=expected, value=value, answer=answer)


def test_linearizable_histories_are_accepted() -> None:
    assert is_linearizable([])
    assert is_linearizable([write("1", 0, 10), read("1", 5, 6), read("1", 11, 12)])
    assert is_linearizable([write("1", 0), read(None, 5, 6), read("1", 7, 8)])
    assert is_linearizable([write("1", 0), read(None, 50, 60)])
    assert is_linearizable([write("1", 0, 1), op("delete", 2, 3, answer=1), read(None, 4, 5)])
    assert is_linearizable([write("1", 0, 1), cas("1", "2", True, 2), read("2", 3, 4), cas("1", "3", False, 5, 6)])


def test_histories_that_are_not_linearizable_are_rejected() -> None:
    assert not is_linearizable([write("1", 0, 10), read(None, 11, 12)])
    assert not is_linearizable([write("1", 0, 20), read("1", 1, 2), read(None, 3, 4)])
    assert not is_linearizable([read("7", 0, 1)])
    assert not is_linearizable([write("1", 0, 1), op("delete", 2, 3, answer=0)])
    assert not is_linearizable([cas(None, "1", True, 0, 9), cas(None, "2", True, 1, 8)])
    assert not is_linearizable([write("1", 0, 1), cas("1", "2", False, 2, 3)])


def test_a_history_too_complex_to_check_gives_no_verdict() -> None:
    writes = [write(str(number), 0, 100) for number in range(20)]
    assert is_linearizable([*writes, read("none of them", 101, 102)], most_states=1000) is None


def test_an_older_revision_after_a_newer_one_is_reported() -> None:
    first, second = write("1", 0, 1), read("1", 2, 3)
    first.revision, second.revision = 9, 8
    assert [broken.invariant for broken in check_revisions([first, second])] == ["RevisionOrder"]
    second.revision = 9
    assert check_revisions([first, second]) == []


def broken_rules(*responses: tuple[tuple[int, Change], ...]) -> list[str]:
    history: dict[int, tuple[Change, ...]] = {2: (("a", "1"),), 3: (("a", "2"), ("b", "2")), 4: (("a", None),)}
    watching = WatchRecord("watch", "", 2, list(responses))
    return [broken.invariant for broken in check_watch(watching, history, 4)]


def test_a_watch_must_deliver_every_change_once_and_in_order() -> None:
    two, three, four = ((2, ("a", "1")),), ((3, ("a", "2")), (3, ("b", "2"))), ((4, ("a", None)),)
    assert broken_rules(two, three, four) == []
    assert broken_rules((*two, *three), four) == []
    assert broken_rules(two, four) == ["WatchReliable"]
    assert broken_rules(two, three[:1], three[1:], four) == ["WatchAtomic"]
    assert "WatchUnique" in broken_rules(two, two, three, four)
    assert "WatchOrdered" in broken_rules(three, two, four)


def test_a_watch_resumes_after_the_last_revision_it_received() -> None:
    watching = WatchRecord("watch", "")
    assert watching.resumes == 2
    watching.responses += [((5, ("a", "1")),), ()]
    assert watching.resumes == 6


def test_members_that_apply_different_changes_are_reported() -> None:
    history = RevisionHistory()
    history.applied("a", 2, (("k", "1"),))
    history.applied("b", 2, (("k", "1"),))
    assert history.broken == []
    history.applied("c", 2, (("k", "2"),))
    assert [broken.invariant for broken in history.broken] == ["SameHistory"]


def test_a_leased_key_must_expire_and_not_too_early() -> None:
    def verdict(gone_s: int, now_s: int) -> list[str]:
        lease = LeaseRecord("k", 3 * SECOND, 10 * SECOND, 11 * SECOND, gone_s * SECOND)
        return [broken.invariant for broken in check_lease(lease, now_s * SECOND, 10 * SECOND)]

    assert verdict(gone_s=14, now_s=30) == []
    assert verdict(gone_s=12, now_s=30) == ["LeaseKept"]
    assert verdict(gone_s=0, now_s=30) == ["LeaseExpires"]
    assert verdict(gone_s=0, now_s=20) == []
