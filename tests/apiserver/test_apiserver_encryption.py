"""Encryption at rest: what etcd stores, which API servers can decrypt it, and key rotation."""

from __future__ import annotations

import base64
import random
from dataclasses import replace

import pytest
from apiserver_lab import Lab

from orrery.apiserver import EncryptionKey, EncryptionRule, Provider
from orrery.apiserver.storage.encryption import Encryption, Unreadable, encrypted_with
from orrery.machinery.resources import CONFIGMAPS, SECRETS

OLD = EncryptionKey("key1", base64.b64encode(b"o" * 32).decode())
NEW = EncryptionKey("key2", base64.b64encode(b"n" * 32).decode())
IDENTITY = Provider("identity")
KEY = SECRETS.key("default", "db")
PLAIN = b'{"kind":"Secret","data":{"password":"c2VjcmV0"}}'


def encryption(*providers: Provider, resources: tuple[str, ...] = ("secrets",)) -> Encryption:
    return Encryption([EncryptionRule(resources, providers)] if providers else [], random.Random(1).getrandbits)


@pytest.mark.parametrize("kind", ["aescbc", "aesgcm", "secretbox"])
@pytest.mark.parametrize("size", [0, 1, 15, 16, 17, 4096])
def test_encrypted_values_can_be_decrypted_and_hide_the_plain_text(kind: str, size: int) -> None:
    one = encryption(Provider(kind, (OLD,)), IDENTITY)
    plain = b"secret" * size
    stored = one.encrypt(SECRETS, KEY, plain)
    assert stored.startswith(b"k8s:enc:%b:v1:key1:" % kind.encode())
    assert b"secret" not in stored.removeprefix(b"k8s:enc:secretbox:")
    assert one.decrypt(KEY, stored) == (plain, False)
    assert stored != one.encrypt(SECRETS, KEY, plain)  # a new nonce each time
    assert encrypted_with(stored) == f"{kind}, key key1"


def test_decryption_reads_the_format_that_kubernetes_writes() -> None:
    """AES-CBC with a 16-byte IV in front and PKCS#7 padding; the expected bytes were computed with OpenSSL."""
    encrypted = b"k8s:enc:aescbc:v1:key1:" + bytes(16) + bytes.fromhex("e5cf561dce627bf2e1960b40293f6b1e")
    assert encryption(Provider("aescbc", (OLD,))).decrypt(KEY, encrypted) == (b"hello", False)


def test_only_the_resources_of_a_rule_are_encrypted() -> None:
    one = encryption(Provider("aescbc", (OLD,)))
    assert one.encrypt(CONFIGMAPS, CONFIGMAPS.key("default", "x"), PLAIN) == PLAIN
    every = encryption(Provider("aescbc", (OLD,)), resources=("*.*",))
    assert every.encrypt(CONFIGMAPS, CONFIGMAPS.key("default", "x"), PLAIN) != PLAIN


@pytest.mark.parametrize(
    ("reader", "reason"),
    [
        (encryption(), "identity transformer tried to read encrypted data"),
        (encryption(IDENTITY), "no matching prefix found"),
        (encryption(Provider("aesgcm", (OLD,))), "no matching prefix found"),
        (encryption(Provider("secretbox", (OLD,))), "no matching prefix found"),
        (encryption(Provider("aescbc", (NEW,))), "no matching key was found for the provided AES transformer"),
    ],
)
def test_reading_fails_without_the_key(reader: Encryption, reason: str) -> None:
    encrypted = encryption(Provider("aescbc", (OLD,))).encrypt(SECRETS, KEY, PLAIN)
    with pytest.raises(Unreadable, match=reason):
        reader.decrypt(KEY, encrypted)


def test_plain_text_is_unreadable_without_an_identity_provider() -> None:
    with pytest.raises(Unreadable, match="no matching prefix found"):
        encryption(Provider("aescbc", (OLD,))).decrypt(KEY, PLAIN)


def test_a_damaged_or_moved_value_is_detected() -> None:
    gcm = encryption(Provider("aesgcm", (OLD,)))
    stored = gcm.encrypt(SECRETS, KEY, PLAIN)
    for key, value in ((KEY, stored[:-1] + b"\0"), (SECRETS.key("default", "other"), stored)):
        with pytest.raises(Unreadable, match="message authentication failed"):
            gcm.decrypt(key, value)
    cbc = encryption(Provider("aescbc", (OLD,)))
    for broken in (b"k8s:enc:aescbc:v1:key1:short", b"k8s:enc:aescbc:v1:key1:" + bytes(17)):
        with pytest.raises(Unreadable, match="the stored data"):
            cbc.decrypt(KEY, broken)


@pytest.mark.parametrize(
    ("providers", "stale"),
    [
        ((Provider("aescbc", (OLD,)),), False),
        ((Provider("aescbc", (NEW, OLD)),), True),
        ((Provider("aesgcm", (NEW,)), Provider("aescbc", (OLD,))), True),
        ((IDENTITY, Provider("aescbc", (OLD,))), True),
    ],
)
def test_a_value_not_encrypted_with_the_first_key_and_provider_is_stale(
    providers: tuple[Provider, ...], stale: bool
) -> None:
    encrypted = encryption(Provider("aescbc", (OLD,))).encrypt(SECRETS, KEY, PLAIN)
    assert encryption(*providers).decrypt(KEY, encrypted) == (PLAIN, stale)


# -- in the API server


SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "data": {"password": "Z2VoZWlt"}}
ALL = SECRETS.path("default")
ONE = SECRETS.path("default", "db")


def rules(*providers: Provider) -> tuple[EncryptionRule, ...]:
    return (EncryptionRule(("secrets",), providers),)


def stored(lab: Lab, key: str = KEY) -> bytes:
    """The bytes in etcd, by default the Secret's."""
    server = lab.server()

    async def read() -> bytes:
        task = server.process.spawn(server.etcd.range(key.encode()), name="look")
        return bytes((await task.join()).kvs[0].value)

    value: bytes = lab.run(read())
    return value


def restarted(lab: Lab, *providers: Provider) -> None:
    """Restarts the lab's API server with other providers."""
    lab.config = replace(lab.config, encryption=rules(*providers))
    lab.kernel.faults.apply("crash-process", component="cp-1/kube-apiserver")
    lab.kernel.faults.apply("restart-process", component="cp-1/kube-apiserver")
    lab.settle(3)


def password(lab: Lab) -> str:
    found: str = lab.ok("GET", ONE)["data"]["password"]
    return found


def test_a_secret_is_encrypted_in_etcd_and_readable_through_the_api() -> None:
    lab = Lab(encryption=rules(Provider("aescbc", (OLD,)), IDENTITY))
    watch = lab.watch(ALL)
    lab.ok("POST", ALL, SECRET)
    assert stored(lab).startswith(b"k8s:enc:aescbc:v1:key1:") and b"Z2VoZWlt" not in stored(lab)
    assert password(lab) == "Z2VoZWlt"
    assert [item["metadata"]["name"] for item in lab.ok("GET", ALL)["items"]] == ["db"]
    assert watch.take(1) == [("ADDED", "db")]
    changed = {**SECRET, "data": {"password": "YW5kZXJz"}}
    lab.ok("PUT", ONE, changed)
    assert b"YW5kZXJz" not in stored(lab) and password(lab) == "YW5kZXJz"
    lab.ok("DELETE", ONE)
    assert watch.take(2) == [("MODIFIED", "db"), ("DELETED", "db")]


def test_custom_resources_are_encrypted_by_name_or_group() -> None:
    for pattern in ("notes.example.com", "*.example.com", "*.*"):
        lab = Lab(encryption=(EncryptionRule((pattern,), (Provider("aescbc", (OLD,)), IDENTITY)),))
        names = {"plural": "notes", "kind": "Note"}
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        version = {"name": "v1", "served": True, "storage": True, "schema": schema}
        spec = {"group": "example.com", "scope": "Cluster", "names": names, "versions": [version]}
        lab.ok("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
               {"metadata": {"name": "notes.example.com"}, "spec": spec})
        lab.settle(1)
        note = {"apiVersion": "example.com/v1", "kind": "Note", "metadata": {"name": "a"}, "text": "hidden"}
        lab.ok("POST", "/apis/example.com/v1/notes", note)
        assert stored(lab, "/registry/example.com/notes/a").startswith(b"k8s:enc:aescbc:v1:key1:")
        assert lab.ok("GET", "/apis/example.com/v1/notes/a")["text"] == "hidden"


def test_a_key_is_rotated_while_all_secrets_stay_readable() -> None:
    lab = Lab()
    lab.ok("POST", ALL, SECRET)
    assert b"Z2VoZWlt" in stored(lab)
    restarted(lab, Provider("aescbc", (OLD,)), IDENTITY)
    assert password(lab) == "Z2VoZWlt" and b"Z2VoZWlt" in stored(lab)  # still plain text: not written since then
    lab.ok("PUT", ONE, lab.ok("GET", ONE))  # as kubectl replace does
    assert stored(lab).startswith(b"k8s:enc:aescbc:v1:key1:")
    restarted(lab, Provider("aescbc", (NEW, OLD)))
    lab.ok("PUT", ONE, lab.ok("GET", ONE))
    written = stored(lab)
    assert written.startswith(b"k8s:enc:aescbc:v1:key2:")
    lab.ok("PUT", ONE, lab.ok("GET", ONE))
    assert stored(lab) == written  # not stale and not changed, so it is not written
    restarted(lab, Provider("aescbc", (NEW,)))
    assert password(lab) == "Z2VoZWlt"


def test_a_server_without_the_key_reports_an_error_and_serves_other_resources() -> None:
    lab = Lab(encryption=rules(Provider("aescbc", (OLD,))))
    lab.ok("POST", ALL, SECRET)
    restarted(lab, Provider("aescbc", (NEW,)))
    reason = f'unable to transform key "{KEY}": no matching key was found for the provided AES transformer'
    refusal = (500, "InternalError", f"Internal error occurred: {reason}")
    assert lab.fails("GET", ONE) == refusal
    assert lab.fails("GET", ALL) == refusal
    assert lab.fails("GET", ALL, query={"resourceVersion": "0"}) == refusal
    lab.ok("GET", CONFIGMAPS.path("default"))
    restarted(lab, Provider("aescbc", (NEW, OLD)))
    assert password(lab) == "Z2VoZWlt"


def test_secretbox_rejects_damaged_values_and_values_of_other_keys() -> None:
    encrypted = encryption(Provider("secretbox", (OLD,))).encrypt(SECRETS, KEY, PLAIN)
    same_name = EncryptionKey(OLD.name, NEW.secret)
    for reader, stored, reason in (
        (
            Provider("secretbox", (OLD,)),
            encrypted[:-1] + bytes([encrypted[-1] ^ 1]),
            "output array was not large enough",
        ),
        (Provider("secretbox", (same_name,)), encrypted, "output array was not large enough"),
        (Provider("secretbox", (NEW,)), encrypted, "no matching key was found for the provided Secretbox transformer"),
        (Provider("secretbox", (OLD,)), encrypted[:60], "the stored data was shorter than the required size"),
    ):
        with pytest.raises(Unreadable, match=reason):
            encryption(reader).decrypt(KEY, stored)
