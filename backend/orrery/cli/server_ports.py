"""Checks that `orrery serve` can listen on its ports, before it loads anything."""

import errno
import socket

import click

from orrery.system.sockets import check_free


def check_ports(host: str, port: int, kube_port: int, etcd_ports: tuple[int, ...]) -> None:
    """Raises ClickException if two servers would use the same port, or a port is in use."""
    if port == kube_port:
        raise click.UsageError(
            f"the page and the Kubernetes API cannot share port {port}: change --port or --kube-port."
        )
    for taken, option in ((port, "--port"), (kube_port, "--kube-port")):
        if taken in etcd_ports:
            raise click.UsageError(f"{option} and --etcd-ports both use port {taken}: change one of them.")
    _check_free(host, port, "--port")
    _check_free(host, kube_port, "--kube-port")


def _check_free(host: str, port: int, option: str) -> None:
    """Raises ClickException if the server cannot listen on the address."""
    try:
        check_free(host, port)
    except socket.gaierror:
        raise click.ClickException(f"--host {host} is not an address of this machine.") from None
    except PermissionError:
        other = "one above 1023" if port <= 1023 else "another one"  # Windows reserves ranges for Hyper-V
        raise click.ClickException(
            f"this account is not allowed to use port {port}: choose {other} with {option}."
        ) from None
    except OSError as error:
        if error.errno == errno.EADDRINUSE:
            text = f"port {port} on {host} is in use: stop the other program, or choose another port with {option}."
        else:
            text = f"cannot listen on --host {host}: {error.strerror}."
        raise click.ClickException(text) from None
