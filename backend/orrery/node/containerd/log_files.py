"""The logs of a machine's containers as files in /var/log, where logging agents read them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.machinery.time import format_time
from orrery.node.containerd.log import Log
from orrery.node.shell.folders import LiveFolder

if TYPE_CHECKING:
    from orrery.node.containerd.running import Running


class LogFiles:
    """The log of each container by its ID. Only the newest file of a log is shown, once the node has a folder."""

    def __init__(self) -> None:
        self._logs: dict[str, tuple[Log, tuple[str, ...]]] = {}
        self._root: LiveFolder | None = None

    def get(self, container_id: str) -> Log | None:
        return self._logs[container_id][0] if container_id in self._logs else None

    def add(self, running: Running) -> None:
        """The log of a container that starts. A sandbox has no files."""
        launch, paths = running.launch, tuple[str, ...]()
        if launch.container:
            folder = f"/var/log/pods/{launch.namespace}_{launch.pod}_{running.pod_uid}/{launch.container}"
            paths = (
                f"{folder}/{running.interior.attempt}.log",
                f"/var/log/containers/{launch.pod}_{launch.namespace}_{launch.container}-{running.id}.log",
            )
        self._logs[running.id] = running.log, paths
        self._show(running.log, paths)

    def remove(self, container_id: str) -> None:
        _, paths = self._logs.pop(container_id, (None, ()))
        if self._root is not None:
            for path in paths:
                self._root.pop(path, None)
                self._root.live.pop(path, None)

    def show_in(self, root: LiveFolder) -> None:
        """From now on the files are in the node's root folder."""
        self._root = root
        for log, paths in self._logs.values():
            self._show(log, paths)

    def _show(self, log: Log, paths: tuple[str, ...]) -> None:
        if self._root is not None:
            self._root.update(dict.fromkeys(paths, ""))
            self._root.live.update(dict.fromkeys(paths, lambda: _text(log)))


def _text(log: Log) -> str:
    """In the format of CRI: time, stream, F for a full line, and the line."""
    return "".join(f"{format_time(at_ns)[:-1]}.{at_ns % SECOND:09d}Z stdout F {line}\n" for at_ns, line in log.lines())
