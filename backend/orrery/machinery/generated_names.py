"""Patterns for the parts of names that Kubernetes generates."""

import re

from orrery.kernel.randomness import NAME_ALPHABET

SUFFIX, HASH = f"[{NAME_ALPHABET}]{{5}}", "[4-9bcdf]{6,10}"
UID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_GENERATED_END = re.compile(rf"(?:{UID}|{HASH}-{SUFFIX}|{HASH}|{SUFFIX})$")


def stem_of(name: str) -> str:
    """A name without its generated end: "app-" of "app-7d9f8c6b5-4ctwx"."""
    return _GENERATED_END.sub("", name)
