"""A cache for functions of texts that people can write, and so make as long as they like."""

from collections.abc import Callable
from functools import lru_cache, wraps
from typing import Any, cast

RESULTS_KEPT = 4096  # of one function
LONGEST = 1000  # characters of all arguments together


def kept_for_short_texts[F: Callable[..., object]](function: F) -> F:
    """Keeps the latest results of a pure function whose arguments are all texts. Nobody may change a result."""
    kept = lru_cache(RESULTS_KEPT)(function)

    @wraps(function)
    def call(*texts: str, **named: str) -> Any:
        return function(*texts, **named) if named or sum(map(len, texts)) > LONGEST else kept(*texts)

    return cast("F", call)
