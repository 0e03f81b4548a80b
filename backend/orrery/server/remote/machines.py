"""Runs on the machines of a Ray cluster, for `orrery serve --ray`.

Each machine has one actor (`orrery.server.remote.relay`), which starts with its first run. The runs of a machine that
is lost are replayed on another one, from the files on the server, like runs whose process has ended.
"""

import asyncio
import logging
import secrets
from collections.abc import Callable
from time import monotonic
from typing import Any

from orrery.kernel import localized
from orrery.run.release import release
from orrery.runner.storage.run_folder import RunFolder
from orrery.runner.storage.unsaved_actions import UnsavedActions
from orrery.server.branches.connection import RunLost
from orrery.server.branches.run_process import START_S, ProcessLink, RunProcesses
from orrery.server.remote.cluster import connect, differs
from orrery.server.remote.relay import Relay, RunOutput
from orrery.server.remote.run_files import JOURNAL, pack, write

CLOSED_WITHIN_S = 0.5
AVOIDED_S = 60.0  # for which a machine is only the last choice after it has failed
TAKE_EVERY_S = 0.03  # all runs of a machine share a call, because calls are what costs most
RETRY_S = 10.0  # until files that could not be written are asked for again

log = logging.getLogger("orrery.server.remote")


class RemoteLink(ProcessLink):
    """The connection with a process on another machine."""

    def __init__(self, greet: Callable[[ProcessLink, str], object], machine: RayMachine, number: int) -> None:
        super().__init__(greet)
        self.machine = machine
        self._remote_number = number
        self._loop = asyncio.get_running_loop()
        self._folder: RunFolder | None = None
        self._problem = self._reported_problem = ""  # why the files cannot be written
        self._retry_s = 0.0

    def end(self) -> None:
        if not self._is_ended:
            self._is_ended = True
            self._write(b"")
            self._loop.call_soon(self.connection_lost, None)

    async def open_folder(self, folder: RunFolder) -> str:
        packed = await asyncio.to_thread(pack, folder)
        path = await self.machine.call("open_folder", self._remote_number, packed)
        self._folder = folder
        return str(path)

    def write_files(self, output: RunOutput) -> None:
        """Writes what the process has written to its files. If that fails, they are written later, all of them."""
        if self._folder is None or self._is_ended:
            return
        if output.is_whole or not self._problem:
            try:
                for change in output.files:
                    write(self._folder.path, change)
                self._problem = ""
            except OSError as error:
                self._problem = error.strerror or str(error)
        for change in output.files if self._problem else ():
            if change.name == JOURNAL and change.data:
                self._folder.keep_unsaved(UnsavedActions(change.offset, change.data))

    def take(self, data: bytes) -> None:
        """Takes what the process has said, after its files were written; b"" if it has ended."""
        if self._is_ended:
            return
        try:
            self.data_received(data)
        except Exception as error:  # the other runs of the machine go on
            log.error("A run's message cannot be read.", exc_info=error)
            self._write(b"")
            data = b""
        if not data:
            self.connection_lost(None)
            self._is_ended = True
            return
        if self._problem != self._reported_problem:
            self._reported_problem = self._problem
            self.on_news("problem", self._problem)
        if self._problem and monotonic() >= self._retry_s:
            self._retry_s = monotonic() + RETRY_S
            self.machine.send(self._remote_number, None)

    def _write(self, data: bytes) -> None:
        self.machine.send(self._remote_number, data)


class RayMachine(RunProcesses):
    """One machine of the cluster."""

    def __init__(self, ray: Any, node: dict[str, Any]) -> None:
        super().__init__()
        self.name: str = node["NodeManagerAddress"]
        self.cpus: float = node["Resources"]["CPU"]
        self.is_lost = False
        self._ray = ray
        self._node: str = node["NodeID"]
        self._relay: Any = None
        self._links: dict[int, RemoteLink] = {}
        self._outgoing: list[tuple[int, bytes | None]] = []
        self._sending: asyncio.Task[None] | None = None
        self._receiving: asyncio.Task[None] | None = None

    @property
    def load(self) -> float:
        """The number of runs per CPU."""
        return len(self._links) / self.cpus

    async def start(self) -> ProcessLink:
        if self._relay is None:
            strategy = self._ray.util.scheduling_strategies.NodeAffinitySchedulingStrategy(self._node, soft=False)
            self._relay = self._ray.remote(Relay).options(num_cpus=0, scheduling_strategy=strategy).remote()
        name, known, has_room = await self.call("machine")
        if known != release():
            raise RunLost(differs(name, known))
        if not has_room:
            raise RunLost(localized("no machine has enough memory for another branch: close one first"))
        if self._receiving is None:
            self._receiving = asyncio.ensure_future(self._receive())
        return await super().start()

    async def call(self, method: str, *arguments: Any) -> Any:
        """Calls a method of the machine's relay. Raises RunLost."""
        try:
            return await getattr(self._relay, method).remote(*arguments)
        except self._ray.exceptions.RayTaskError as error:
            raise RunLost(str(error).strip().rpartition("\n")[2]) from None
        except self._ray.exceptions.RayError:
            self._lose()
            raise RunLost(localized(
                "the machine {name} cannot be reached or does not have Orrery installed", name=self.name,
            )) from None

    def send(self, number: int, data: bytes | None) -> None:
        """Sends a message to a process, after the earlier ones (see `Relay.pass_on`)."""
        if self.is_lost:
            return
        self._outgoing.append((number, data))
        if self._sending is None or self._sending.done():
            self._sending = asyncio.get_running_loop().create_task(self._send())

    def close(self) -> None:
        for task in (self._sending, self._receiving):
            if task is not None:
                task.cancel()
        if self._relay is not None and not self.is_lost:
            self.is_lost = True
            self._ray.wait([self._relay.close.remote()], timeout=CLOSED_WITHIN_S)
            self._ray.kill(self._relay)
        super().close()

    async def _execute(self) -> ProcessLink:
        key = secrets.token_urlsafe(16)
        connected = self._expect(key)
        ended = asyncio.ensure_future(self.call("play", key))
        ended.add_done_callback(lambda _: ended.cancelled() or ended.exception())  # it may be that nobody asks for it
        await asyncio.wait((connected, ended), timeout=START_S, return_when=asyncio.FIRST_COMPLETED)
        if not connected.done():
            if ended.done():
                await ended  # raises what is wrong with the machine
            raise RunLost("the run's process did not start")
        return await connected

    async def _send(self) -> None:
        try:
            while self._outgoing:
                messages, self._outgoing = self._outgoing, []
                await self.call("pass_on", messages)
        except RunLost:
            self._lose()

    async def _receive(self) -> None:
        try:
            while True:
                taken: list[RunOutput] = await self.call("take")
                if any(output.files for output in taken):
                    await asyncio.to_thread(self._write_files, taken)
                for output in taken:
                    link = self._links.get(output.connection) or self._connect(output.connection)
                    if not output.data:
                        del self._links[output.connection]
                    link.take(output.data)
                await asyncio.sleep(TAKE_EVERY_S)
        except RunLost as error:
            log.warning("Lost contact with machine %s: %s.", self.name, error)
            self._lose()

    def _write_files(self, taken: list[RunOutput]) -> None:
        for output in taken:
            link = self._links.get(output.connection)
            if link is not None:
                link.write_files(output)

    def _connect(self, number: int) -> RemoteLink:
        link = self._links[number] = RemoteLink(self._welcome, self, number)
        return link

    def _lose(self) -> None:
        """All runs of this machine are lost."""
        self.is_lost = True
        links, self._links = self._links, {}
        for link in links.values():
            link.take(b"")


class ClusterProcesses(RunProcesses):
    """Starts each run on the machine that has the fewest for its CPUs. Raises RemoteError if there is no cluster."""

    def __init__(self, address: str) -> None:
        self._ray = connect(address)
        super().__init__()
        self._machines: dict[str, RayMachine] = {}  # by Ray's id
        self._failed_s: dict[str, float] = {}  # when a run could not be started there

    async def start(self) -> ProcessLink:
        problem = RunLost(localized("the Ray cluster has no machine with a CPU"))
        await self._find()
        for known in sorted(self._machines, key=self._preference):
            machine = self._machines[known]
            try:
                return await machine.start()
            except RunLost as error:
                log.warning("No run can be started on %s: %s.", machine.name, error)
                self._failed_s[known] = monotonic()
                problem = error
        raise problem

    def _preference(self, known: str) -> tuple[bool, float]:
        has_failed = monotonic() - self._failed_s.get(known, -AVOIDED_S) < AVOIDED_S
        return has_failed, self._machines[known].load

    async def resume(self, run: ProcessLink, t_ns: int) -> ProcessLink | None:
        return await run.machine.resume(run, t_ns) if isinstance(run, RemoteLink) else None

    def close(self) -> None:
        for machine in self._machines.values():
            machine.close()
        super().close()

    async def _find(self) -> None:
        """Finds the machines that the cluster has now."""
        nodes = {
            node["NodeID"]: node for node in await asyncio.to_thread(self._ray.nodes)
            if node["Alive"] and node["Resources"].get("CPU")
        }
        for known, machine in list(self._machines.items()):
            if machine.is_lost or known not in nodes:
                del self._machines[known]
                machine.close()
        for known, node in nodes.items():
            if known not in self._machines:
                self._machines[known] = RayMachine(self._ray, node)
        self.machines = max(1, len(nodes))
