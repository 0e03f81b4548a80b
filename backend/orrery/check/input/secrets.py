"""The values of Secrets, and the placeholders that stand in for them and for other values."""

import base64
import binascii
import re
from collections.abc import Iterator, Mapping

from orrery.machinery.objects import Object

PLACEHOLDER = "placeholder"
NUMBERED = re.compile(rf"{PLACEHOLDER}\d+")
_JSON_KEYS = (".dockerconfigjson", ".dockercfg")


def values_of(secret: Object) -> Iterator[tuple[str, str]]:
    """Yields the keys of a Secret, with their decoded values."""
    for field in ("data", "stringData"):
        for key, value in secret[field].items() if isinstance(secret.get(field), dict) else ():
            try:
                yield key, base64.b64decode(str(value)).decode(errors="replace") if field == "data" else str(value)
            except (binascii.Error, ValueError):
                yield key, str(value)


def secret_data(placeholders: Mapping[str, str]) -> dict[str, str]:
    """Returns the `data` of a Secret with these placeholders. A key that must hold JSON gets an empty object."""
    texts = {key: "{}" if key in _JSON_KEYS else text for key, text in placeholders.items()}
    return {key: base64.b64encode(text.encode()).decode() for key, text in texts.items()}
