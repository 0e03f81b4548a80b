"""Programs in containers that are simulated as real processes of their host.

The cluster's builder provides them: ``Machine.programs`` for main programs, ``Machine.commands`` for commands run in a
container. This module defines what a container passes to its program.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from orrery.client import ApiClient
from orrery.client.component_server import SCHEDULER_PORT
from orrery.kernel import Address, Process
from orrery.userland.files.identity import ROOT, Identity

if TYPE_CHECKING:
    from orrery.userland.dns import DnsAnswer, DnsQuery
    from orrery.userland.http import HttpPage, Request

Handler = Callable[["Request"], Awaitable["HttpPage | None"]]
"""Answers an HTTP request; None closes the connection without an answer."""

QueryHandler = Callable[["DnsQuery", str], Awaitable["DnsAnswer"]]
"""Answers a query to a name server, from this address and port."""

PROGRAMS: Mapping[str, tuple[int, ...]] = {
    "cluster-proportional-autoscaler": (8080,), "dra-example-kubeletplugin": (51515,),
    "kube-scheduler": (SCHEDULER_PORT,), "scheduler-extender": (8888,), "csi-provisioner": (8080,),
    "csi-attacher": (8081,), "csi-resizer": (8082,), "csi-driver": (), "csi-node-driver-registrar": (),
    "device-plugin": (), "dra-driver": (), "nginx-ingress-controller": (10254,), "kube-webhook-certgen": (),
    "metrics-server": (10250,), "coredns": (), "prometheus": (9090,), "dashboard": (9090, 8443),
    "csi-snapshotter": (8083,), "snapshot-controller": (8080,), "alertmanager": (9093,), "pager": (8080,),
    "node-problem-detector": (20256,), "cloud-controller-manager": (10258,),
    "pod-certificate-signer": (), "gateway-controller": (), "proxy-server": (), "proxy-agent": (),
}
"""By the name of the executable: the ports at which its health can be asked."""


@dataclass(frozen=True, slots=True)
class Launch:
    """``arguments`` without the program's name; ``files``: the mounted files by path; ``account`` is the Pod's
    ServiceAccount; ``image`` is the reference in full. ``serve(port, handler)`` makes the program answer HTTP requests
    at the Pod's address, ``receive`` queries over UDP; ``close`` ends ``serve``. ``read`` gives the text of a file as
    it is now."""

    arguments: tuple[str, ...]
    namespace: str
    pod: str
    container: str
    account: str = "default"
    image: str = ""
    files: Mapping[str, str] = field(default_factory=dict)
    host_ports: Mapping[str, int] = field(default_factory=dict)  # of a sandbox: from the host to the Pod
    serve: Callable[[int, Handler], object] = lambda port, handler: None
    close: Callable[[int], object] = lambda port: None
    receive: Callable[[int, QueryHandler], object] = lambda port, handler: None
    read: Callable[[str], str | None] = lambda path: None
    ip: str = ""  # of the Pod
    environment: Mapping[str, str] = field(default_factory=dict)

    def flag(self, name: str) -> str | None:
        """The value of ``--name=value`` or ``--name value``, also with one dash; the last one counts."""
        found = None
        for place, argument in enumerate(self.arguments):
            if argument.startswith((f"--{name}=", f"-{name}=")):
                found = argument.partition("=")[2]
            elif argument in (f"--{name}", f"-{name}"):
                found = self.arguments[place + 1] if place + 1 < len(self.arguments) else ""
        return found


Program = Callable[[Process, Launch], Awaitable[int]]
"""Runs until it is done and gives its exit code. What the process logs is the container's log."""


@dataclass(frozen=True, slots=True)
class Execution:
    """A command that a user runs on a machine or in one of its containers. ``ip`` is its address; ``pod`` "": it runs
    on the machine itself. ``image`` is the container's, ``read`` gives the text of one of its files. ``write`` writes
    one, and returns the error message or ""."""

    process: Process
    arguments: tuple[str, ...]  # without the command's own name
    stdout: Callable[[str], object]
    stderr: Callable[[str], object]
    ip: str
    pod: str = ""
    image: str = ""
    read: Callable[[str], str | None] = lambda path: None
    write: Callable[[str, str], str] = lambda path, text: "Read-only file system"
    user: Identity = ROOT


Command = Callable[[Execution], Awaitable[int]]
"""Gives the exit code."""


def account_client(process: Process, endpoint: Address, launch: Launch, user_agent: str) -> ApiClient:
    """A client with the permissions of the Pod's ServiceAccount."""
    account = f"system:serviceaccount:{launch.namespace}:{launch.account}"
    groups = ("system:serviceaccounts", f"system:serviceaccounts:{launch.namespace}")
    return ApiClient(process, endpoint, user=account, groups=groups, user_agent=user_agent)
