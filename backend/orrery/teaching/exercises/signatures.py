"""Signs exam hand-ins, and checks their signatures.

A signature is `KEY-ID:HMAC`. It covers every other value in the file, including fields that this release does not know,
but not the file's layout or encoding. It is checked against the file's own JSON, never against a model with defaults,
so that releases can verify each other's files. The canonical form below must never change.
"""

import hashlib
import hmac
import json
from collections.abc import Mapping
from typing import Literal

import orjson

from orrery.run.documents import to_text
from orrery.teaching.exercises.hand_in import HandIn

FIELD = "signature"

Verdict = Literal["verified", "unsigned", "other-key", "edited"]


def signed(hand_in: HandIn, key: bytes) -> HandIn:
    return hand_in.model_copy(update={FIELD: _signature(orjson.loads(to_text(hand_in)), key)})


def verify(document: Mapping[str, object], key: bytes) -> Verdict:
    """Checks the signature in the JSON of a hand-in."""
    found = document.get(FIELD)
    if not found:
        return "unsigned"
    if not str(found).startswith(f"{_id_of(key)}:"):
        return "other-key"
    return "verified" if hmac.compare_digest(_canonical(found), _canonical(_signature(document, key))) else "edited"


def _signature(document: Mapping[str, object], key: bytes) -> str:
    content = {name: value for name, value in document.items() if name != FIELD}
    return f"{_id_of(key)}:{hmac.new(key, _canonical(content), 'sha256').hexdigest()}"


def _canonical(value: object) -> bytes:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=True).encode()


def _id_of(key: bytes) -> str:
    return hashlib.sha256(key).hexdigest()[:8]
