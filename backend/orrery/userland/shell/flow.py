"""Exceptions for ``exit``, ``return``, ``break`` and similar."""

from __future__ import annotations

SIGINT_CODE, KILLED = 130, 137


class ShellExit(Exception):
    """Raised by the shell's ``exit``."""

    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code % 256


class Abort(ShellExit):
    """An error that ends a script, but only the line of a shell at which a person types."""


class ShellError(ValueError):
    """An invalid expansion, assignment or argument; the message is what a shell prints after its name."""


class Return(Exception):
    """Raised by the shell's ``return``."""

    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code % 256


class Break(Exception):
    """``break``, or with ``again`` ``continue``, for this number of loops."""

    def __init__(self, levels: int = 1, *, again: bool = False) -> None:
        super().__init__(levels)
        self.levels = levels
        self.again = again


class Closed(Exception):
    """The reader of a command's output is gone."""


class NotFound(Exception):
    """The program does not exist."""


class AssumedToWork(Exception):
    """A client has reached a server whose protocol is not simulated. It ends with success, like an unknown program."""
