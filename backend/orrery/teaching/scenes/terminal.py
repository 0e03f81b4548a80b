"""Terminals in which a scene types commands. Each is kept under a note, where the scene finds its output."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from orrery.records.figures import Line, Listing
from orrery.teaching.pictures.things import shortened
from orrery.teaching.scenes.scene import Do, SceneRun, Wait
from orrery.terminal import PromptKind

SHOWN_LINES, SHOWN_COLUMNS = 12, 100
_CREDENTIALS = re.compile(r"( --(endpoints|cacert|cert|key)=\S+){3,}")
_COLOURS = re.compile(r"\x1b\[[0-9;]*m")


@dataclass(slots=True)
class Screen:
    """One terminal. `busy`: the command is still running."""

    host: str
    line: str
    session: int = 0
    text: str = ""
    busy: bool = False

    def on_output(self, text: str) -> None:
        self.text += _COLOURS.sub("", text)

    def on_prompt(self, kind: PromptKind, text: str) -> None:
        self.busy = kind == "busy"


def type_line(run: SceneRun, note: str, line: str, *, host: str = "", shares_home: bool = False) -> None:
    """Types a line in a new terminal. Unless it `shares_home`, it neither sees nor changes the files of people."""
    screen = Screen(host, line)
    run.notes[note] = screen
    screen.session = run.terminal.open(screen, host=host, shares_home=shares_home, keeps_others=True)
    run.terminal.type(screen.session, line, columns=120, language="en")


def typed(lines: Mapping[str, str]) -> Callable[[str], tuple[Do, Wait]]:
    """Gives the steps that type the line with a note, and wait until its command has finished."""
    return lambda note: (
        Do(lines[note], lambda run: type_line(run, note, lines[note])),
        Wait("it is answered", lambda run: finished(run, note)),
    )


def output(run: SceneRun, note: str) -> str:
    """What the terminal has printed so far."""
    screen: Screen = run.notes[note]
    return screen.text


def listing(
    run: SceneRun, note: str, marked: tuple[str, ...] = (), only: str = "", last: int = 0, width: int = SHOWN_COLUMNS
) -> Listing:
    """A command and the end of its output, to be read from the back of a room."""
    screen: Screen = run.notes[note]
    lines = [line.rstrip() for line in screen.text.splitlines() if line.strip() and re.search(only, line)][-last:]
    if len(lines) > SHOWN_LINES:
        lines = ["…", *lines[1 - SHOWN_LINES :]]
    return Listing(
        command=shortened(_CREDENTIALS.sub(" …", screen.line), SHOWN_COLUMNS), marked=marked,
        lines=tuple(Line(text=_around(line, marked, width)) for line in lines),
    )


def _around(line: str, marked: tuple[str, ...], width: int) -> str:
    """A long line is cut so that its first marked word stays."""
    ends = [(line.find(word), line.find(word) + len(word)) for word in marked if word in line]
    start, end = min(ends, default=(0, 0))
    return shortened(line if end < width else f"…{line[start:]}", width)


def finished(run: SceneRun, note: str) -> bool:
    """Whether the command has finished."""
    screen: Screen = run.notes[note]
    return not screen.busy


def interrupt(run: SceneRun, *notes: str) -> None:
    """Presses Ctrl-C in the terminal."""
    for note in notes:
        run.terminal.interrupt(run.notes[note].session)


def close(run: SceneRun, *notes: str) -> None:
    for note in notes:
        run.terminal.close(run.notes[note].session)
