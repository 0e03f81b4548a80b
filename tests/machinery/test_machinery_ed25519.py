"""Ed25519 in plain Python agrees with ``cryptography``."""

import hashlib

import pytest
from cryptography.hazmat.primitives.serialization import load_der_private_key

from orrery.machinery.pki import ed25519, library, plain


@pytest.mark.parametrize("name", ["a", "b", "c", "d"])
def test_a_request_is_the_one_that_the_library_makes(name: str) -> None:
    seed = hashlib.sha256(name.encode()).digest()
    key = load_der_private_key(ed25519.private_key_info(seed), None)
    assert key.private_bytes_raw() == seed  # type: ignore[union-attr]
    request = plain.ed25519_request(seed)
    assert request == library.ed25519_request(seed)
    _, public = plain.read_request(request)
    assert plain.is_request_signed(request, public)
    for place in (-64, -20):  # in each half of the signature
        changed = bytearray(request)
        changed[place] ^= 1
        assert not plain.is_request_signed(bytes(changed), public)
