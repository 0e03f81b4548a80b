"""Alarms: a problem of one member that makes the whole cluster refuse requests.

Alarms are raised and cleared through the log, so every member starts and stops refusing at the same entry.

    NOSPACE   a member's file has reached its quota: requests that need space are refused (applierV3Capped)
    CORRUPT   a member's keys differ from the others': every request is refused (applierV3Corrupt)
"""

from __future__ import annotations

from orrery.etcd import errors
from orrery.etcd.requests.kv import Compaction, DeleteRange, Op, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseCheckpoint, LeaseGrant, LeaseRevoke
from orrery.etcd.requests.log import Command
from orrery.etcd.requests.maintenance import AlarmRequest, RaisedAlarm

NOSPACE, CORRUPT = "NOSPACE", "CORRUPT"
KINDS = (NOSPACE, CORRUPT)

LEASE_BYTES = 64  # what etcd counts for a lease, and for a key in addition to its bytes (server/etcdserver/quota.go)
KEY_BYTES = 256


class AlarmStore:
    def __init__(self) -> None:
        self._raised: dict[RaisedAlarm, bool] = {}

    def raised(self, kind: str = "NONE") -> tuple[RaisedAlarm, ...]:
        """The active alarms of a kind, or all of them, in order."""
        return tuple(sorted(alarm for alarm in self._raised if kind in ("NONE", alarm.alarm)))

    def change(self, request: AlarmRequest) -> tuple[RaisedAlarm, ...]:
        """Carry out a request; returns the alarms that it changed or lists."""
        if request.action == "GET":
            return self.raised(request.alarm)
        alarm = RaisedAlarm(request.member_id, request.alarm)
        if request.action == "ACTIVATE" and request.alarm in KINDS:
            self._raised[alarm] = True
            return (alarm,)
        if request.action == "DEACTIVATE" and self._raised.pop(alarm, False):
            return (alarm,)
        return ()

    def check(self, command: Command) -> None:
        """Refuse a command that an active alarm forbids. Raises EtcdError."""
        if not self._raised:
            return
        if self.raised(CORRUPT) and isinstance(
            command, Put | Range | DeleteRange | Txn | Compaction | LeaseGrant | LeaseRevoke | LeaseCheckpoint
        ):
            raise errors.corrupt()
        if self.raised(NOSPACE) and cost_bytes(command):
            raise errors.no_space()

    def dump(self) -> list[list[object]]:
        return [[alarm.member_id, alarm.alarm] for alarm in self.raised()]

    @classmethod
    def load(cls, dumped: list[list[object]]) -> AlarmStore:
        store = cls()
        for member_id, kind in dumped:
            assert isinstance(member_id, int) and isinstance(kind, str)
            store._raised[RaisedAlarm(member_id, kind)] = True
        return store


def cost_bytes(command: Command | Op) -> int:
    """How much space a command may need, as etcd estimates it before accepting the command."""
    match command:
        case Put():
            return KEY_BYTES + len(command.key) + len(command.value) + LEASE_BYTES * bool(command.lease)
        case LeaseGrant():
            return LEASE_BYTES
        case Txn():
            return max(sum(map(cost_bytes, command.success)), sum(map(cost_bytes, command.failure)))
    return 0
