"""The `CipherEngine` in plain Python: AES (FIPS 197), CBC and GCM (SP 800-38A and D), XSalsa20 and Poly1305.

It does not run in constant time, so it must protect nothing outside the simulation.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache, reduce
from operator import xor
from struct import pack, unpack
from typing import NamedTuple

_BLOCK = 16  # bytes, also of a tag
_WORD = 0xFFFFFFFF


def _blocks(data: bytes) -> Iterator[bytes]:
    return (data[at : at + _BLOCK] for at in range(0, len(data), _BLOCK))


def _masked(data: bytes, stream: bytes) -> bytes:
    return (int.from_bytes(data) ^ int.from_bytes(stream[: len(data)])).to_bytes(len(data))


def _sums(bits: Sequence[int]) -> list[int]:
    """A linear function's value for each byte, from its values for the eight bits, the lowest first."""
    table = [0]
    for bit in bits:
        table += [value ^ bit for value in table]
    return table


# -- AES; a block is one number


def _doubles(value: int, count: int) -> list[int]:
    """The value times 1, x, x², ... in the field of AES."""
    values = [value]
    while len(values) < count:
        values.append(values[-1] << 1 ^ (0x11B if values[-1] & 0x80 else 0))
    return values


def _substitutions() -> bytes:
    """The S-box: the inverse in the field, then an affine map."""
    powers, times_three = [1], _sums(_doubles(3, 8))
    while len(powers) < 255:
        powers.append(times_three[powers[-1]])
    inverses = {power: powers[-exponent] for exponent, power in enumerate(powers)}
    affine = _sums([(0x1F1F << bit) >> 8 & 0xFF for bit in range(8)])
    return bytes(affine[inverses.get(byte, 0)] ^ 0x63 for byte in range(256))


_SBOX = _substitutions()
_MIX, _UNMIX = (2, 1, 1, 3), (14, 9, 13, 11)  # the first columns of the matrices of MixColumns and its inverse

_Tables = list[list[int]]  # for each place in a block and each byte: what it adds to the result


class _Direction(NamedTuple):
    rounds: list[_Tables]
    keys: list[int]  # one more than rounds

    def apply(self, block: int) -> int:
        block ^= self.keys[0]
        for tables, key in zip(self.rounds, self.keys[1:], strict=True):
            block = _looked_up(tables, block) ^ key
        return block


def _looked_up(tables: _Tables, block: int) -> int:
    return reduce(xor, map(list.__getitem__, tables, block.to_bytes(_BLOCK), strict=False))


@lru_cache
def _round(box: bytes, shift: int, mix: tuple[int, ...]) -> _Tables:
    """SubBytes, ShiftRows (to the left by `shift` columns for each row) and MixColumns."""
    products, tables = [_sums(_doubles(factor, 8)) for factor in mix], []
    columns = [[int.from_bytes(products[to - row][byte] for to in range(4)) for byte in box] for row in range(4)]
    for place in range(_BLOCK):
        column, row = divmod(place, 4)
        tables.append([word << 32 * (3 - (column - shift * row) % 4) for word in columns[row]])
    return tables


def _round_keys(secret: bytes) -> list[int]:
    words, length = [secret[at : at + 4] for at in range(0, len(secret), 4)], len(secret) // 4
    constants = _doubles(1, 10)
    for index in range(length, 4 * (length + 7)):
        word = words[-1]
        if index % length == 0:
            word = _masked((word[1:] + word[:1]).translate(_SBOX), bytes([constants[index // length - 1], 0, 0, 0]))
        elif length > 6 and index % length == 4:
            word = word.translate(_SBOX)
        words.append(_masked(word, words[-length]))
    return [int.from_bytes(block) for block in _blocks(b"".join(words))]


@lru_cache(maxsize=16)
def _cipher(secret: bytes) -> _Direction:
    keys = _round_keys(secret)
    return _Direction([_round(_SBOX, 1, _MIX)] * (len(keys) - 2) + [_round(_SBOX, 1, (1, 0, 0, 0))], keys)


@lru_cache(maxsize=16)
def _inverse_cipher(secret: bytes) -> _Direction:
    """The standard's "equivalent inverse cipher"."""
    first, *middle, last = reversed(_round_keys(secret))
    box, unmix = bytes.maketrans(_SBOX, bytes(range(256))), _round(bytes(range(256)), 0, _UNMIX)
    keys = [first, *(_looked_up(unmix, key) for key in middle), last]
    return _Direction([_round(box, -1, _UNMIX)] * len(middle) + [_round(box, -1, (1, 0, 0, 0))], keys)


def encrypt_cbc(secret: bytes, iv: bytes, plain: bytes) -> bytes:
    cipher, chain = _cipher(secret), [int.from_bytes(iv)]
    for block in _blocks(plain):
        chain.append(cipher.apply(chain[-1] ^ int.from_bytes(block)))
    return b"".join(block.to_bytes(_BLOCK) for block in chain[1:])


def decrypt_cbc(secret: bytes, iv: bytes, data: bytes) -> bytes:
    cipher = _inverse_cipher(secret)
    return _masked(b"".join(cipher.apply(int.from_bytes(one)).to_bytes(_BLOCK) for one in _blocks(data)), iv + data)


# -- GCM, with a nonce of 12 bytes


def _counted(secret: bytes, nonce: bytes, first: int, data: bytes) -> bytes:
    cipher, start = _cipher(secret), int.from_bytes(nonce) << 32 | first
    stream = (cipher.apply(start + at // _BLOCK).to_bytes(_BLOCK) for at in range(0, len(data), _BLOCK))
    return _masked(data, b"".join(stream))


@lru_cache(maxsize=16)
def _times_hash_key(secret: bytes) -> _Tables:
    """In the field of GHASH, the highest bit of a block is the coefficient of 1."""
    bits = [_cipher(secret).apply(0)]
    while len(bits) < 128:
        bits.append(bits[-1] >> 1 ^ (0xE1 << 120 if bits[-1] & 1 else 0))
    return [_sums(bits[at : at + 8][::-1]) for at in range(0, 128, 8)]


def _gcm_tag(secret: bytes, nonce: bytes, data: bytes, associated: bytes) -> bytes:
    tables, total = _times_hash_key(secret), 0
    for block in (*_blocks(associated), *_blocks(data), pack(">2Q", 8 * len(associated), 8 * len(data))):
        total = _looked_up(tables, total ^ int.from_bytes(block.ljust(_BLOCK, b"\0")))
    return _counted(secret, nonce, 1, total.to_bytes(_BLOCK))


def seal_gcm(secret: bytes, nonce: bytes, plain: bytes, associated: bytes) -> bytes:
    data = _counted(secret, nonce, 2, plain)
    return data + _gcm_tag(secret, nonce, data, associated)


def open_gcm(secret: bytes, nonce: bytes, data: bytes, associated: bytes) -> bytes | None:
    data, tag = data[:-_BLOCK], data[-_BLOCK:]
    return _counted(secret, nonce, 2, data) if tag == _gcm_tag(secret, nonce, data, associated) else None


# -- secretbox

_COLUMNS = ((0, 4, 8, 12), (5, 9, 13, 1), (10, 14, 2, 6), (15, 3, 7, 11))
_ROWS = ((0, 1, 2, 3), (5, 6, 7, 4), (10, 11, 8, 9), (15, 12, 13, 14))
_DOUBLE_ROUND = [  # the word that changes, the two that are added, and the rotation
    (words[(step + 1) % 4], words[step], words[step - 1], rotation)
    for words in _COLUMNS + _ROWS
    for step, rotation in enumerate((7, 9, 13, 18))
]
_TAG_KEY = 32  # the first bytes of the stream are the key of Poly1305


def _salsa(secret: bytes, position: bytes) -> tuple[Sequence[int], list[int]]:
    """The words before and after the twenty rounds."""
    before = unpack("<16I", b"expa%bnd 3%b2-by%bte k" % (secret[:16], position, secret[16:]))
    words = [*before]
    for target, one, other, rotation in _DOUBLE_ROUND * 10:
        total = (words[one] + words[other]) & _WORD
        words[target] ^= (total << rotation & _WORD) | total >> (32 - rotation)
    return before, words


def _xsalsa(secret: bytes, nonce: bytes, size: int) -> tuple[bytes, bytes]:
    """The key of the tag, and the stream for so many bytes."""
    _, words = _salsa(secret, nonce[:16])
    subkey, stream = pack("<8I", *words[::5], *words[6:10]), bytearray()
    while len(stream) < _TAG_KEY + size:
        before, after = _salsa(subkey, nonce[16:] + pack("<Q", len(stream) // 64))
        stream += pack("<16I", *((one + other) & _WORD for one, other in zip(before, after, strict=True)))
    return bytes(stream[:_TAG_KEY]), bytes(stream[_TAG_KEY:])


def _poly1305(key: bytes, data: bytes) -> bytes:
    factor, total = int.from_bytes(key[:16], "little") & 0x0FFFFFFC_0FFFFFFC_0FFFFFFC_0FFFFFFF, 0
    for block in _blocks(data):
        total = (total + int.from_bytes(block + b"\1", "little")) * factor % (2**130 - 5)
    return ((total + int.from_bytes(key[16:], "little")) % 2**128).to_bytes(_BLOCK, "little")


def seal_box(secret: bytes, nonce: bytes, plain: bytes) -> bytes:
    key, stream = _xsalsa(secret, nonce, len(plain))
    data = _masked(plain, stream)
    return _poly1305(key, data) + data


def open_box(secret: bytes, nonce: bytes, data: bytes) -> bytes | None:
    tag, data = data[:_BLOCK], data[_BLOCK:]
    key, stream = _xsalsa(secret, nonce, len(data))
    return _masked(data, stream) if tag == _poly1305(key, data) else None
