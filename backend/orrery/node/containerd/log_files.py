"""The logs of a machine's containers as files in /var/log, where logging agents read them."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from functools import partial
from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.portable import gzipped, utc_time
from orrery.machinery.time import format_time
from orrery.machinery.workloads.runtimes import DOCKER, kind_on
from orrery.node.containerd.log import Log
from orrery.userland.files.folders import LiveFolder

if TYPE_CHECKING:
    from orrery.node.containerd.running import Running


class LogFiles:
    """The log of each container by its ID. Its files are shown once the node has a folder."""

    def __init__(self) -> None:
        self._logs: dict[str, tuple[Log, tuple[str, ...]]] = {}
        self._shown: dict[str, tuple[str, ...]] = {}  # the paths of each log's files
        self._root: LiveFolder | None = None

    def get(self, container_id: str) -> Log | None:
        return self._logs[container_id][0] if container_id in self._logs else None

    def add(self, running: Running) -> None:
        """The log of a container that starts. A sandbox has no files."""
        launch, attempt = running.launch, running.interior.attempt
        paths = log_paths(launch.namespace, launch.pod, running.pod_uid, launch.container, attempt, running.id)
        self.keep(running.id, running.log, paths if launch.container else ())

    def keep(self, container_id: str, log: Log, paths: tuple[str, ...]) -> None:
        self._logs[container_id] = log, paths
        self._show(container_id)

    def remove(self, container_id: str) -> None:
        log, _ = self._logs.pop(container_id, (None, ()))
        if log is not None:
            log.on_rotation = None
        self._hide(container_id)

    def show_in(self, root: LiveFolder) -> None:
        """From now on the files are in the node's root folder."""
        self._root = root
        for container_id in self._logs:
            self._show(container_id)

    def _show(self, container_id: str) -> None:
        log, paths = self._logs[container_id]
        if self._root is None or not paths:
            return
        self._hide(container_id)
        files = dict.fromkeys(paths, lambda: _text(log, log.lines())) | _rotated_files(log, paths[0])
        self._root.update(dict.fromkeys(files, ""))
        self._root.live.update(files)
        self._shown[container_id] = tuple(files)
        log.on_rotation = partial(self._show, container_id)

    def _hide(self, container_id: str) -> None:
        if self._root is not None:
            for path in self._shown.pop(container_id, ()):
                self._root.pop(path, None)
                self._root.live.pop(path, None)


def log_paths(namespace: str, pod: str, uid: str, container: str, attempt: int, container_id: str) -> tuple[str, str]:
    return (
        f"/var/log/pods/{namespace}_{pod}_{uid}/{container}/{attempt}.log",
        f"/var/log/containers/{pod}_{namespace}_{container}-{container_id}.log",
    )


def _rotated_files(log: Log, path: str) -> dict[str, Callable[[], str]]:
    """The older files, named after the second of their rotation. All but the newest of them are compressed."""
    files: dict[str, Callable[[], str]] = {}
    for first_ns, end_ns, _ in reversed(log.rotated):
        name = f"{path}.{utc_time(end_ns // SECOND):%Y%m%d-%H%M%S}{'.gz' if files else ''}"
        files[name] = partial(_rotated_text, log, first_ns, end_ns, compressed=bool(files))
    return files


def _rotated_text(log: Log, first_ns: int, end_ns: int, *, compressed: bool) -> str:
    text = _text(log, (entry for entry in log.written if first_ns <= entry[0] < end_ns))
    return text_of(gzipped(bytes_of(text))) if compressed else text


def _text(log: Log, lines: Iterable[tuple[int, str]]) -> str:
    """In the format of CRI: time, stream, F for a full line, and the line. Docker writes JSON."""
    entries = [(precise_time(at_ns), stream, line) for at_ns, stream, line in log.with_streams(lines)]
    if kind_on(log.host) is DOCKER:
        documents = ({"log": f"{line}\n", "stream": stream, "time": time} for time, stream, line in entries)
        return "".join(f"{json.dumps(each, ensure_ascii=False, separators=(',', ':'))}\n" for each in documents)
    return "".join(f"{time} {stream} F {line}\n" for time, stream, line in entries)


def precise_time(at_ns: int) -> str:
    """A time with nanoseconds, as runtimes write it."""
    return f"{format_time(at_ns)[:-1]}.{at_ns % SECOND:09d}Z"
