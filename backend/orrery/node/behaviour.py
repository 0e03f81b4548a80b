"""What a container's main program does: a pure function of its image and command.

Servers of well-known images are imitated: they listen, answer and exit like the real ones. Shell scripts and common
tools really run (``shell``), and so do a few programs that belong to the cluster (``programs``).
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace

from orrery.userland.image import ImageProfile
from orrery.userland.image_accounts import server_user
from orrery.userland.program import PROGRAMS
from orrery.userland.shell.lookup import SHELLS

_HEALTH = ("/healthz", "/livez", "/readyz")
_LIVENESS_FAILS_NS = 10_000_000_000
_ONLY_CHECKS = {"-t", "-T", "-v", "-V"}  # with these, nginx prints something and ends
_DIES_NS = 400_000_000
_NETEXEC = (
    "{{klog}}       1 log.go:245] Started HTTP server on port {http}",
    "{{klog}}       1 log.go:245] Started UDP server on port  {udp}",
)
_UDP_PORT = re.compile(r"--udp-port[= ](\d+)")
_PORT = re.compile(r"-{1,2}(?:http-|listen-)?port[= ](\d+)|-listen[= ]:(\d+)|\bnetexec\b.*--http-port[= ](\d+)")


@dataclass(frozen=True, slots=True)
class Behaviour:
    """``argv``: the command line. ``runs``: a shell runs it; otherwise it is an imitated server, or ``program``: the
    name and arguments of a simulated process. ``run_ns`` None: it runs until it is stopped. ``ports`` None: it answers
    on every port. ``healthy_ns`` None: its health check never fails. ``handles_sigterm`` False: process 1 has no
    handler for SIGTERM, so it is killed after the grace period."""

    argv: tuple[str, ...] = ()
    runs: bool = False
    program: tuple[str, ...] = ()
    run_ns: int | None = None
    exit_code: int = 0
    ready_ns: int = 0
    ports: tuple[int, ...] | None = ()
    paths: tuple[str, ...] = ()
    healthy_ns: int | None = None
    handles_sigterm: bool = True
    stop_ns: int = 50_000_000
    stop_code: int = 0
    log: tuple[str, ...] = ()
    errors: int = 0  # how many of the last lines of the log go to standard error
    user: str = ""  # whom it runs as, if the container begins as root

    def http_status(self, port: int, path: str, after_ns: int) -> int | None:
        """The status of an HTTP GET; None: the connection is refused."""
        if not self.accepts(port, after_ns):
            return None
        if self.healthy_ns is not None and after_ns > self.healthy_ns:
            return 500
        bare = path.partition("?")[0]
        return 200 if not self.paths or bare in self.paths else 404

    def accepts(self, port: int, after_ns: int) -> bool:
        """Whether a connection to the port is accepted at this time after the start."""
        return after_ns >= self.ready_ns and (self.ports is None or port in self.ports)


def behaviour_of(
    profile: ImageProfile, command: tuple[str, ...], args: tuple[str, ...], declared_ports: tuple[int, ...] = (),
    environment: Mapping[str, str] | None = None,
) -> Behaviour:
    """The behaviour of a container with this image and its Pod's command and args (empty: the image's own)."""
    entrypoint = command or profile.entrypoint
    argv = (*entrypoint, *(args or (() if command else profile.cmd)))
    official = "/library/" in profile.name and profile.server and not entrypoint
    if official and args and (args[0][:1] == "-" or args[0].endswith(".conf")):
        argv = (*profile.cmd[:1], *args)  # docker-entrypoint.sh adds the server's name
    name = argv[0].rpartition("/")[2] if argv else ""
    if profile.name.endswith("/pause") and name in ("pause", ""):
        return Behaviour(argv)  # it only holds the network namespace
    if name in PROGRAMS:
        return Behaviour(
            argv, program=(name, *argv[1:]), ports=PROGRAMS[name], paths=_HEALTH, stop_ns=profile.stop_ns
        )
    own = name in profile.programs and not (name == "nginx" and _ONLY_CHECKS & {*argv[1:]})
    is_client = name == "fortio" and argv[1:2] != ("server",)
    if name in SHELLS or is_client or not argv or (official and not own) or (command and not (profile.server and own)):
        return Behaviour(argv, runs=True, handles_sigterm=False)
    if profile.server:
        if profile.needs and not any((environment or {}).get(each) for each in profile.needs):
            complaint = tuple(profile.complaint.split("\n"))
            return Behaviour(argv, run_ns=_DIES_NS, exit_code=1, log=complaint, errors=len(complaint))
        user = "" if command else server_user(profile.name)  # a Pod's command replaces the entry point
        return replace(server(profile, argv, declared_ports), user=user)
    if profile.shell:
        return Behaviour(argv, runs=True, handles_sigterm=False)
    return Behaviour(argv, run_ns=_DIES_NS, log=profile.log)


def failing(behaviour: Behaviour, last_words: str) -> Behaviour:
    """A program that ends soon after its start because it cannot do what it needs."""
    log = (*behaviour.log[:4], last_words)
    errors = len(log) if behaviour.errors else 1
    return replace(behaviour, run_ns=_DIES_NS, exit_code=1, ports=(), log=log, errors=errors)


def server(profile: ImageProfile, argv: tuple[str, ...], declared_ports: tuple[int, ...]) -> Behaviour:
    """The image's own server."""
    healthy_ns = _LIVENESS_FAILS_NS if "liveness" in argv and profile.name.endswith("/agnhost") else None
    asked = [int(number) for match in _PORT.finditer(" ".join(argv)) for number in match.groups() if number]
    ports, log = tuple(asked) or profile.ports, profile.log
    if "netexec" in argv and profile.name.endswith("/agnhost"):
        udp = _UDP_PORT.search(" ".join(argv))
        log = tuple(line.format(http=(asked or [8080])[0], udp=udp[1] if udp else 8081) for line in _NETEXEC)
    return Behaviour(
        argv=argv,
        ready_ns=profile.ready_ns,
        ports=ports if ports else (declared_ports or None),
        paths=profile.paths,
        healthy_ns=healthy_ns,
        stop_ns=profile.stop_ns,
        stop_code=profile.stop_code,
        log=log,
        errors=len(log) if profile.logs_to_stderr else 0,
    )
