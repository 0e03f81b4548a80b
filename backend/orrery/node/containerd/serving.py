"""An imitated server in its container: what it ignores, and its life as the child of a shell."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from orrery.kernel import Event, Task
from orrery.machinery.workloads.runtimes import kind_on
from orrery.node.containerd.running import Running
from orrery.node.ignored import SettingsIgnored, ignored_line, shown_names
from orrery.userland.program import PORT_OPTION

_KILLED = 137
_OF_SERVICE = re.compile(r"^\w*(_SERVICE_(HOST|PORT)|_PORT_\d+_[A-Z]+|_PORT=\w+://)")  # the kubelet sets these


def _other_options(argv: tuple[str, ...], followed: tuple[str, ...]) -> Iterator[str]:
    """A short option, such as PostgreSQL's ``-c name=value``, comes with the name that it sets."""
    for word, after in zip(argv, (*argv[1:], ""), strict=True):
        name = word.partition("=")[0]
        if re.match("--?[A-Za-z]", name) and name not in followed and not PORT_OPTION.match(f"{word} {after}"):
            yield f"{name} {after.partition('=')[0]}" if len(word) == 2 and re.match(r"[\w.-]+=", after) else name


def ignored_by(running: Running) -> Iterator[str]:
    """The options, variables and files of a container that its server does not follow. A stand-in follows none, and
    says that by itself."""
    imitation, image, files = running.image.imitation, running.image, running.files
    if imitation.options or (imitation.options is not None and image.described and not image.is_stand_in):
        yield from _other_options(running.behaviour.argv or ("",), (*imitation.options, *image.cmd))
    if imitation.unread_variables:
        variables = running.launch.environment
        given = (name for name, value in variables.items() if not _OF_SERVICE.search(f"{name}={value}"))
        yield from (name for name in given if re.fullmatch(imitation.unread_variables, name))
    for place in imitation.unread_files:
        found = files.walk(place) if files.exists(place) else ()
        yield from (path for path in found if not files.is_folder(path) and "/.." not in path)


def tell_ignored(running: Running, names: Iterable[str]) -> None:
    """Replaces what was named before: in the log and the trace now, and to each client later."""
    shown, launch = shown_names(names), running.launch
    if shown == running.ignored:
        return
    program = "".join(running.behaviour.program[:1]) or running.image.short_name
    running.ignored = shown
    running.ignores = ignored_line(program, shown) if shown else ""
    if shown and running.process is not None:
        running.process.log(f"[orrery] {running.ignores}")
    elif shown:
        running.log.write_error(f"[orrery] {running.ignores}\n")
    if running.image.described and running.image.note:
        running.ignores = running.image.note  # it says more
    running.host.kernel.trace.emit(SettingsIgnored(
        source=f"{running.host.name}/{kind_on(running.host).process}", program=program, names=shown, pod=launch.pod,
        container_id=running.id,
    ))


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
