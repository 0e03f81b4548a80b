"""What `orrery serve` prints when the server is ready."""
from __future__ import annotations

import logging
from typing import TYPE_CHECKING

import click

from orrery.system import features

if TYPE_CHECKING:
    from orrery.server.web.access.public_url import PublicUrl
    from orrery.server.web.server import ServerOptions


def own_page(host: str, port: int, public_url: PublicUrl | None) -> str:
    """Returns the address for this machine's browser."""
    from orrery.server.web.access.hosts import HostNames

    return str(public_url or f"http://{HostNames(host).for_clients('localhost')}:{port}")


def tell_addresses(options: ServerOptions, etcd_members: int) -> None:
    """Prints where the server can be reached, and by whom."""
    from orrery.server.web.access.hosts import HostNames
    from orrery.server.web.access.invitation import invitation

    hosts = HostNames(options.host, options.allowed_hosts)
    here = hosts.for_clients("localhost")
    page = own_page(options.host, options.port, None)
    click.echo(f"Orrery is at {page}, its Kubernetes API at https://{here}:{options.kube_port}.")
    rights = "watch and work in their own branches" if options.is_class else "change anything"
    if options.public_url is not None:
        page = str(options.public_url)
        click.echo(f"Open the page through the proxy, at {page}. Everyone who does can {rights}.", err=True)
    if hosts.is_public and options.public_url is not None:
        click.echo(f"Other machines can also connect to port {options.port}, without the proxy.", err=True)
    elif hosts.is_public:
        offered, advice = invitation(hosts)
        names = options.allowed_hosts or [each.address for each in offered]
        others = " or ".join(f"http://{hosts.for_clients(name)}:{options.port}" for name in names)
        if advice:
            click.echo(f"{advice} Everyone who connects can {rights}.", err=True)
        else:
            click.echo(f"Other machines can connect at {others}. Everyone who does can {rights}.", err=True)
    if options.is_class and options.worker is None:
        remedy = "add --in-browser" if features.IS_UNIX else "use --in-browser in WSL with mirrored networking"
        click.echo(f"Students' clusters run on this machine. For a large class, {remedy}.", err=True)
    _tell_lessons(options)
    if options.is_class:
        click.echo("For kubectl: download your branch's kubeconfig from the top of the page.", err=True)
    else:
        click.echo(f"For kubectl: 'orrery kubeconfig --port {options.port} > orrery.kubeconfig'.", err=True)
    if etcd_members:
        at = HostNames(options.etcd_host).for_clients("localhost")
        where = ",".join(f"{at}:{port}" for port in options.etcd_ports[:etcd_members])
        click.echo(f"For etcdctl: 'etcdctl --endpoints {where} get / --prefix --keys-only'.", err=True)


def _tell_lessons(options: ServerOptions) -> None:
    """Prints what students do not get yet, and which tasks of an exam are public."""
    from orrery.teaching.exercises.publishing import public_tasks_warning
    from orrery.teaching.lessons.format import in_both

    for lesson in options.lessons:
        if warning := public_tasks_warning(lesson):
            click.echo(f"{in_both(lesson.title).en}: {warning}", err=True)
    if options.is_class and any(lesson.exam for lesson in options.lessons):
        click.echo("Students can start your exam once you open it under Learn, Exercises, Class progress.", err=True)


def tell_presenter(options: ServerOptions, secret: str) -> str:
    """Prints the private address that makes a presenter. Returns it."""
    from orrery.server.web.access.hosts import HostNames
    from orrery.server.web.access.invitation import invitation

    hosts = HostNames(options.host, options.allowed_hosts)
    page = options.public_url or f"http://{hosts.for_clients('localhost')}:{options.port}/"
    private = f"{page}#present={secret}"
    click.echo(f"To present, open this private address; it works once: {private}", err=True)
    names = [each.address for each in invitation(hosts).hosts]
    if hosts.listens_everywhere and names and options.public_url is None:
        click.echo(f"On another machine, use {hosts.for_clients(names[0])} instead of 127.0.0.1.", err=True)
    return private


def log_actions() -> None:
    """Writes who does what to the terminal."""
    handler = logging.StreamHandler()
    handler.setFormatter(logging.Formatter("%(asctime)s %(message)s"))
    log = logging.getLogger("orrery.access")
    log.addHandler(handler)
    log.setLevel(logging.INFO)
    log.propagate = False
