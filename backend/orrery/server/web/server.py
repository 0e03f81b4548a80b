"""Serves the page and the gateways for Kubernetes and etcd clients; runs are processes of their own."""

import asyncio
import logging
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from orrery.cluster import ClusterConfig
from orrery.run.documents import RunDocument
from orrery.run.pace.controller import Mode
from orrery.server.branches.first_process import FirstProcess
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_process import RunProcesses
from orrery.server.branches.run_store import MAX_BYTES, RunStore
from orrery.server.classroom.class_folder import ClassFolder
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.students.attempt_branches import student_in
from orrery.server.classroom.students.browsers import BrowserAttempts
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.settling import AttemptSettler
from orrery.server.classroom.teaching import ClassroomFile
from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.people import People
from orrery.server.web.access.public_url import PublicUrl
from orrery.server.web.app import create_api
from orrery.server.web.entrance import Entrance, WaitingApp, started
from orrery.server.web.etcd.servers import EtcdServers
from orrery.server.web.gateway import Gateway
from orrery.server.web.handlers.manual import add_manual
from orrery.server.web.handlers.openapi import add_openapi
from orrery.server.web.handlers.page import add_page
from orrery.server.web.kubeconfig import for_a_class, kubeconfig, person_name
from orrery.server.web.kubernetes_port import ServerCertificate, certificate_names, kubernetes_server
from orrery.server.web.pki import person_certificate, state_folder
from orrery.server.web.starting_page import StartingPage
from orrery.server.web.unsaved import UnsavedChanges
from orrery.server.web.worker_files import WorkerFiles
from orrery.system.files import remove_folder
from orrery.system.processes import handle_stop_signals
from orrery.teaching.lessons.format import Lesson

CANCELLED_AT_EXIT = "timeout graceful shutdown exceeded"


@dataclass(frozen=True, slots=True)
class ServerOptions:
    """Where to listen, at which names to answer, and the pace at which runs begin. `data`: the folder for runs; None:
    they are deleted when the server stops."""

    host: str = "127.0.0.1"
    port: int = 8000
    kube_port: int = 6443
    etcd_ports: tuple[int, ...] = ()  # of etcd's members, in their order
    pace: Mode = "cinematic"
    etcd_host: str = "127.0.0.1"  # etcd's ports ask for no token
    allowed_hosts: tuple[str, ...] = ()  # names of this server, besides those that it knows
    is_class: bool = False  # people have roles
    data: Path | None = None
    data_most_bytes: int = MAX_BYTES
    checkpoint_memory: int | None = None  # bytes; None: a share of the machine's
    run_memory: int | None = None  # bytes for one run; None: a share of the machine's
    first_process: FirstProcess | None = None  # if one was started before
    new: bool = False  # do not continue a run after a crash
    lessons: tuple[Lesson, ...] = ()  # besides the built-in ones
    public_url: PublicUrl | None = None  # where people open the page, behind a proxy
    worker: WorkerFiles | None = None  # for students' clusters that run in their browsers
    demo: bool = False  # the main run begins with the shop
    opening: RunDocument | None = None  # or with the inputs of this run


class _RealClients:
    """Makes the kubeconfigs of a server's branches, and the gateway that accepts them."""

    def __init__(
        self, manager: RunManager, people: People, options: ServerOptions, certificate: ServerCertificate
    ) -> None:
        self._manager, self._people, self._options, self._certificate = manager, people, options, certificate
        self._secrets = for_a_class(certificate.credentials) if options.is_class else certificate.credentials
        self.hosts = HostNames(options.host, options.allowed_hosts, options.public_url)

    def kubeconfig(self, name: str, branch: str) -> str:
        """Returns the kubeconfig of a branch for a client that has reached this server by this name."""
        address, owner = self.hosts.for_clients(name), self._owner_of(branch)
        self._certificate.cover(address.strip("[]"))
        shown = person_certificate(state_folder(), person_name(branch, owner)) if self._options.is_class else None
        return kubeconfig(f"https://{address}:{self._options.kube_port}", self._secrets, branch, owner, shown)

    def gateway(self, exercises: ExerciseService) -> Gateway:
        return Gateway(
            exercises.for_clients, self._secrets.token, self._owner_of, self._people.shown_credential,
            ca_pem=self._secrets.ca_pem, trusts_clusters=not self._options.is_class,
        )

    def _owner_of(self, branch: str) -> str:
        branches = self._manager.branches
        return self._people.credential_name(branches[branch].owner if branch in branches else student_in(branch) or "")


def _is_worth_logging(record: logging.LogRecord) -> bool:
    """Filters out uvicorn's errors about the requests that it cancels itself when the server stops."""
    error = record.exc_info[1] if record.exc_info else None
    return not isinstance(error, asyncio.CancelledError) and CANCELLED_AT_EXIT not in str(record.msg)


async def serve(
    seed: int, config: ClusterConfig, options: ServerOptions, *, on_ready: Callable[[], object] = lambda: None,
    say: Callable[[str], object] = lambda text: None, on_signal: Callable[[], object] = lambda: None,
    on_secret: Callable[[str], object] = lambda secret: None, processes: RunProcesses | None = None,
    entrance: Entrance | None = None,
) -> None:
    """Boots the cluster and serves until SIGINT or SIGTERM. `say` gets notes for people; `on_signal` is called at once,
    even if the event loop is busy; `on_secret` gets the secret that makes a presenter, and each later one. Raises
    OSError if it cannot listen or write its state, and StoreError if it cannot use the data folder. `entrance`: if the
    ports are open already."""
    if entrance is None:
        entrance = Entrance(StartingPage(has_shop=options.demo))
        members = options.etcd_ports[: len(config.etcd_hosts)]
        await entrance.open(options.host, options.port, options.kube_port, options.etcd_host, members)
    temporary = Path(tempfile.mkdtemp(prefix="orrery-runs-")) if options.data is None else None
    store = RunStore(temporary or options.data or Path(), options.data_most_bytes)
    manager = RunManager(seed, config, store, options.pace, f"{options.host}:{options.port}",
                         options.checkpoint_memory, processes or RunProcesses(options.first_process),
                         options.run_memory, demo=options.demo, opening=options.opening)
    certificate = ServerCertificate(certificate_names(options.host, options.allowed_hosts))
    folder = ClassFolder(
        store.root, options.port, is_class=options.is_class, state=None if temporary else state_folder(), say=say
    )
    people = People(is_class=options.is_class, on_secret=on_secret, file=folder.people)
    classroom = ClassroomFile(folder.lessons)
    lessons = LessonService(manager, LessonLibrary(options.lessons), classroom, has_class=options.is_class)
    exercises = ExerciseService(manager, lessons, in_browsers=options.worker is not None)
    in_browsers = BrowserAttempts(manager, exercises)
    clients = _RealClients(manager, people, options, certificate)
    app = create_api(
        manager, hosts=clients.hosts, people=people, kubeconfig=clients.kubeconfig, lessons=lessons,
        exercise_service=exercises, in_browsers=in_browsers,
    )
    add_page(app, options.worker)
    add_manual(app)
    add_openapi(app)
    gateway = clients.gateway(exercises)
    gateway.check = app.state.guard.locks.check_client
    kube_app = WaitingApp()
    kube = kubernetes_server(kube_app, certificate)
    servers = (entrance.server, kube)
    serving = [entrance.serving, asyncio.ensure_future(kube.serve(entrance.kube_sockets))]
    etcd = EtcdServers(
        lambda: manager.clients_branch, options.etcd_host, options.etcd_ports, say, entrance.etcd_sockets
    )

    def end() -> None:
        logging.getLogger("uvicorn.error").addFilter(_is_worth_logging)
        lessons.stop()
        gateway.close()
        for server in servers:
            server.should_exit = True

    loop = asyncio.get_running_loop()

    def interrupt() -> None:
        on_signal()
        manager.stop()
        loop.call_soon_threadsafe(end)

    restore_signals = handle_stop_signals(interrupt)
    entrance.starting.reach("booting")
    manager.on_shop = partial(entrance.starting.reach, "shop")
    await manager.start(new=options.new)
    if manager.is_continued:
        say(
            "The last server started with this command exited unexpectedly, so its run is being resumed. Use --new to "
            "start a new run.",
        )
    lessons.resume(new=options.new)
    exercises.load()
    unsaved = UnsavedChanges(manager, people, lessons, exercises)
    await etcd.update()
    works = (etcd.run(), exercises.run(), AttemptSettler(manager, exercises).run(), in_browsers.run(), unsaved.run())
    beside = [asyncio.ensure_future(work) for work in works]
    try:
        await started(kube, serving[1])
        entrance.app.open(app)
        kube_app.open(gateway)
        on_ready()
        people.begin()
        done, _ = await asyncio.wait((*beside, *serving), return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        end()
        for task in beside:
            task.cancel()
        await asyncio.gather(*beside, *serving, return_exceptions=True)
        await unsaved.save()
        people.close()
        folder.close()
        manager.close()
        if temporary is not None:
            await asyncio.to_thread(remove_folder, temporary)  # meanwhile, the runs exit and close their files
        restore_signals()
