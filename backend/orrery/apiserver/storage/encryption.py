"""Encryption at rest (EncryptionConfiguration).

Each resource has a list of providers. The first one encrypts new values; a stored value is decrypted by the provider
that its prefix names. So a key is replaced without downtime: add the new key as the second one on every server, make it
the first, write every object again, and only then remove the old key. A value that was not written with the first
provider's first key is stale: the next write of its object encrypts it again, even if nothing else changes.

    aescbc     k8s:enc:aescbc:v1:KEY:   16 random bytes, then AES-CBC with PKCS#7 padding
    aesgcm     k8s:enc:aesgcm:v1:KEY:   12 random bytes, then AES-GCM; the key in etcd is authenticated with it, so that
                                        a value cannot be moved to another object
    secretbox  k8s:enc:secretbox:v1:KEY: 24 random bytes, then XSalsa20 and Poly1305 (libsodium's secretbox)
    identity                            in clear

Nonces come from the run's own randomness, so that a run can be repeated;
nothing outside the simulation relies on them. Follows staging/src/k8s.io/apiserver/pkg/storage/value.
"""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from orrery.machinery.resources import RESOURCES, STORAGE_ROOT, Resource

PREFIX = b"k8s:enc:"
IDENTITY, AESCBC, AESGCM_, SECRETBOX = "identity", "aescbc", "aesgcm", "secretbox"
KEY_BYTES = (16, 24, 32)
BOX_KEY_BYTES = 32
NONCE_BYTES = {AESCBC: 16, AESGCM_: 12, SECRETBOX: 24}  # in front of each encrypted value

Draw = Callable[[int], int]  # so many random bits


@dataclass(frozen=True, slots=True)
class EncryptionKey:
    """``secret`` is base64, as in the configuration."""

    name: str
    secret: str

    @property
    def raw(self) -> bytes:
        return base64.b64decode(self.secret)


@dataclass(frozen=True, slots=True)
class Provider:
    """`kind` is aescbc, aesgcm, secretbox, or identity, which has no keys."""

    kind: str
    keys: tuple[EncryptionKey, ...] = ()


@dataclass(frozen=True, slots=True)
class EncryptionRule:
    """``resources`` are patterns: secrets, deployments.apps, *.apps, *. (the core group) or *.* (everything)."""

    resources: tuple[str, ...]
    providers: tuple[Provider, ...]


class Unreadable(Exception):
    """A stored value that no provider can read; the message is Kubernetes' own."""


class Encryption:
    """The encryption rules of one API server. If several rules match a resource, the first one applies."""

    def __init__(self, rules: Iterable[EncryptionRule] = (), draw: Draw | None = None) -> None:
        self._draw = draw
        self._rules = tuple(rules)
        self._providers = {  # by storage prefix; custom kinds are added when they are first seen
            resource.storage_prefix: self._chosen(resource.plural, resource.group) for resource in RESOURCES
        } if self._rules else {}

    @property
    def is_used(self) -> bool:
        """Whether there are rules at all."""
        return bool(self._rules)

    def _chosen(self, plural: str, group: str) -> tuple[Provider, ...]:
        for rule in self._rules:
            if any(_names(pattern, plural, group) for pattern in rule.resources):
                return rule.providers
        return ()

    def _at(self, prefix: str) -> tuple[Provider, ...]:
        """The providers for a kind; none if it is not encrypted."""
        found = self._providers.get(prefix)
        if found is None:
            group, _, plural = prefix.rpartition("/")
            found = self._providers[prefix] = self._chosen(plural, group)
        return found

    def encrypt(self, resource: Resource, key: str, plain: bytes) -> bytes:
        """The value to store."""
        providers = self._at(resource.storage_prefix) if self._rules else ()
        if not providers or providers[0].kind == IDENTITY:
            return plain
        assert self._draw is not None
        provider = providers[0]
        first = provider.keys[0]
        from orrery.apiserver.storage import ciphers  # it imports this module

        size = NONCE_BYTES[provider.kind]
        nonce = self._draw(8 * size).to_bytes(size, "big")
        return _head(provider, first) + nonce + ciphers.encrypted(provider.kind, first.raw, nonce, plain, key)

    def decrypt(self, key: str, stored: bytes) -> tuple[bytes, bool]:
        """The plain value, and whether the stored one is stale. Raises Unreadable."""
        providers = self._of(key)
        if not providers:
            if stored.startswith(PREFIX):
                raise Unreadable("identity transformer tried to read encrypted data")
            return stored, False
        for place, provider in enumerate(providers):
            if provider.kind == IDENTITY:
                if not stored.startswith(PREFIX):
                    return stored, place > 0
            elif stored.startswith(b"%bv1:" % _kind_prefix(provider)):
                plain, number = _decrypted(provider, key, stored)
                return plain, place > 0 or number > 0
        raise Unreadable("no matching prefix found")

    def _of(self, key: str) -> tuple[Provider, ...]:
        if not self._rules:
            return ()
        parts = key.removeprefix(STORAGE_ROOT).split("/")
        return self._at(parts[1] if parts[1] in self._providers else "/".join(parts[1:3]))

    def describe(self, resource: Resource) -> str:
        """How objects of a kind are encrypted, for people; empty if they are not."""
        providers = self._at(resource.storage_prefix) if self._rules else ()
        if not providers or providers[0].kind == IDENTITY:
            return ""
        return f"{providers[0].kind}, key {providers[0].keys[0].name}"


def _names(pattern: str, plural: str, group: str) -> bool:
    wanted, _, of_group = pattern.partition(".")
    return pattern == "*.*" or (wanted in ("*", plural) and of_group == group)


def _kind_prefix(provider: Provider) -> bytes:
    return PREFIX + provider.kind.encode() + b":"


def _head(provider: Provider, key: EncryptionKey) -> bytes:
    return b"%bv1:%b:" % (_kind_prefix(provider), key.name.encode())


def _decrypted(provider: Provider, path: str, stored: bytes) -> tuple[bytes, int]:
    """The plain value, and the index of the provider's key that decrypted it. Raises Unreadable."""
    for number, key in enumerate(provider.keys):
        head = _head(provider, key)
        if stored.startswith(head):
            from orrery.apiserver.storage import ciphers

            return ciphers.decrypted(provider.kind, key.raw, stored[len(head) :], path), number
    named = "Secretbox" if provider.kind == SECRETBOX else "AES"
    raise Unreadable(f"no matching key was found for the provided {named} transformer")


def encrypted_with(stored: Sequence[int] | bytes | str) -> str:
    """Provider and key of a stored value, such as "aescbc, key key1"; empty if it is not encrypted."""
    text = stored if isinstance(stored, str) else bytes(stored).decode("utf-8", "backslashreplace")
    parts = text.split(":", 5)
    if len(parts) < 6 or parts[:2] != ["k8s", "enc"]:
        return ""
    return f"{parts[2]}, key {parts[4]}"
