"""What an image contains, as plain values; ``container_image`` adds the code. Also its digest and layers."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from orrery.machinery.workloads.image_references import Reference as Reference
from orrery.machinery.workloads.image_references import parse_reference as parse_reference
from orrery.userland.distributions import accounts, os_release
from orrery.userland.versions import SYSTEM_SOFTWARE, Software, version_for

MIB = 1 << 20


@dataclass(frozen=True, slots=True)
class ImageProfile:
    """What one repository holds.

    ``entrypoint`` and ``cmd``: the default command. ``server``: it runs until it is stopped; otherwise it ends at once.
    ``shell``: a general image in which common commands run. ``ports``: open after ``ready_ns``; ``paths``: HTTP paths
    that return 200 (empty: all). ``stop_ns``: time from SIGTERM to the end. ``log``: output at the start. ``clients``:
    which of curl, wget and nslookup it contains; None: all. ``base``: "debian", "busybox" or "scratch", which
    determines the installed programs; ``tools`` are additional ones. ``needs``: variables; if none of them is set, the
    container ends with ``complaint``.
    """

    name: str
    size_bytes: int
    entrypoint: tuple[str, ...] = ()
    cmd: tuple[str, ...] = ()
    server: bool = True
    shell: bool = False
    ports: tuple[int, ...] = ()
    paths: tuple[str, ...] = ()
    ready_ns: int = 500_000_000
    stop_ns: int = 100_000_000
    stop_code: int = 0
    log: tuple[str, ...] = ()
    clients: tuple[str, ...] | None = None
    base: str = "debian"
    tools: tuple[str, ...] = ()
    old_tools: tuple[str, ...] = ()  # "nslookup" of busybox up to 1.28, "dig" of BIND 9.9
    needs: tuple[str, ...] = ()
    complaint: str = ""
    root: str = ""  # the folder that it serves files from
    user: str = ""  # the user that it runs as; "" is root
    logs_to_stderr: bool = False
    latency_ns: int = 0  # it waits this long before each answer, without using CPU
    error_percent: int = 0  # of its answers that are 500
    described: bool = True  # False: its contents are unknown
    is_defined: bool = False  # a person has said what its program does
    note: str = ""  # shown in the log and on the panel: what is not simulated, and what happens instead
    is_stand_in: bool = False  # its server is one, at exactly ``ports``, or without any at every port
    is_plain: bool = False  # its stand-in also replaces the Pod's command, and passes every probe once it listens
    ends: bool = False  # its stand-in is no server
    system: str = ""  # its distribution, if that is not Debian, or Alpine for the base "busybox"
    own_files: Mapping[str, str] = field(default_factory=dict, hash=False)
    account: str = ""  # its own user: name, number, number of the group, home, shell
    group: str = ""  # a further group: name:number=members
    leaves_root: bool = False  # its entry point switches from root to ``account``
    tag: str = ""  # determines its versions; the catalogue sets it
    tag_of: str = ""  # the software that its tags number, if the image has a different name
    known: Mapping[str, Software] = field(default_factory=lambda: SYSTEM_SOFTWARE, compare=False, repr=False)

    @property
    def software(self) -> str:
        """The software that its tags number; "" if that is unknown."""
        name = self.tag_of or self.short_name
        return name if self.tag and name in self.known else ""

    def version_of(self, software: str) -> str:
        """Any other software may appear later in the tag, as in ``-alpine3.20`` or ``-bookworm``."""
        found = self.known[software]
        if software == self.software:
            return version_for(found, self.tag)
        named = re.search(rf"\b{software}([0-9.]+)", self.tag)
        return version_for(found, named[1] if named else f"-{self.tag}" * (software == self.distribution))

    def version_text(self, words: Sequence[str]) -> str:
        """The output of a command line that only asks for a version; "" for any other."""
        if len(words) != 2 or words[1].lstrip("-") not in ("v", "V", "version"):
            return ""
        name = words[0].rpartition("/")[2]
        if name == "httpd" and not self.reports_version(name):  # busybox has a different one
            return ""
        return next((
            one.text.format(command=name, version=self.version_of(software)) + "\n"
            for software in filter(None, (self.software, *self.known)) for one in self.known[software].commands
            if name in one.names.split() and words[1] in one.arguments.split()
        ), "")

    def reports_version(self, command: str) -> bool:
        """Whether the command belongs to its own software and can print the version."""
        return bool(self.software) and any(command in one.names.split() for one in self.known[self.software].commands)

    @property
    def variables(self) -> dict[str, str]:
        """The environment variables that the image sets."""
        name = self.known[self.software].variable if self.software and self.described else ""
        return {name: self.version_of(self.software)} if name else {}

    def has_client(self, client: str) -> bool:
        """Whether it contains this client."""
        if client in self.tools:
            return True
        if client == "ping" and self.described:
            return self.base == "busybox"
        if client == "tcpdump":
            return False
        if client == "getent":
            return self.distribution not in ("", "busybox")
        if client not in ("curl", "wget", "nslookup") and self.described:
            return client in self.programs
        return client in self.clients if self.clients is not None else self.base != "scratch"

    @property
    def short_name(self) -> str:
        """The last part of its name."""
        return self.name.rpartition("/")[2]

    @property
    def programs(self) -> tuple[str, ...]:
        """The image's own programs that can run in it."""
        return tuple(words[0].rpartition("/")[2] for words in (self.entrypoint, self.cmd) if words)

    @property
    def files(self) -> dict[str, str]:
        """The files in the image."""
        system = self.distribution
        release = os_release(system, self.version_of(system)) if self.described and system in self.known else {}
        return {**release, **accounts(self.distribution, self.account, self.group), **self.own_files}

    @property
    def distribution(self) -> str:
        """The distribution of Linux in it: "busybox" for only this program, "" for none."""
        return "" if self.base == "scratch" else self.system or ("alpine" if self.base == "busybox" else self.base)


def fingerprint(login: str) -> str:
    """Stands for ``user:password`` in messages to a registry, so that the trace contains no password."""
    return hashlib.sha256(login.encode()).hexdigest()[:16]


def digest_of(reference: Reference) -> str:
    """The digest of the image's manifest: a function of its full reference."""
    return reference.digest or f"sha256:{hashlib.sha256(str(reference).encode()).hexdigest()}"


def layers_of(reference: Reference, size_bytes: int) -> tuple[tuple[str, int], ...]:
    """The image's layers as (digest, size): a base, installed packages, and the program."""
    shares = (55, 35, 10) if size_bytes >= 8 * MIB else (100,)
    return tuple(
        (f"sha256:{hashlib.sha256(f'{reference.name}:{reference.tag}/{index}'.encode()).hexdigest()}",
         max(1, size_bytes * share // 100))
        for index, share in enumerate(shares)
    )
