"""The KV service: keys and values, ranges, transactions, compaction."""

from __future__ import annotations

from dataclasses import dataclass

from orrery.etcd.requests.header import NO_HEADER, Header

FROM_KEY = b"\0"  # as a range end: every key from `key` on


def prefix_end(prefix: bytes) -> bytes:
    """The end of the range of all keys with a prefix."""
    bare = prefix.rstrip(b"\xff")
    return bare[:-1] + bytes((bare[-1] + 1,)) if bare else FROM_KEY


def printable(data: bytes) -> str:
    """A key or value for people: bytes that are no UTF-8 are escaped."""
    return data.decode("utf-8", "backslashreplace")


@dataclass(slots=True)
class KeyValue:
    """One version of a key (mvccpb.KeyValue)."""

    key: bytes
    value: bytes
    create_revision: int
    mod_revision: int
    version: int
    lease: int = 0


@dataclass(slots=True)
class Compare:
    """A condition of a Txn: `target` is mod, create, version, value or lease; `op` is =, !=, < or >. With a `range_end`
    it must hold for every key of the range."""

    key: bytes
    target: str
    op: str
    operand: int | bytes
    range_end: bytes | None = None


@dataclass(slots=True)
class Range:
    """Keys from `key` up to `range_end` (exclusive); only `key` if that is None.

    `sort_order` is none, ascend or descend; `sort_target` key, version, create, mod or value. The revision filters are
    inclusive; 0 is no filter.
    """

    key: bytes
    range_end: bytes | None = None
    revision: int = 0
    limit: int = 0
    count_only: bool = False
    serializable: bool = False
    keys_only: bool = False
    sort_order: str = "none"
    sort_target: str = "key"
    min_mod_revision: int = 0
    max_mod_revision: int = 0
    min_create_revision: int = 0
    max_create_revision: int = 0


@dataclass(slots=True)
class Put:
    """`ignore_value` and `ignore_lease` keep the key's present ones; the key must exist."""

    key: bytes
    value: bytes
    lease: int = 0
    prev_kv: bool = False
    ignore_value: bool = False
    ignore_lease: bool = False


@dataclass(slots=True)
class DeleteRange:
    key: bytes
    range_end: bytes | None = None
    prev_kv: bool = False


@dataclass(slots=True)
class Txn:
    """Carries out `success` if every comparison holds, else `failure`, in one revision. Txns may be nested."""

    compare: tuple[Compare, ...]
    success: tuple[Op, ...]
    failure: tuple[Op, ...]


@dataclass(slots=True)
class Compaction:
    """Drop the history before `revision`. `physical`: answer once it is removed from the file too."""

    revision: int
    physical: bool = False


Op = Range | Put | DeleteRange | Txn


@dataclass(slots=True)
class RangeResponse:
    """`count` is the number of keys in the range, ignoring the limit; `more`: the limit left some out."""

    kvs: tuple[KeyValue, ...]
    revision: int
    count: int
    more: bool
    header: Header = NO_HEADER


@dataclass(slots=True)
class PutResponse:
    revision: int
    prev: KeyValue | None
    header: Header = NO_HEADER


@dataclass(slots=True)
class DeleteResponse:
    revision: int
    deleted: int
    prevs: tuple[KeyValue, ...]
    header: Header = NO_HEADER


@dataclass(slots=True)
class TxnResponse:
    """One response for each operation, in order. Inner responses have no header."""

    succeeded: bool
    responses: tuple[RangeResponse | PutResponse | DeleteResponse | TxnResponse, ...]
    revision: int
    header: Header = NO_HEADER


@dataclass(slots=True)
class CompactResponse:
    revision: int
    header: Header = NO_HEADER
