"""The stand-in for an image that the catalogue does not describe, and for programs in languages that do not run.

It is a server that answers with the name of its Pod, or ends where it must. The Pod says what else it needs to be.
"""

from __future__ import annotations

import hashlib
import re
from dataclasses import replace
from http import HTTPStatus

from orrery.images.apps.admission import review_or_name
from orrery.images.availability import NAMED_AS_MISSING
from orrery.kernel import MILLISECOND, localized
from orrery.userland.container_image import (
    ContainerImage,
    ContainerPurpose,
    Imitation,
    ServerContainer,
    ServerUsage,
    StartConditions,
    names_its_pod,
)
from orrery.userland.files.assumed import PLACEHOLDER
from orrery.userland.http import HttpPage, Request
from orrery.userland.image import MIB, Reference
from orrery.userland.program import PORT_OPTION

_NON_ROOT = "65532"  # as in distroless images
_COMMAND = re.compile(r"(ba|a|da)?sh|tail|sleep|echo|cat|ls|curl|wget|ping|nc|dig|nslookup|\S*/s?bin/\S+|\S+\.sh")
_ANY_PORT = re.compile(r"(?i)(?:port[= ]|[= ](?:0\.0\.0\.0|\[::\])?:)(\d{1,5})\b")
_ABSENT = re.compile(rf"/(?:{NAMED_AS_MISSING.pattern}|absent|not[-/]?exists?)(?:[/?]|$)")
_MIRRORS = ("", "library", "google-containers", "google_containers")  # folders with copies of official images
_SHELLS = ("sh",), ("bash",)


def stand_in(
    reference: Reference, namesake: ContainerImage | None, similar: ContainerImage | None, use: ContainerPurpose | None
) -> ContainerImage:
    """``namesake``: the official image whose name ends in the same way; ``similar``: any image of the catalogue whose
    name does, which lends its server and its files. Without ``use``, for registry and kubelet, its user is a number
    that satisfies ``runAsNonRoot``."""
    is_mirrored = reference.repository.rpartition("/")[0].rpartition("/")[2] in _MIRRORS
    if namesake is not None and (is_mirrored or (namesake.shell and len(namesake.cmd) > 1)):  # or a tutorial's script
        return replace(namesake, name=reference.name, conditions=StartConditions())
    use = use or ContainerPurpose(non_root=True)
    user = str(use.uid) if use.uid is not None else _NON_ROOT if use.non_root else ""
    name = reference.repository.rpartition("/")[2]
    draw = int.from_bytes(hashlib.sha256(reference.name.encode()).digest()[:4])
    size, ready_ms = 20 * MIB + draw % (200 * MIB), 300 + draw % 1500
    image = ContainerImage(
        reference.name, size, cmd=(name,), ready_ns=ready_ms * MILLISECOND, imitation=Imitation(answer=_answer),
        own_files={f"/app/{name}": PLACEHOLDER},
    )
    unknown = localized(
        "The programs in the image {image} are not simulated; only shell commands run.",
        image=reference.name.removeprefix("docker.io/").removeprefix("library/"),
    )
    if namesake is not None and _is_rebuilt(namesake, use):
        note = localized("{unknown} The container runs a simulated {name} server instead.", unknown=unknown, name=name)
        image = replace(namesake, name=reference.name, conditions=StartConditions(), needs=(), note=note)
    else:
        if namesake is not None:
            image = replace(image, cmd=namesake.cmd, shell=True) if namesake.cmd in _SHELLS else image
        elif similar is not None:
            lent = similar.imitation
            lent = replace(lent, answer=_answer) if lent.answer is names_its_pod else lent
            image = replace(
                image, imitation=lent, own_files=similar.own_files, account=similar.account, root=similar.root
            )
        image = standing_in(replace(image, server=not use.ends), use, unknown)
    return replace(with_entry_point(image, use), user=user, described=False)


def plain_stand_in(reference: Reference, use: ContainerPurpose | None, startup_ns: int) -> ContainerImage:
    """A server at every port, whatever the image and the Pod's command are."""
    note = localized(
        "A stand-in replaces this container's program and command. It responds on every port and passes every probe.",
    )
    image = stand_in(reference, None, None, use)
    imitation = Imitation(answer=review_or_name, usage=ServerUsage(1, 1, 1, 1000))
    return replace(image, is_plain=True, ports=(), ready_ns=startup_ns, note=note, imitation=imitation)


def standing_in(image: ContainerImage, use: ContainerPurpose, reason: str = "") -> ContainerImage:
    """The image with a stand-in for the programs that are not simulated."""
    reason = reason or localized("This program is not simulated.")
    ports = _ports(use)
    if use.ends:
        instead = localized("In an init container or a Job, a stand-in does nothing and exits successfully.")
    elif ports:
        instead = localized(
            "A stand-in server runs instead. It responds to HTTP on port {ports} and does nothing else.",
            ports=[*map(str, ports)],
        )
    else:
        instead = localized(
            "A stand-in server runs instead. Since no port is declared, the stand-in responds to HTTP on every free "
            "port and does nothing else.",
        )
    note = localized("{reason} {instead}", reason=reason, instead=instead)
    return replace(image, ports=ports, note=note, is_stand_in=True, ends=use.ends)


def _answer(container: ServerContainer, port: int, request: Request) -> HttpPage:
    """A path that says it does not exist is how exercises make a probe fail."""
    if _ABSENT.search(request.path):
        return HttpPage(code=HTTPStatus.NOT_FOUND.value, text="404 page not found\n")
    return review_or_name(container, port, request)


def _is_rebuilt(namesake: ContainerImage, use: ContainerPurpose) -> bool:
    """Whether the Pod uses the image like the official server: at its port, or with files in its folders."""
    has_files = any(path.startswith(mount) for mount in use.mounts for path in namesake.own_files)
    has_port = not use.ports or any(port in use.ports for port in _named(PORT_OPTION, use) or namesake.ports)
    return namesake.server and not use.ends and (has_files or has_port)


def with_entry_point(image: ContainerImage, use: ContainerPurpose) -> ContainerImage:
    """Arguments without a command are for the image's program, unless they begin with a command."""
    if use.command or not use.args or image.entrypoint or image.shell or use.args[0] in image.programs:
        return image
    return replace(image, shell=True) if _COMMAND.fullmatch(use.args[0]) else replace(image, entrypoint=image.cmd[:1])


def _ports(use: ContainerPurpose) -> tuple[int, ...]:
    """The declared ports, and those of the probes, the arguments and variables such as ADMIN_PORT, unless an ADMIN_HOST
    says that it is another server's. Without declared ports, it has all unless an option such as --port names one."""
    if not use.ports:
        named = _named(PORT_OPTION, use)
        return tuple(dict.fromkeys((*named, *use.probed))) if named else ()
    variables = use.environment
    given = [
        int(value) for name, value in variables.items()
        if name.rpartition("_")[2] == "PORT" and re.fullmatch(r"[0-9]{1,5}", value)
        and (name == "PORT" or not any(name.removesuffix("PORT") + end in variables for end in ("HOST", "ADDR")))
    ]
    ports = dict.fromkeys((*use.ports, *_named(_ANY_PORT, use), *given, *use.probed))
    return tuple(port for port in ports if 0 < port < 65536)


def _named(pattern: re.Pattern[str], use: ContainerPurpose) -> tuple[int, ...]:
    return tuple(dict.fromkeys(map(int, pattern.findall(" ".join((*use.command, *use.args))))))
