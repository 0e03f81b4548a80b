"""Regular expressions that users write: in Go's syntax, and matched in linear time, so that none can block a run."""

from __future__ import annotations

from functools import lru_cache
from typing import Any


class InvalidPattern(ValueError):
    """A pattern that cannot be parsed, in the words of Go's package ``regexp``."""


class UnsupportedPattern(InvalidPattern):
    """Only in a browser: its replacement for ``re2`` cannot be sure of the result. Matching can raise this too."""


@lru_cache(maxsize=1024)
def compiled(pattern: str) -> Any:
    """The compiled pattern, with ``search`` and ``finditer``. Raises InvalidPattern."""
    import re2  # not needed by most runs

    options = re2.Options()
    options.log_errors = False
    try:
        return re2.compile(pattern, options)
    except UnsupportedPattern:
        raise
    except re2.error as error:
        reason = error.args[0]
        text = reason.decode() if isinstance(reason, bytes) else str(reason)
        raise InvalidPattern(f"error parsing regexp: {text}") from None


def found(pattern: str, text: str) -> bool:
    """Whether a part of the text matches."""
    return compiled(pattern).search(text) is not None
