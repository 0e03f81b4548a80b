"""The `CipherEngine` that uses ``cryptography`` and ``PyNaCl``."""

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers import Cipher
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.ciphers.algorithms import AES
from cryptography.hazmat.primitives.ciphers.modes import CBC
from nacl.exceptions import CryptoError
from nacl.secret import SecretBox


def encrypt_cbc(secret: bytes, iv: bytes, plain: bytes) -> bytes:
    encryptor = Cipher(AES(secret), CBC(iv)).encryptor()
    return encryptor.update(plain) + encryptor.finalize()


def decrypt_cbc(secret: bytes, iv: bytes, data: bytes) -> bytes:
    decryptor = Cipher(AES(secret), CBC(iv)).decryptor()
    return decryptor.update(data) + decryptor.finalize()


def seal_gcm(secret: bytes, nonce: bytes, plain: bytes, associated: bytes) -> bytes:
    return AESGCM(secret).encrypt(nonce, plain, associated)


def open_gcm(secret: bytes, nonce: bytes, data: bytes, associated: bytes) -> bytes | None:
    try:
        return AESGCM(secret).decrypt(nonce, data, associated)
    except InvalidTag:
        return None


def seal_box(secret: bytes, nonce: bytes, plain: bytes) -> bytes:
    return bytes(SecretBox(secret).encrypt(plain, nonce).ciphertext)


def open_box(secret: bytes, nonce: bytes, data: bytes) -> bytes | None:
    try:
        return SecretBox(secret).decrypt(data, nonce)
    except CryptoError:
        return None
