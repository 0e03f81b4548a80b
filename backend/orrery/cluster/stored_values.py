"""Decrypts etcd's values with the API servers' keys, for code that watches the cluster from outside."""

from collections.abc import Mapping
from contextlib import suppress

from orrery.apiserver.server import ApiServer
from orrery.apiserver.storage.encryption import PREFIX, Unreadable
from orrery.etcd.member import EtcdMember
from orrery.etcd.requests.kv import Range


def decrypted(parts: Mapping[str, object], key: str, stored: bytes) -> bytes:
    """Returns the plain value, or the stored one if no API server can decrypt it."""
    for part in parts.values() if stored.startswith(PREFIX) else ():
        if isinstance(part, ApiServer):
            with suppress(Unreadable):
                return part.storage.encryption.decrypt(key, stored)[0]
    return stored


def plain_value(parts: Mapping[str, object], key: str, revision: int) -> bytes:
    """Returns the decrypted value that a key has just been given in this revision, or nothing if no member has it."""
    for member in (each for each in parts.values() if isinstance(each, EtcdMember) and each.is_up):
        for kv in member.machine.store.range(Range(key.encode())).kvs:
            if kv.mod_revision == revision:
                return decrypted(parts, key, kv.value)
    return b""
