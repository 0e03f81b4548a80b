"""Refuses the features that are not available on Windows."""

import sys

IS_UNIX = sys.platform != "win32"


class NeedsUnix(Exception):
    """A feature is not available on this system. The message is one sentence with a remedy."""


def require_unix(feature: str) -> None:
    """Raises NeedsUnix on Windows."""
    if not IS_UNIX:
        raise NeedsUnix(f"{feature} is not available on Windows: run Orrery in WSL ('wsl --install') to use it.")
