"""Short ways to describe the usual kinds of images. A name without a slash is that of an official image."""

from __future__ import annotations

import shlex
from collections.abc import Callable
from typing import Any

from orrery.kernel import MILLISECOND
from orrery.userland.container_image import ContainerImage, Executable, Imitation, ServerContainer
from orrery.userland.http import HttpPage, Request
from orrery.userland.image import MIB

OFFICIAL, ANYWHERE = "docker.io/library/", "*/"
SAMPLES = ("gcr.io/google-samples", "us-docker.pkg.dev/google-samples/containers/gke")


def _full(name: str) -> str:
    return name if "/" in name else OFFICIAL + name


def server_image(name: str, mib: int, cmd: str, ports: tuple[int, ...], ready_ms: int, **more: Any) -> ContainerImage:
    """One whose server is imitated."""
    words = tuple(cmd.split())
    return ContainerImage(_full(name), mib * MIB, cmd=words, ports=ports, ready_ns=ready_ms * MILLISECOND, **more)


def entry_point(server: str, path: str = "/usr/local/bin/docker-entrypoint.sh", option: str = "") -> dict[str, str]:
    """The file of an official image's entry point, for scripts that end by calling it. It gives the server `option`."""
    return {path: (
        f'#!/bin/sh\ncase $1 in -*|*.conf) set -- {server} "$@" ;; esac\n'
        f'[ "$1" != {server} ] || exec "$@" {option}\nexec "$@"\n'
    )}


def shell_image(name: str, mib: int, cmd: str, clients: str, **more: Any) -> ContainerImage:
    """One for commands and scripts."""
    return ContainerImage(
        _full(name), mib * MIB, cmd=tuple(shlex.split(cmd)), server=False, shell=True, ready_ns=0,
        clients=tuple(clients.split()), **more,
    )


def program_image(name: str, mib: int, executable: Executable, **more: Any) -> ContainerImage:
    """One that contains only a program, which runs as a process."""
    usual: dict[str, Any] = {"entrypoint": (f"/{executable.name}",), "base": "scratch", "ports": executable.ports}
    return ContainerImage(_full(name), mib * MIB, executable=executable, **usual | more)


def anywhere(name: str, **more: Any) -> ContainerImage:
    """What is known of all images whose name ends like this; the stand-in gives the rest."""
    return ContainerImage(ANYWHERE + name, 0, described=False, **more)


def text_page(make: Callable[[ServerContainer, Request], str], **more: Any) -> Imitation:
    """A server that answers every request with 200 and a text."""
    return Imitation(answer=lambda container, port, request: HttpPage(code=200, text=make(container, request)), **more)
