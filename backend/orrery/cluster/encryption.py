"""Kubernetes' ``EncryptionConfiguration``: which resources the API servers encrypt at rest, and with which keys."""

from __future__ import annotations

import binascii

from orrery.apiserver import EncryptionKey, EncryptionRule, Provider
from orrery.apiserver.storage.encryption import AESCBC, AESGCM_, BOX_KEY_BYTES, IDENTITY, KEY_BYTES, SECRETBOX
from orrery.cluster.document import ConfigError, Field, read_documents
from orrery.cluster.named_files import NamedFiles
from orrery.machinery.portable import strict_base64

API_VERSION = "apiserver.config.k8s.io/v1"
KIND = "EncryptionConfiguration"

_NOT_HERE = {
    "kms": "needs a key service, which is not simulated; use aesgcm, aescbc or secretbox",
}


def encryption_file(flag: Field, files: NamedFiles) -> tuple[EncryptionRule, ...]:
    """The rules in the file that the flag names. Raises ConfigError."""
    text = files.text(flag)
    try:
        document = next(iter(read_documents(text)), Field({}, 1))
        document.need("apiVersion", API_VERSION).choice(API_VERSION)
        document.need("kind", KIND).choice(KIND)
        return encryption_rules(document)
    except ConfigError as error:
        raise flag.error(f"in {flag.value}, {error}") from None


def encryption_rules(document: Field) -> tuple[EncryptionRule, ...]:
    """The rules in the document. Raises ConfigError with the position and how to fix it."""
    document.get("apiVersion")
    document.get("kind")
    listed = document.need("resources", "[{resources: [secrets], providers: [{identity: {}}]}]")
    document.done()
    rules = tuple(_rule(item) for item in listed.list())
    if not rules:
        raise listed.error("is empty; list at least one resource with its providers")
    return rules


def _rule(item: Field) -> EncryptionRule:
    named = item.need("resources", "[secrets]")
    providers = item.need("providers", "[{identity: {}}]")
    item.done()
    resources = tuple(one.text() for one in named.list())
    if not resources:
        raise named.error("is empty; for example, write [secrets]")
    chain = tuple(_provider(one) for one in providers.list())
    if not chain:
        raise providers.error("is empty; add at least one provider, because the first one is used for writing")
    return EncryptionRule(resources, chain)


def _provider(item: Field) -> Provider:
    kinds = dict(item.items())
    if len(kinds) != 1:
        raise item.error("must specify exactly one provider, such as {identity: {}}")
    ((kind, content),) = kinds.items()
    if kind in _NOT_HERE:
        raise item.error(f"{kind} {_NOT_HERE[kind]}")
    if kind == IDENTITY:
        return Provider(IDENTITY)
    if kind not in (AESCBC, AESGCM_, SECRETBOX):
        raise item.error(f"{kind} is not a provider; use aescbc, aesgcm, secretbox or identity")
    listed = content.need("keys", "[{name: key1, secret: BASE64}]")
    content.done()
    keys = tuple(_key(one, kind) for one in listed.list())
    if not keys:
        raise listed.error("is empty; add at least one key, because the first one is used for encryption")
    names = [key.name for key in keys]
    for name in names:
        if names.count(name) > 1:
            raise listed.error(f"two keys are called {name}; give each a unique name")
    return Provider(kind, keys)


def _key(item: Field, kind: str) -> EncryptionKey:
    name, secret = item.need("name", "key1"), item.need("secret", "the output of: head -c 32 /dev/urandom | base64")
    item.done()
    if not name.text() or ":" in name.text():
        raise name.error("is not a valid name for a key: it must not be empty or contain a colon")
    try:
        raw = strict_base64(secret.text())
    except (binascii.Error, ValueError):
        raise secret.error("is not base64; write the output of: head -c 32 /dev/urandom | base64") from None
    if kind == SECRETBOX and len(raw) != BOX_KEY_BYTES:
        raise secret.error(f"has {len(raw)} bytes; a secretbox key must have {BOX_KEY_BYTES}")
    if len(raw) not in KEY_BYTES:
        raise secret.error(f"has {len(raw)} bytes; an AES key must have 16, 24 or 32")
    return EncryptionKey(name.text(), secret.text())
