"""The state machine compared with a real etcd: the same commands give the same answers, errors and checksums."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from real_etcd import RealEtcd

from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.requests.kv import FROM_KEY, Compaction, Compare, DeleteRange, Op, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseGrant, LeaseRevoke
from orrery.etcd.requests.maintenance import HashKv, HashKvResponse
from orrery.etcd.server.request_validation import check

pytestmark = pytest.mark.integration

KEYS = [b"a", b"ab", b"b", b"c", b"d/1", b"d/2"]
ENDS = [None, None, None, b"b", b"c", b"d0", FROM_KEY]
LEASES = [7, 8, 0x7FFF_FFFF_FFFF_FFFF]


class Driver:
    """Random commands that use what the store contains, so that most of them have an effect."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.machine = StateMachine()

    def key(self) -> bytes:
        return self.random.choice(KEYS)

    def revision(self) -> int:
        store = self.machine.store
        low = max(store.compacted, 1) - 1
        return self.random.choice([0, 0, 0, self.random.randint(low, store.revision + 1)])

    def range(self) -> Range:
        chance = self.random
        wanted = Range(self.key(), chance.choice(ENDS), self.revision(), chance.choice([0, 0, 1, 2, 5]))
        if chance.random() < 0.5:
            wanted.sort_order = chance.choice(["none", "ascend", "descend"])
            wanted.sort_target = chance.choice(["key", "mod", "create"])
            wanted.keys_only, wanted.count_only = chance.random() < 0.3, chance.random() < 0.2
            for bound in ("min_mod_revision", "max_mod_revision", "min_create_revision", "max_create_revision"):
                if chance.random() < 0.2:
                    setattr(wanted, bound, chance.randint(1, self.machine.store.revision + 1))
        return wanted

    def put(self) -> Put:
        chance = self.random
        wanted = Put(self.key(), chance.choice([b"", b"1", b"2" * 200]), prev_kv=chance.random() < 0.3)
        if chance.random() < 0.3:
            wanted.lease = chance.choice(LEASES)
        if chance.random() < 0.15:
            wanted.value, wanted.ignore_value = b"", True
        if chance.random() < 0.15:
            wanted.lease, wanted.ignore_lease = 0, True
        return wanted

    def delete(self) -> DeleteRange:
        return DeleteRange(self.key(), self.random.choice(ENDS), self.random.random() < 0.3)

    def compare(self) -> Compare:
        target = self.random.choice(["mod", "create", "version", "value", "lease"])
        operand: Any = self.random.choice([b"", b"1", b"2"]) if target == "value" else self.random.randint(0, 12)
        end = self.random.choice([*ENDS, None, None, None])
        return Compare(self.key(), target, self.random.choice(["=", "!=", "<", ">"]), operand, end)

    def txn(self, depth: int = 2) -> Txn:
        def ops() -> tuple[Op, ...]:
            makers: list[Callable[[], Op]] = [self.put, self.put, self.delete, self.range]
            if depth:
                makers.append(lambda: self.txn(depth - 1))
            return tuple(self.random.choice(makers)() for _ in range(self.random.randint(0, 3)))

        return Txn(tuple(self.compare() for _ in range(self.random.randint(0, 2))), ops(), ops())

    def command(self) -> Any:
        match self.random.random():
            case x if x < 0.3:
                return self.put()
            case x if x < 0.4:
                return self.delete()
            case x if x < 0.65:
                while kills(txn := self.txn()):
                    pass
                return txn
            case x if x < 0.8:
                return self.range()
            case x if x < 0.85:
                return LeaseGrant(self.random.choice(LEASES), 1000)
            case x if x < 0.88:
                return LeaseRevoke(self.random.choice(LEASES))
            case x if x < 0.92:
                store = self.machine.store
                return Compaction(self.random.randint(max(store.compacted, 0), store.revision + 1))
            case _:
                return HashKv(self.revision())

    def ours(self, command: Any) -> Any:
        if isinstance(command, HashKv):
            store = self.machine.store
            return HashKvResponse(store.hash(command.revision), store.compacted, store.revision)
        check(command)
        applied = self.machine.apply(command, 0)
        if applied.error is not None:
            raise applied.error
        return applied.response


def kills(txn: Txn) -> bool:
    """Whether this Txn may crash etcd 3.5.1, which happens when it deletes a key and then puts it with its old
    value."""
    ops = list(flat(txn))
    keeps = any(isinstance(op, Put) and (op.ignore_value or op.ignore_lease) for op in ops)
    return keeps and any(isinstance(op, DeleteRange) and op.range_end == FROM_KEY for op in ops)


def flat(txn: Txn) -> Iterator[Op]:
    for op in (*txn.success, *txn.failure):
        if isinstance(op, Txn):
            yield from flat(op)
        else:
            yield op


def outcome(ask: Callable[[Any], Any], command: Any) -> Any:
    try:
        return ask(command)
    except EtcdError as error:
        return error.code, error.message


@pytest.fixture
def real() -> Iterator[RealEtcd]:
    etcd = RealEtcd()
    yield etcd
    etcd.close()


def test_both_sides_give_the_same_answers_errors_and_checksums(real: RealEtcd) -> None:
    driver = Driver(11)
    for number in range(2500):
        command = driver.command()
        assert outcome(driver.ours, command) == outcome(real.ask, command), f"{number}: {command}"
    assert driver.machine.store.revision > 500
    whole = Range(FROM_KEY, FROM_KEY)
    assert driver.ours(whole) == real.ask(whole)
    assert driver.ours(HashKv()) == real.ask(HashKv())
