"""Progress on stderr: in a terminal one line that is rewritten, elsewhere a line every few seconds."""

import sys
import time

import click

_TERMINAL_EVERY_S = 0.2
_ELSEWHERE_EVERY_S = 5.0


class Progress:
    """Prints progress at a readable rate. Used as a context manager, which clears the line of a terminal at the end."""

    def __init__(self) -> None:
        self._terminal = sys.stderr.isatty()
        self._every_s = _TERMINAL_EVERY_S if self._terminal else _ELSEWHERE_EVERY_S
        self._last_s = time.monotonic()
        self._showing = False

    def __enter__(self) -> Progress:
        return self

    def __exit__(self, *_: object) -> None:
        if self._showing:
            click.echo("\r\x1b[K", nl=False, err=True)
            self._showing = False

    def is_due(self) -> bool:
        """Whether it is time for another line."""
        return time.monotonic() - self._last_s >= self._every_s

    def say(self, text: str) -> None:
        """Shows a line, which the next one replaces."""
        self._last_s = time.monotonic()
        if self._terminal:
            click.echo(f"\r\x1b[K{text}", nl=False, err=True)
            self._showing = True
        else:
            click.echo(text, err=True)

    def tell(self, text: str) -> None:
        """Shows a line that stays."""
        self.__exit__()
        click.echo(text, err=True)
