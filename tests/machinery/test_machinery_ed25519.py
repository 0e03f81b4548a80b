"""Ed25519 in plain Python agrees with ``cryptography``."""

import hashlib

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, load_der_private_key

from orrery.machinery.pki import ed25519, plain


@pytest.mark.parametrize("name", ["a", "b", "c", "d"])
def test_a_request_is_the_one_that_the_library_makes(name: str) -> None:
    seed = hashlib.sha256(name.encode()).digest()
    key = load_der_private_key(ed25519.private_key_info(seed), None)
    wanted = x509.CertificateSigningRequestBuilder().subject_name(x509.Name([])).sign(key, None)  # type: ignore[arg-type]
    request = ed25519.request(seed)
    assert request == wanted.public_bytes(Encoding.DER)
    _, public = plain.read_request(request)
    assert plain.is_request_signed(request, public)
    for place in (-64, -20):  # in each half of the signature
        changed = bytearray(request)
        changed[place] ^= 1
        assert not plain.is_request_signed(bytes(changed), public)
