"""Suspends tasks that belong to no process, in the way that a hung process suspends its own."""

from collections.abc import Iterable

from orrery.kernel.host import Host
from orrery.kernel.process import Process
from orrery.kernel.tasks import Task


class Suspension:
    """Until `end`, the tasks belong to a frozen process that the host does not list."""

    def __init__(self, host: Host, tasks: Iterable[Task]) -> None:
        self._holder = Process(host, "suspended", lambda process: process.event().wait(), supervised=False)
        self._holder.frozen = []
        self._tasks = [task for task in tasks if task.process is None]
        for task in self._tasks:
            task.process = self._holder

    def end(self) -> None:
        """Everything that became due meanwhile runs now, in order."""
        for task in self._tasks:
            task.process = None
        for due, argument in self._holder.frozen or ():
            self._holder.kernel.call_soon(due, argument)
        self._holder.frozen = None
