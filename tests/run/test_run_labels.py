"""The short labels of messages between etcd members."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any, cast

import pytest

from orrery.kernel import MessageSent
from orrery.raft.entries import RaftSnapshot
from orrery.raft.messages import InstallSnapshot, InstallSnapshotResponse, TransferRequest, VoteResponse
from orrery.run.events.labels import label

KIB = 1024


@pytest.mark.parametrize(
    ("kind", "body", "words"),
    [
        ("InstallSnapshot", InstallSnapshot("a", "b", 1, RaftSnapshot(5, 1)), "InstallSnapshot"),
        (
            "InstallSnapshot",
            InstallSnapshot("a", "b", 1, RaftSnapshot(5, 1), 256 * KIB, bytes(256 * KIB), 900 * KIB),
            "InstallSnapshot 256–512 of 900 KiB",
        ),
        ("SnapshotReply", InstallSnapshotResponse("b", "a", 1, 5, 512 * KIB), "SnapshotReply 512 KiB"),
        ("TransferLeader", TransferRequest("b", "a", "cp-2/etcd"), "TransferLeader cp-2"),
        ("VoteReply", VoteResponse("b", "a", 2, False), "VoteReply refused"),
    ],
)
def test_the_label_of_a_raft_message_shows_its_content(kind: str, body: Any, words: str) -> None:
    event = SimpleNamespace(protocol="raft", kind=kind, body=body)
    assert label(cast(MessageSent, event)) == words
