"""What a container's main program does: a pure function of its image and command.

Servers of well-known images are imitated: they listen, answer and exit like the real ones. Shell scripts and common
tools really run, and so do the programs of the catalogue.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from orrery.userland.container_image import ContainerImage, Executable
from orrery.userland.files.container import ContainerFiles
from orrery.userland.program import PORT_OPTION, Behaviour
from orrery.userland.shell.lookup import SHELLS

_HEALTH = ("/healthz", "/livez", "/readyz")
_DIES_NS = 400_000_000


def behaviour_of(
    profile: ContainerImage, command: tuple[str, ...], args: tuple[str, ...], declared_ports: tuple[int, ...] = (),
    environment: Mapping[str, str] | None = None, files: ContainerFiles | None = None,
    executables: Mapping[str, Executable] | None = None,
) -> Behaviour:
    """The behaviour of a container with this image and its Pod's command and args (empty: the image's own)."""
    if profile.is_plain:
        return Behaviour(
            profile.cmd, run_ns=_DIES_NS if profile.ends else None, ready_ns=profile.ready_ns, ports=None,
            stop_ns=profile.stop_ns, is_stand_in=True,
        )
    entrypoint = command or profile.entrypoint
    argv = (*entrypoint, *(args or (() if command else profile.cmd)))
    official = "/library/" in profile.name and profile.described and profile.server and not entrypoint
    if official and args and (args[0][:1] == "-" or args[0].endswith(".conf")):
        argv = (*profile.cmd[:1], *args)  # docker-entrypoint.sh adds the server's name
    name = argv[0].rpartition("/")[2] if argv else ""
    if profile.reports_version(name) and profile.version_text(argv):
        return Behaviour(argv, runs=True, handles_sigterm=False)
    found = (executables or {}).get(name)
    if found is not None and not found.is_in_any_image and profile.described and profile.executable is not found:
        found = None
    if found is not None and (command or not _is_another(profile, found, declared_ports)):
        return Behaviour(
            argv, program=(name, *argv[1:]), ports=found.ports, paths=_HEALTH, stop_ns=profile.stop_ns,
            tls_ports=found.tls_ports,
        )
    own = name in profile.programs
    needs_shell = official or (profile.shell and not profile.described)
    is_given = bool(command or (args and profile.described))
    is_tool = own and is_given and profile.imitation.is_tool is not None and profile.imitation.is_tool(argv)
    if name in SHELLS or is_tool or not argv or (needs_shell and not own) or (command and not (profile.server and own)):
        return Behaviour(argv, runs=True, handles_sigterm=False)
    if profile.server:
        if profile.needs and not any((environment or {}).get(each) for each in profile.needs):
            complaint = tuple(profile.complaint.split("\n"))
            return Behaviour(argv, run_ns=_DIES_NS, exit_code=1, log=complaint, errors=len(complaint))
        user = profile.account.split()[0] if profile.leaves_root and not command else ""  # it replaces the entry point
        files = files or ContainerFiles(None, None, profile.files)
        return replace(server(profile, argv, declared_ports, files, environment or {}), user=user)
    if profile.shell:
        return Behaviour(argv, runs=True, handles_sigterm=False)
    return Behaviour(argv, run_ns=max(_DIES_NS, profile.ready_ns), log=profile.log)


def _is_another(profile: ContainerImage, found: Executable, declared_ports: tuple[int, ...]) -> bool:
    """Whether an unknown image only has the name of a program: it declares other ports."""
    return not profile.described and bool(found.ports and declared_ports) and not {*found.ports} & {*declared_ports}


def failing(behaviour: Behaviour, last_words: str) -> Behaviour:
    """A program that ends soon after its start because it cannot do what it needs."""
    log = (*behaviour.log[: 4 if behaviour.ready_ns <= _DIES_NS else 1], last_words)
    errors = len(log) if behaviour.errors else 1
    ready_ns = min(behaviour.ready_ns, _DIES_NS)  # its lines are spread over this time
    return replace(behaviour, ready_ns=ready_ns, run_ns=_DIES_NS, exit_code=1, ports=(), log=log, errors=errors)


def server(
    profile: ContainerImage, argv: tuple[str, ...], declared_ports: tuple[int, ...], files: ContainerFiles,
    environment: Mapping[str, str],
) -> Behaviour:
    """The image's own server."""
    named = environment.get(profile.imitation.port_variable, "")
    asked = PORT_OPTION.findall(" ".join(argv)) or re.findall("^[0-9]{1,5}$", named)
    ports, log = profile.ports if profile.is_stand_in else tuple(map(int, asked)) or profile.ports, profile.log
    if profile.ports and ports != profile.ports:
        log = tuple(re.sub(rf"\b{profile.ports[0]}\b", str(ports[0]), line) for line in log)
    usual = Behaviour(
        argv=argv,
        ready_ns=profile.ready_ns,
        ports=ports if ports else (declared_ports or None),
        paths=profile.paths,
        stop_ns=profile.stop_ns,
        stop_code=profile.stop_code,
        log=log,
        errors=len(log) if profile.logs_to_stderr else 0,
        is_stand_in=profile.is_stand_in,
    )
    return usual if profile.imitation.configure is None else profile.imitation.configure(usual, files)
