"""Encoding for the disk: MessagePack."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgpack

_packer = msgpack.Packer()


def pack(value: object) -> bytes:
    packed: bytes = _packer.pack(value)
    return packed


def packer(default: Callable[[Any], object]) -> Callable[[object], bytes]:
    """A packer that calls `default` for values that are not plain, also for tuples and subclasses."""
    pack: Callable[[object], bytes] = msgpack.Packer(default=default, strict_types=True).pack
    return pack


def unpack(data: bytes) -> Any:
    return msgpack.unpackb(data, strict_map_key=False)
