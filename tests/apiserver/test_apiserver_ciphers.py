"""The ciphers in plain Python give the same bytes and errors as the libraries."""

import sys
from unittest.mock import patch

import pytest
from cryptography.hazmat.primitives.padding import PKCS7
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.apiserver.storage import ciphers, library_ciphers, plain_ciphers
from orrery.apiserver.storage.encryption import AESCBC, BOX_KEY_BYTES, KEY_BYTES, NONCE_BYTES, SECRETBOX, Unreadable

KINDS = [(kind, size) for kind in NONCE_BYTES for size in ((BOX_KEY_BYTES,) if kind == SECRETBOX else KEY_BYTES)]
VALUES = st.integers(0, 200).flatmap(lambda size: st.binary(min_size=size, max_size=size))


def agreed(function, *arguments):
    """The result or error message, which must be the same with both engines."""
    results = []
    for engine in (library_ciphers, plain_ciphers):
        with patch.object(ciphers, "engine", lambda engine=engine: engine):
            try:
                results.append(function(*arguments))
            except Unreadable as error:
                results.append(str(error))
    assert results[0] == results[1]
    return results[0]


@pytest.mark.parametrize(("kind", "size"), KINDS)
@settings(max_examples=15)
@given(st.binary(min_size=56, max_size=56), VALUES, st.text("/aé", max_size=40), st.integers(0, 1000))
def test_both_engines_write_read_and_refuse_the_same(kind, size, drawn, plain, path, place):
    secret, nonce = drawn[:size], drawn[-NONCE_BYTES[kind] :]
    stored = nonce + agreed(ciphers.encrypted, kind, secret, nonce, plain, path)
    assert agreed(ciphers.decrypted, kind, secret, stored, path) == plain
    place %= len(stored)
    for damaged in (stored[:place], stored[:place] + bytes([stored[place] ^ 1]) + stored[place + 1 :]):
        assert agreed(ciphers.decrypted, kind, secret, damaged, path) != plain or kind == AESCBC
    agreed(ciphers.decrypted, kind, secret, stored, path + "/other")


@pytest.mark.parametrize("kind", NONCE_BYTES)
def test_a_value_of_more_than_256_blocks(kind):
    agreed(ciphers.encrypted, kind, bytes(range(32)), b"\xff" * NONCE_BYTES[kind], bytes(range(256)) * 70, "/key")


@pytest.mark.parametrize("end", [b"\0", b"\1", b"\1\2", b"\2\2", b"\x10" * 15, b"\x10" * 16, b"\x11" * 17])
def test_padding_is_checked_as_the_library_checks_it(end):
    zeros, padded, unpadder = bytes(16), end.rjust(32, b"x"), PKCS7(128).unpadder()
    try:
        expected = unpadder.update(padded) + unpadder.finalize()
    except ValueError:
        expected = "invalid padding on input"
    stored = zeros + library_ciphers.encrypt_cbc(zeros, zeros, padded)
    assert agreed(ciphers.decrypted, AESCBC, zeros, stored, "") == expected


@pytest.mark.parametrize("missing", ["nacl.secret", "cryptography.exceptions"])
def test_plain_python_is_chosen_only_without_a_library(missing, monkeypatch):
    assert ciphers.engine() is library_ciphers
    monkeypatch.delitem(sys.modules, library_ciphers.__name__)
    monkeypatch.setitem(sys.modules, missing, None)
    assert ciphers.engine.__wrapped__() is plain_ciphers
