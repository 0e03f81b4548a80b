"""`orrery serve`."""
from __future__ import annotations

import asyncio
import gc
import threading
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Literal
from urllib.parse import unquote

import click

from orrery.cli.options import (
    MOST_PLACEMENTS,
    PAGE_PORT,
    checked_lesson,
    config_option,
    data_option,
    lessons_option,
    plugin_option,
    ray_option,
    read_config,
    seed_option,
)
from orrery.cli.server_ports import check_ports
from orrery.cli.server_process import exit_now, exit_soon, run_server
from orrery.cli.start_message import own_page, tell_addresses, tell_presenter
from orrery.cli.values import PORT, ByteSize, EtcdPorts, HostName, PageUrl
from orrery.server.branches.first_process import begin as first_process_of_runs
from orrery.system.browsers import open_in_browser
from orrery.system.features import require_unix
from orrery.system.limits import allow_open_files
from orrery.system.processes import handle_stop_signals

if TYPE_CHECKING:
    from orrery.server.remote.machines import ClusterProcesses
    from orrery.server.web.access.public_url import PublicUrl
    from orrery.server.web.server import ServerOptions
    from orrery.server.web.worker_files import WorkerFiles

FILE_DESCRIPTORS = 16_384  # the usual 1,024 are too few for a class with its pages and clients


@click.command()
@config_option
@plugin_option
@seed_option
@click.option("--demo", is_flag=True, help="Start with a small shop and its visitors instead of an empty cluster.")
@click.option("--from", "sources", multiple=True, metavar="PATH",
              help="Start with your own manifests or dump, in any form that 'orrery check' accepts. May be repeated.")
@click.option(
    "--placement", type=click.IntRange(1, MOST_PLACEMENTS), help="With --from: which of the check's Pod placements to "
    "use.  [default: 1]"
)
@click.option("--failure", metavar="NAME",
              help="With --from: the failure to show, such as lose-node/worker-2. The run pauses just as the failure "
              "starts.")
@click.option("--skip", type=click.IntRange(0), default=0, metavar="SECONDS",
              help="With --failure: pause this long after the failure starts.")
@click.option("--class", "is_class", is_flag=True,
              help="Host a class. Others can watch and experiment in their own branches, but only you can change the "
              "main run.")
@click.option("--in-browser", is_flag=True,
              help="With --class: students' clusters run in their own browsers, so that hundreds can take part. The "
              "requirements are the same as for 'orrery site'.")
@lessons_option
@click.option("--host", help="The address to listen on. Use 0.0.0.0 to let other machines connect.  [default: "
              "127.0.0.1; 0.0.0.0 with --class]")
@click.option("--port", type=PORT, metavar="PORT", default=PAGE_PORT, show_default=True, help="The port for the page.")
@click.option("--kube-port", type=PORT, metavar="PORT", default=6443, show_default=True,
              help="The port for the Kubernetes API (https).")
@click.option(
    "--etcd-ports",
    type=EtcdPorts(),
    default="2379,12379,22379,32379,42379,52379,62379",
    show_default=True,
    metavar="PORTS",
    help="The etcd members' ports, in order. A single number starts a consecutive range, and 'off' disables them.",
)
@click.option("--etcd-host", help="The address for the etcd ports, which require no authentication.  [default: local "
              "only]")
@click.option("--allow-host", "allowed_hosts", type=HostName(), multiple=True,
              help="An additional host name for this server. Requests for unknown host names are rejected.")
@click.option("--public-url", type=PageUrl(),
              help="The page's public URL when it is behind a proxy, such as https://example.org/orrery/.")
@click.option("--pace", type=click.Choice(["cinematic", "real-time", "fastest"]), default="cinematic",
              show_default=True, help="The initial pace. You can change it on the page.")
@data_option
@click.option("--no-data", is_flag=True, help="Keep nothing: runs are deleted when the server stops.")
@click.option("--data-limit", type=ByteSize(), default="4Gi", show_default=True,
              help="The disk space limit for runs. When it is exceeded, the oldest recordings that can be rebuilt are "
              "removed. No run is deleted.")
@click.option("--checkpoint-memory", type=ByteSize(), metavar="SIZE",
              help="The memory limit for checkpoints, which let branches start instantly from earlier moments.  "
              "[default: 1Gi, at most a quarter of total memory]")
@click.option("--run-memory", type=ByteSize(), metavar="SIZE",
              help="Stop any run that exceeds this much memory, to protect the others.  [default: a quarter of total "
              "memory, but at least 1Gi or half of total memory, whichever is less]")
@ray_option("Simulate the runs on the Ray cluster at this address.")
@click.option("--new", is_flag=True, help="Start a new run, even after a crash.")
@click.option("--open", "open_page", is_flag=True, help="Open the page in a browser if this machine has a display.")
def command(
    config: Path | None, plugins: tuple[Path, ...], seed: int, is_class: bool, host: str | None, port: int,
    kube_port: int, etcd_ports: tuple[int, ...], etcd_host: str | None, allowed_hosts: tuple[str, ...],
    pace: Literal["cinematic", "real-time", "fastest"], data: Path | None, no_data: bool, data_limit: int,
    run_memory: int | None,
    checkpoint_memory: int | None, ray: str | None, new: bool, open_page: bool, lessons: tuple[Path, ...],
    public_url: PublicUrl | None, in_browser: bool, demo: bool, sources: tuple[str, ...], placement: int | None,
    failure: str | None, skip: int,
) -> None:
    """Start the server, with separate ports for the page, the Kubernetes API and each etcd member.

    The page shows a cluster that has just booted. Real clients work with the same cluster: kubectl with the kubeconfig
    that `orrery kubeconfig` prints, and etcdctl through the etcd members' ports.

    Ctrl-C or SIGTERM stops the server within two seconds, with exit code 0.

    Only this machine can connect, unless --host or --class is given. Without --class, anyone who can open the page can
    change the cluster. The cluster is simulated and cannot reach anything outside.

    With --class the terminal shows a private address for the presenter. Everyone else can watch and create a branch to
    experiment in.

    The server normally starts a new run. After a crash or power cut, however, the same command resumes the interrupted
    run unless you pass --new. Earlier runs stay on disk, and both the page and 'orrery runs' list them.

    At the "cinematic" pace the clock slows down when something happens, so that people can follow along. While no page
    is open, the main branch runs in real time and responds to clients immediately; other branches wait for a client.
    "fastest" runs as fast as the machine allows.
    """
    _check_class(is_class, in_browser)
    _check_sources(sources, placement, failure, skip, has_own_cluster=demo or bool(plugins))
    host = host or ("0.0.0.0" if is_class else "127.0.0.1")
    click.get_current_context().call_on_close(handle_stop_signals(exit_now))  # until there is a run to save
    first_process = None if ray else first_process_of_runs()
    cluster_config = read_config(config, plugins)
    members = etcd_ports[: len(cluster_config.etcd_hosts)]
    check_ports(host, port, kube_port, members)
    opening = None
    if sources:
        from orrery.cli.own_files import opening_of

        opening = opening_of(sources, config, placement or 1, failure, skip)
        cluster_config, members = opening.cluster(), members[:1]
    from orrery.server.web.access.hosts import is_loopback, loopback_for
    from orrery.server.web.entrance import Entrance
    from orrery.server.web.starting_page import StartingPage

    etcd_host, page = etcd_host or loopback_for(host), _OpenOnce(open_page)

    def load_options() -> ServerOptions:
        from orrery.cli.data_folder import usable_data_folder
        from orrery.server.web.server import ServerOptions

        return ServerOptions(
            host, port, kube_port, etcd_ports, pace, etcd_host, allowed_hosts, is_class,
            data=None if no_data else usable_data_folder(data), data_most_bytes=data_limit, new=new,
            run_memory=run_memory, checkpoint_memory=checkpoint_memory, first_process=first_process,
            lessons=tuple(map(checked_lesson, lessons)), public_url=public_url,
            worker=_worker_files() if in_browser else None, demo=demo, opening=opening,
        )

    def ready(options: ServerOptions) -> None:
        tell_addresses(options, len(members))
        if failure:
            moment = f"{skip} s after {failure} begins" if skip else f"where {failure} begins"
            click.echo(f"The run is paused {moment}: press Space on the page to continue.", err=True)

    async def start() -> None:
        entrance = Entrance(StartingPage(has_shop=demo, prefix=unquote(public_url.prefix) if public_url else ""))
        await entrance.open(host, port, kube_port, etcd_host, members)
        if not is_class:
            page.open(own_page(host, port, public_url))
        options = await asyncio.to_thread(load_options)  # it imports the server, while the entrance answers
        from orrery.server.branches.run_store import StoreError
        from orrery.server.web.server import serve

        gc.freeze()
        click.echo("Booting the cluster ...", err=True)
        try:
            await serve(
                seed, cluster_config, options, on_ready=lambda: ready(options), say=partial(click.echo, err=True),
                on_signal=exit_soon, on_secret=lambda secret: page.open(tell_presenter(options, secret)),
                processes=_machines(ray) if ray else None, entrance=entrance,
            )
        except StoreError as error:
            raise click.ClickException(f"{error}.") from None

    allow_open_files(FILE_DESCRIPTORS)
    run_server(start(), logs_actions=is_class or public_url is not None or not is_loopback(host))


def _check_class(is_class: bool, in_browser: bool) -> None:
    if in_browser:
        require_unix("--in-browser")
    if in_browser and not is_class:
        raise click.UsageError("--in-browser is for a class: add --class, or build a site with 'orrery site'.")


def _check_sources(
    sources: tuple[str, ...], placement: int | None, failure: str | None, skip: int, *, has_own_cluster: bool
) -> None:
    if (placement or failure) and not sources:
        raise click.UsageError("--placement and --failure require your own application: add --from PATH.")
    if skip and not failure:
        raise click.UsageError("--skip requires a failure: add --failure NAME.")
    if sources and has_own_cluster:
        raise click.UsageError("--from defines its own cluster: omit --demo and --scheduler-plugin.")


def _worker_files() -> WorkerFiles:
    from orrery.cluster import default_config
    from orrery.run.documents import new_run
    from orrery.server.web.worker_files import WorkerFiles
    from orrery.site.browser.settings import SiteSettings
    from orrery.site.build.parts import SiteError
    from orrery.site.build.worker_files import worker_files

    settings = SiteSettings(run=new_run(1, default_config(), 0))
    try:
        return WorkerFiles(worker_files(settings, lambda text: click.echo(text, err=True)))
    except SiteError as error:
        raise click.ClickException(f"--in-browser: {str(error).rstrip('.')}.") from None


def _machines(address: str) -> ClusterProcesses:
    from orrery.server.remote.machines import ClusterProcesses

    return ClusterProcesses(address)


class _OpenOnce:
    """Opens the page in a browser, if that is wanted, and only the first time."""

    def __init__(self, wanted: bool) -> None:
        self._wanted = wanted

    def open(self, address: str) -> None:
        if self._wanted:
            self._wanted = False
            threading.Thread(target=open_in_browser, args=(address,), name="open the page", daemon=True).start()
