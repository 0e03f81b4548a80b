"""The repositories that a host names in /etc/apt, and the versions that it knows from its last ``apt update``."""

from __future__ import annotations

import re

from orrery.cluster import packages
from orrery.cluster.packages import KubernetesVersion
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.userland.options import ParsedOptions, UsageError

LISTS = "/var/lib/apt/lists/"
MAX_REPOSITORIES = 32
_MAIN, _FOLDER = "/etc/apt/sources.list", "/etc/apt/sources.list.d"
_ENTRY = re.compile(r"deb\s+(?:\[[^\]]*\]\s+)?(\S+)\s+(\S.*)")
_KUBERNETES = re.compile(r"https://pkgs\.k8s\.io/core:/stable:/v1\.([0-9]{1,3})/deb/?")


class AptFailure(Exception):
    """The message is that of apt."""


class AptCall:
    """One call of a program of apt. ``names``: the arguments after the verb."""

    def __init__(self, shell: ShellState, invocation: Invocation, options: ParsedOptions) -> None:
        self.shell, self.invocation, self.options = shell, invocation, options
        self.host, self.config = shell.host, shell.services.config
        self.names = options.rest[1:]
        self.installed = packages.installed(self.config, self.host)

    def say(self, *lines: str) -> None:
        """Prints progress, unless -qq was given."""
        if not self.is_silent:
            self.invocation.stdout("".join(f"{line}\n" for line in lines))

    @property
    def is_silent(self) -> bool:
        return len(self.options.all("quiet")) > 1 or self.options.last("quiet") == "2"

    def require(self, name: str) -> None:
        """Raises UsageError for other packages than those of Kubernetes."""
        if name not in self.installed:
            known = ", ".join(self.installed)
            raise UsageError(f"package '{name}' is unknown or not simulated; supported on this host: {known}")

    def minors(self) -> list[int]:
        """The minor versions whose repositories are named. Raises AptFailure and UsageError."""
        files, found = self.shell.files, list[int]()
        names = files.system.entries(_FOLDER) if files.is_directory(_FOLDER) else []
        if other := next((name for name in names if name.endswith(".sources")), None):
            raise UsageError(f"the format of {_FOLDER}/{other} is not simulated; write a line in a .list file")
        for path in (_MAIN, *(f"{_FOLDER}/{name}" for name in names if name.endswith(".list"))):
            for number, line in enumerate((files.text(path) or "").splitlines(), 1):
                if entry := line.partition("#")[0].strip():
                    found.append(_minor_in(entry, number, path))
        if len(minors := list(dict.fromkeys(found))) > MAX_REPOSITORIES:
            raise UsageError(f"more than {MAX_REPOSITORIES} repositories are not simulated")
        return minors

    def available(self) -> list[KubernetesVersion]:
        """The versions that can be installed, the newest first. A new host knows those of the cluster's minor."""
        lists = self.host.disk.list(LISTS) or [list_file(packages.first_version(self.config).minor)]
        known = [minor for minor in self.minors() if list_file(minor) in lists]
        return sorted((each for minor in known for each in packages.releases(self.config, minor)), reverse=True)

    def candidate(self, name: str) -> KubernetesVersion:
        """What is installed if no version is asked for."""
        return max([self.installed[name].version, *self.available()])

    def upgradable(self) -> list[str]:
        return [name for name, package in self.installed.items() if self.candidate(name) > package.version]


def list_file(minor: int) -> str:
    """Where ``apt update`` keeps what a repository has."""
    return f"{LISTS}{packages.repository(minor).removeprefix('https://').replace('/', '_')}_Packages"


def _minor_in(line: str, number: int, path: str) -> int:
    entry, kind = _ENTRY.fullmatch(line), line.split()[0]
    if entry is None:
        problem = f"Malformed entry {number} in list file {path} (URI)" if kind == "deb" else (
            f"Type '{kind}' is not known on line {number} in source list {path}"
        )
        raise AptFailure(f"E: {problem}\nE: The list of sources could not be read.")
    found = _KUBERNETES.fullmatch(entry[1])
    if found is None or entry[2] != "/":
        raise UsageError(
            f"{path}, line {number}: this repository is unknown or not simulated; Kubernetes repositories look like "
            f"https://pkgs.k8s.io/core:/stable:/v1.MINOR/deb/ /"
        )
    return int(found[1])
