"""An imitated server in its container: what it ignores, and its life as the child of a shell."""

from __future__ import annotations

import re
from collections.abc import Iterator

from orrery.kernel import Event, Task
from orrery.node.containerd.running import Running

_KILLED = 137
MOST_NAMED = 12


def ignored_by(running: Running) -> Iterator[str]:
    """The options, variables and files of a container that its server does not follow."""
    imitation, image, files = running.image.imitation, running.image, running.files
    given = (word.partition("=")[0] for word in running.behaviour.argv if word[:1] == "-" and imitation.options)
    yield from (name for name in given if name not in (*imitation.options, *image.cmd))
    if imitation.unread_variables:
        yield from (name for name in running.launch.environment if re.fullmatch(imitation.unread_variables, name))
    for place in imitation.unread_files:
        found = files.walk(place) if files.exists(place) else ()
        yield from (path for path in found if not files.is_folder(path) and "/.." not in path)


def tell_ignored(running: Running, names: list[str]) -> None:
    """In the log now, and to each client later."""
    shown = [*dict.fromkeys(names)]
    listed = ", ".join(shown[:MOST_NAMED]) + ", …" * (len(shown) > MOST_NAMED)
    running.ignores = f"{running.image.short_name} ignores what is not simulated: {listed}" if shown else ""
    if shown:
        running.log.write_error(f"[orrery] {running.ignores}\n")


class ChildServer:
    """A server that process 1, a shell, has started without `exec`. The container's SIGTERM does not reach it."""

    def __init__(self, running: Running) -> None:
        self.parent = running.behaviour
        self.ended = Event(running.host.kernel)
        self.code = 0
        self.tasks: list[Task] = []
        self._running = running

    def stop(self, signal: str) -> None:
        behaviour, kernel = self._running.behaviour, self._running.host.kernel
        self.code = _KILLED if signal == "KILL" else behaviour.stop_code
        kernel.call_at(kernel.now_ns + (0 if signal == "KILL" else behaviour.stop_ns), self.ended.set)

    def leave(self) -> None:
        """Only the shell is left."""
        running = self._running
        for task in self.tasks:
            task.kill()
        if running.child is self:
            running.behaviour, running.child, running.state = self.parent, None, None
