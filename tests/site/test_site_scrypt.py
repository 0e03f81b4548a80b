"""etcd's passwords have the same hashes in a browser."""

import hashlib

import pytest

from orrery.etcd.auth.scrypt import plain_scrypt


@pytest.mark.parametrize(("password", "n", "r"), [(b"", 2, 1), ("비밀".encode(), 16, 8), (b"x" * 100, 4, 3)])
def test_plain_scrypt_equals_the_librarys(password, n, r):
    assert plain_scrypt(password, b"salt", n, r) == hashlib.scrypt(password, salt=b"salt", n=n, r=r, p=1, dklen=32)
