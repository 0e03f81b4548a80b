"""Types into one terminal as a student does, for the check of a chapter or of a worked solution."""

from collections.abc import Callable

from orrery.kernel import MILLISECOND, SECOND
from orrery.run.simulation import Simulation
from orrery.teaching.scenes.terminal import Screen

LOOK_NS = 100 * MILLISECOND
COLUMNS = 120
SHOWN_OF_OUTPUT = 200


class Typist:
    """`between` is called whenever time has passed."""

    def __init__(self, run: Simulation, between: Callable[[], object] = lambda: None) -> None:
        self._run, self._between, self._screen = run, between, Screen("", "")
        self._session = run.terminal.open(self._screen, shares_home=True, editor=lambda _: None, keeps_others=True)

    def take_over(self, session: int) -> None:
        """Continues in somebody else's session, if that still exists."""
        if self._run.terminal.observe(session, self._screen):
            self._session = session

    @property
    def last_words(self) -> str:
        return " ".join(self._screen.text.split())[-SHOWN_OF_OUTPUT:]

    def type(self, text: str, limit_ns: int, is_enough: Callable[[], bool] = lambda: False) -> int | None:
        """Types the lines of a text, and returns the last status. A command that is still running after `limit_ns`, or
        when it `is_enough`, gets Ctrl-C; the status is None then."""
        terminal, self._screen.text = self._run.terminal, ""
        for line in text.strip("\n").split("\n"):
            terminal.type(self._session, line, columns=COLUMNS, language="en")
            if not self.wait(lambda: not self._screen.busy or is_enough(), limit_ns) or self._screen.busy:
                terminal.interrupt(self._session)
                self.wait(lambda: not self._screen.busy, 5 * SECOND)
                return None
        return terminal.status(self._session)

    def wait(self, until: Callable[[], bool], limit_ns: int) -> bool:
        kernel = self._run.kernel
        end_ns = kernel.now_ns + limit_ns
        while not until() and kernel.now_ns < end_ns:
            kernel.run_for(LOOK_NS)
            self._between()
        return until()
