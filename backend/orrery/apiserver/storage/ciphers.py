"""The ciphers of encryption at rest. A value that cannot be decrypted raises Unreadable with Kubernetes' message."""

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers import Cipher
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.ciphers.algorithms import AES
from cryptography.hazmat.primitives.ciphers.modes import CBC
from cryptography.hazmat.primitives.padding import PKCS7
from nacl.exceptions import CryptoError
from nacl.secret import SecretBox

from orrery.apiserver.storage.encryption import AESCBC, NONCE_BYTES, SECRETBOX, Unreadable

BLOCK_BYTES = 16


def encrypted(kind: str, secret: bytes, nonce: bytes, plain: bytes, path: str) -> bytes:
    """`path`: the value's key in etcd."""
    if kind == SECRETBOX:
        return bytes(SecretBox(secret).encrypt(plain, nonce).ciphertext)
    if kind != AESCBC:
        return AESGCM(secret).encrypt(nonce, plain, path.encode())
    padder = PKCS7(AES.block_size).padder()
    encryptor = Cipher(AES(secret), CBC(nonce)).encryptor()
    return encryptor.update(padder.update(plain) + padder.finalize()) + encryptor.finalize()


def decrypted(kind: str, secret: bytes, data: bytes, path: str) -> bytes:
    """`data` begins with the nonce."""
    nonce, rest = data[: NONCE_BYTES[kind]], data[NONCE_BYTES[kind] :]
    if len(nonce) < NONCE_BYTES[kind] or (kind == SECRETBOX and len(rest) < SecretBox.MACBYTES):
        raise Unreadable("the stored data was shorter than the required size")
    if kind == AESCBC:
        return _from_cbc(secret, nonce, rest)
    try:
        if kind == SECRETBOX:
            return SecretBox(secret).decrypt(rest, nonce)
        return AESGCM(secret).decrypt(nonce, rest, path.encode())
    except CryptoError:
        raise Unreadable("output array was not large enough for encryption") from None
    except InvalidTag:
        raise Unreadable("cipher: message authentication failed") from None


def _from_cbc(secret: bytes, iv: bytes, data: bytes) -> bytes:
    if not data or len(data) % BLOCK_BYTES:
        raise Unreadable("the stored data is not a multiple of the block size")
    decryptor = Cipher(AES(secret), CBC(iv)).decryptor()
    unpadder = PKCS7(AES.block_size).unpadder()
    try:
        return unpadder.update(decryptor.update(data) + decryptor.finalize()) + unpadder.finalize()
    except ValueError:
        raise Unreadable("invalid padding on input") from None
