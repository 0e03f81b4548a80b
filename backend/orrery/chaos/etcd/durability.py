"""Checks that what a member answers its peers would survive a power cut at that instant.

    DurableResponse  granted votes and accepted entries are durable before the answer is sent

The checker reads the log's files itself, as a power cut would leave them.
"""

from __future__ import annotations

import struct
import zlib

import msgpack

from orrery.chaos.outcome import BrokenInvariant
from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.kernel import Disk, Kernel, MessageSent, ProcessStarted, TraceEvent
from orrery.raft.messages import AppendEntriesResponse, VoteResponse

LOG = f"{DATA_DIRECTORY}/member/wal/"
MAX_KEPT = 20
_HEAD = struct.Struct("<QBI")  # length of the rest, type, checksum
_LENGTH_BYTES = 8
_ENTRY, _STATE, _CHECKSUM, _SNAPSHOT = 2, 3, 4, 5


class DurableLog:
    """What a power cut would leave of one disk's log: term, vote, and last index."""

    def __init__(self, disk: Disk) -> None:
        self._disk = disk
        self.forget()

    def forget(self) -> None:
        """A member that starts may have repaired its files: read them from the beginning."""
        self.term, self.vote, self.last_index = 0, "", 0
        self._checksum = 0
        self._read_bytes: dict[str, int] = {}

    def read_new_records(self) -> None:
        """Read what was added since the last call."""
        for path in self._disk.list(LOG):
            if path.endswith(".wal"):
                self._read_bytes[path] = self._read(self._disk.durable(path), self._read_bytes.get(path, 0))

    def _read(self, data: bytes, place: int) -> int:
        while place + _HEAD.size <= len(data):
            length_bytes, kind, checksum = _HEAD.unpack_from(data, place)
            end = place + _LENGTH_BYTES + length_bytes
            body = data[place + _HEAD.size : end]
            if end > len(data) or (kind != _CHECKSUM and zlib.crc32(body, self._checksum) != checksum):
                break  # torn
            self._checksum = checksum
            self._on_record(kind, body)
            place = end
        return place

    def _on_record(self, kind: int, body: bytes) -> None:
        if kind == _ENTRY:
            self.last_index = int.from_bytes(body[:8], "little")
        elif kind == _STATE:
            self.term, self.vote, _ = msgpack.unpackb(body)
        elif kind == _SNAPSHOT:
            index, _, from_leader = msgpack.unpackb(body)
            self.last_index = index if from_leader else max(self.last_index, index)


class DurabilityChecker:
    """Checks the answers of members to each other."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._logs: dict[str, DurableLog] = {}
        self.broken: list[BrokenInvariant] = []

    def see(self, event: TraceEvent) -> None:
        if type(event) is MessageSent:
            answer = event.body
            if type(answer) is AppendEntriesResponse and answer.accepted:
                log = self._durable(event.source)
                if answer.index > log.last_index:
                    self._broke(f"{event.source} accepted up to {answer.index}, with {log.last_index} durable")
            elif type(answer) is VoteResponse and answer.granted and not answer.pre:
                log = self._durable(event.source)
                if log.term < answer.term or (log.term == answer.term and log.vote != answer.target):
                    vote = f"a vote for {log.vote or 'nobody'} in term {log.term}"
                    self._broke(f"{event.source} voted for {answer.target} in term {answer.term}, with {vote} durable")
        elif type(event) is ProcessStarted and event.source in self._logs:
            self._logs[event.source].forget()

    def _durable(self, member: str) -> DurableLog:
        log = self._logs.get(member)
        if log is None:
            log = self._logs[member] = DurableLog(self._kernel.process(member).disk)
        log.read_new_records()
        return log

    def _broke(self, text: str) -> None:
        if len(self.broken) < MAX_KEPT:
            self.broken.append(BrokenInvariant("DurableResponse", text))
