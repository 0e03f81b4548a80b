"""Snapshot files: a member's database in etcd's format with its checksum, written and read."""

from __future__ import annotations

import json
from base64 import b64decode
from pathlib import Path

import pytest
from aetcd.rpc import auth_pb2, kv_pb2
from etcd_history import events_from
from etcd_tools import must, running_etcd, tool
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.etcd.backup import snapshot_file
from orrery.etcd.backup.restore import contents_of, machine_of
from orrery.etcd.backup.snapshot_file import DatabaseContents, SnapshotError, decode, encode, sign, status, verify
from orrery.etcd.disk import bbolt, schema
from orrery.etcd.disk.schema import StoredLease, StoredRole, StoredUser
from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc.hashing import content
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.mvcc.store import KeyVersion
from orrery.etcd.requests.auth import Permission
from orrery.etcd.requests.kv import FROM_KEY, Compaction, DeleteRange, KeyValue, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseGrant
from orrery.etcd.requests.log import Command
from orrery.etcd.requests.maintenance import RaisedAlarm
from orrery.etcd.server.membership import initial_member

pytestmark = pytest.mark.integration

MEMBERS = tuple(initial_member(f"cp-{number}", f"10.0.0.{10 + number}") for number in (1, 2, 3))
LEASE = 0x0102030405060708


def machine(*commands: Command) -> StateMachine:
    made = StateMachine()
    for command in commands:
        applied = made.apply(command, 0)
        assert applied.error is None
    return made


def filled_machine(keys: int = 200) -> StateMachine:
    """Puts, several versions, a tombstone, a transaction with two keys, a lease, a compaction, a large value."""
    return machine(
        *(Put(f"/registry/pods/default/web-{number}".encode(), b"v" * number) for number in range(keys)),
        Put(b"/registry/pods/default/web-1", b"second"),
        DeleteRange(b"/registry/pods/default/web-2"),
        LeaseGrant(LEASE, 3600),
        Txn((), (Put(b"held", b"1", LEASE), Put(b"also", b"2"), DeleteRange(b"/registry/pods/default/web-3")), ()),
        Put(b"large", b"x" * 20_000),
        Compaction(keys // 2),
    )


def database_of(made: StateMachine) -> bytes:
    return encode(contents_of(made, index=450, term=3, members=MEMBERS))


def all_keys(made: StateMachine, revision: int = 0) -> tuple[KeyValue, ...]:
    return made.store.range(Range(FROM_KEY, FROM_KEY, revision=revision)).kvs


def test_a_state_machine_can_be_saved_and_restored() -> None:
    made = filled_machine()
    again = machine_of(decode(database_of(made)))
    assert all_keys(again) == all_keys(made)
    assert all_keys(again, 150) == all_keys(made, 150)
    assert again.store.dump() == made.store.dump()
    assert again.lessor.dump() == made.lessor.dump()
    assert list(events_from(again.store, 203)) == list(events_from(made.store, 203))
    with pytest.raises(EtcdError, match="compacted"):
        all_keys(again, 99)


def test_an_empty_store_can_be_saved_and_restored() -> None:
    again = machine_of(decode(database_of(StateMachine())))
    assert (again.store.revision, all_keys(again)) == (1, ())


def test_a_store_whose_newest_revision_was_compacted_away_keeps_its_revision() -> None:
    made = machine(Put(b"a", b"1"), DeleteRange(b"a"), Compaction(3))
    assert machine_of(decode(database_of(made))).store.revision == 3


def test_equal_state_machines_give_equal_files() -> None:
    assert database_of(filled_machine()) == database_of(machine_of(decode(database_of(filled_machine()))))


def test_keys_and_values_are_serialized_as_protobuf_does_it() -> None:
    for kv in (KeyValue(b"a", b"", 2, 3, 1), KeyValue(b"k" * 300, b"v" * 70_000, 1 << 40, 1 << 41, 7, 1 << 62)):
        message = kv_pb2.KeyValue(
            key=kv.key, value=kv.value, create_revision=kv.create_revision, mod_revision=kv.mod_revision,
            version=kv.version, lease=kv.lease,
        )
        assert content(kv, tombstone=False) == message.SerializeToString(deterministic=True)
        assert schema.parse_key_value(message.SerializeToString()) == kv


def test_users_and_roles_are_serialized_as_protobuf_does_it() -> None:
    user = StoredUser("ann", b"$2a$10$hash", ("dev", "ops"))
    wanted = auth_pb2.User(
        name=b"ann", password=b"$2a$10$hash", roles=["dev", "ops"], options=auth_pb2.UserAddOptions()
    )
    assert schema.user(user) == wanted.SerializeToString(deterministic=True)
    assert schema.parse_user(schema.user(user)) == user
    role = StoredRole("dev", (Permission("READ", b"a", b"b"), Permission("READWRITE", b"c")))
    granted = [
        auth_pb2.Permission(permType="READ", key=b"a", range_end=b"b"),
        auth_pb2.Permission(permType="READWRITE", key=b"c"),
    ]
    assert schema.role(role) == auth_pb2.Role(name=b"dev", keyPermission=granted).SerializeToString(deterministic=True)
    assert schema.parse_role(schema.role(role)) == role


def test_members_alarms_and_users_are_restored() -> None:
    contents = DatabaseContents(
        versions=[KeyVersion(2, 0, False, KeyValue(b"a", b"1", 2, 2, 1))], revision=2,
        leases=[StoredLease(5, 60, 30)],
        consistent_index=9, term=2, members=sorted(MEMBERS, key=lambda member: f"{member.id:x}"), removed=[77],
        alarms=[RaisedAlarm(MEMBERS[0].id, "NOSPACE")], auth_enabled=True, auth_revision=4,
        users=[StoredUser("root", b"hash", ("root",))], roles=[StoredRole("root", ())],
    )
    assert decode(encode(contents)) == contents


# ------------------------------------------------------------------------------------------------------ damaged files


def test_a_file_without_a_checksum_is_refused_unless_the_check_is_skipped() -> None:
    database = database_of(filled_machine(10))
    with pytest.raises(SnapshotError, match="snapshot missing hash but --skip-hash-check=false"):
        verify(database)
    assert verify(database, skip_hash_check=True) == database
    assert verify(sign(database)) == database


def test_the_error_for_a_flipped_bit_has_both_checksums() -> None:
    file = bytearray(sign(database_of(filled_machine(10))))
    file[9000] ^= 1
    with pytest.raises(SnapshotError, match=r"expected sha256 \[\d+( \d+){31}\], got \[\d+( \d+){31}\]"):
        verify(bytes(file))


def test_a_truncated_file_is_refused() -> None:
    file = sign(database_of(filled_machine()))
    for size in (0, 31, 5000, len(file) // 2 // 512 * 512, len(file) // 512 * 512 - 512):
        with pytest.raises(SnapshotError):
            status(file[:size])
    with pytest.raises(SnapshotError):
        verify(file[:-1])


@pytest.mark.parametrize(
    ("bucket", "key", "value"),
    [
        (schema.KEY, b"short", b""),
        (schema.KEY, schema.revision_key(5), b"\x0a\xff"),
        (schema.KEY, schema.revision_key(5), content(KeyValue(b"a", b"", 2, 6, 1), tombstone=False)),
        (schema.LEASE, b"\0" * 8, b""),
        (schema.MEMBERS, b"zz", b"{}"),
        (schema.META, b"term", b"1"),
        (schema.ALARM, b"\x10\x09", b""),
        (schema.AUTH_USERS, b"u", b"\x0a\x01\xff"),
    ],
)
def test_a_valid_database_with_invalid_contents_is_refused(bucket: bytes, key: bytes, value: bytes) -> None:
    with pytest.raises(SnapshotError, match="snapshot file integrity check failed"):
        decode(bbolt.write({bucket: bbolt.Bucket({key: value})}))


@settings(max_examples=300, deadline=None)
@given(st.integers(0, 1 << 30), st.binary(min_size=1, max_size=16))
def test_corrupt_bytes_never_crash_the_reader(at: int, junk: bytes) -> None:
    at %= len(FILE)
    damaged = FILE[:at] + junk + FILE[at + len(junk) :]
    for reads in (status, lambda file: decode(verify(file, skip_hash_check=True))):
        try:
            reads(damaged)
        except SnapshotError:
            pass
    if damaged != FILE:
        with pytest.raises(SnapshotError):
            verify(damaged)


FILE = sign(database_of(filled_machine(60)))


# ------------------------------------------------------------------------------------------------------ real etcd


@pytest.fixture(scope="module")
def saved(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("snapshot")
    (folder / "ours.db").write_bytes(sign(database_of(filled_machine())))
    return folder


def test_real_etcdutl_reports_the_same_status(saved: Path) -> None:
    ours = status((saved / "ours.db").read_bytes())
    told = json.loads(must("etcdutl", "snapshot", "status", "ours.db", "-w", "json", folder=saved))
    assert told == {
        "hash": ours.hash, "revision": ours.revision, "totalKey": ours.total_key, "totalSize": ours.total_size,
    }


def test_real_etcdutl_refuses_damaged_files_with_the_same_errors(saved: Path) -> None:
    whole = (saved / "ours.db").read_bytes()
    turned = bytearray(whole)
    turned[9000] ^= 1
    for name, file in (("turned.db", bytes(turned)), ("nohash.db", whole[:-32])):
        (saved / name).write_bytes(file)
        _, _, said = tool("etcdutl", "snapshot", "restore", name, "--data-dir", f"{name}.etcd", folder=saved)
        with pytest.raises(SnapshotError) as caught:
            verify(file)
        assert said.splitlines()[-1] == f"Error: {caught.value}"


def test_a_real_etcd_started_from_the_file_serves_the_same_keys(saved: Path) -> None:
    must("etcdutl", "snapshot", "restore", "ours.db", "--data-dir", "restored", folder=saved)
    made = filled_machine()
    with running_etcd(saved / "restored") as url:

        def served(*arguments: str) -> list[KeyValue]:
            told = json.loads(must("etcdctl", "--endpoints", url, "get", "", "--from-key", "-w", "json", *arguments))
            assert told["header"]["revision"] == made.store.revision
            return sorted(map(parsed, told["kvs"]), key=lambda kv: kv.key)

        assert served() == list(all_keys(made))
        assert served("--rev", "150") == list(all_keys(made, 150))
        _, _, said = tool("etcdctl", "--endpoints", url, "get", "a", "--rev", "99")
        assert "required revision has been compacted" in said
        told = must("etcdctl", "--endpoints", url, "lease", "timetolive", f"{LEASE:x}", "--keys")
        assert "granted with TTL(3600s)" in told and "attached keys([held])" in told
        must("etcdctl", "--endpoints", url, "put", "new", "1")
        must("etcdctl", "--endpoints", url, "lease", "revoke", f"{LEASE:x}")
        assert "held" not in must("etcdctl", "--endpoints", url, "get", "held")


def test_a_real_etcds_snapshot_can_be_read(tmp_path: Path) -> None:
    with running_etcd(tmp_path / "real") as url:
        ctl = ("etcdctl", "--endpoints", url)
        for number in range(30):
            must(*ctl, "put", f"key-{number % 10}", f"value-{number}")
        lease = must(*ctl, "lease", "grant", "600").split()[1]
        must(*ctl, "put", "held", "1", f"--lease={lease}")
        must(*ctl, "del", "key-3")
        must(*ctl, "compaction", "20")
        must(*ctl, "user", "add", "root:secret")
        must(*ctl, "role", "add", "reader")
        must(*ctl, "role", "grant-permission", "reader", "read", "a", "b")
        must(*ctl, "snapshot", "save", str(tmp_path / "real.db"))
        told = json.loads(must(*ctl, "get", "", "--from-key", "-w", "json"))
    file = (tmp_path / "real.db").read_bytes()
    ours = status(file)
    told_status = json.loads(must("etcdutl", "snapshot", "status", str(tmp_path / "real.db"), "-w", "json"))
    assert (ours.hash, ours.total_key) == (told_status["hash"], told_status["totalKey"])
    contents = decode(verify(file))
    made = machine_of(contents)
    assert list(all_keys(made)) == [parsed(kv) for kv in told["kvs"]]
    assert made.store.revision == told["header"]["revision"]
    assert made.lessor.leases[int(lease, 16)].keys == {b"held": True}
    assert [user.name for user in contents.users] == ["root"]
    assert contents.roles == [StoredRole("reader", (Permission("READ", b"a", b"b"),))]
    assert [member.name for member in contents.members] == ["default"]
    assert encode(contents) == encode(decode(encode(contents)))


def parsed(kv: dict[str, object]) -> KeyValue:
    """A key-value pair from etcdctl's JSON output."""
    numbers = [int(str(kv.get(name, 0))) for name in ("create_revision", "mod_revision", "version", "lease")]
    return KeyValue(b64decode(str(kv["key"])), b64decode(str(kv.get("value", ""))), *numbers)


def test_a_streamed_snapshot_is_the_file_in_chunks() -> None:
    database = FILE[: -snapshot_file.SUM_BYTES]
    pieces = list(snapshot_file.chunks(database))
    assert b"".join(piece for piece, _ in pieces) == FILE
    assert [left for _, left in pieces][-2:] == [0, 0]
