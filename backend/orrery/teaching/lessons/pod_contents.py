"""What is inside the Pods of an app: the variables `logs` and `files` of conditions."""

from collections.abc import Iterator
from itertools import islice

from orrery.machinery.objects import Document, dig, uid_of
from orrery.node.containerd.log import Log
from orrery.node.containerd.machine import Machine
from orrery.teaching.scenes import state
from orrery.teaching.scenes.scene import SceneRun

LAST_LINES, LONGEST_LINE = 20, 500


def last_lines(run: SceneRun, pods: list[Document]) -> list[str]:
    """The last lines of each container that a Pod's status names, also if it has ended."""
    found: list[str] = []
    for pod, machine in _on_machines(run, pods):
        for status in dig(pod, "status", "containerStatuses", default=()):
            log = machine.log_of(status.get("containerID", "").rpartition("/")[2])
            found += _end_of(log) if log is not None else ()
    return found


def file_text(run: SceneRun, pods: list[Document], path: str) -> str:
    """Reads a file in the first running container that can; empty if none can."""
    containers = (each for pod, machine in _on_machines(run, pods) for each in machine.observed_in(uid_of(pod)))
    return next(filter(None, (each.files.read(path) for each in containers)), "")


def _on_machines(run: SceneRun, pods: list[Document]) -> Iterator[tuple[Document, Machine]]:
    for pod in pods:
        node = run.cluster.pods.nodes.get(state.node_of(pod))
        if node is not None and node.machine.host.up:
            yield pod, node.machine


def _end_of(log: Log) -> list[str]:
    """The end of a log. `Log.lines` would change that of a container that has ended."""
    written = log.written if log.process is None else log.process.output
    return [line[:LONGEST_LINE] for _, line in islice(reversed(written), LAST_LINES)][::-1]
