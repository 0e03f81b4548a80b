"""The Debian packages kubeadm, kubectl and kubelet: which releases exist, and which one a host has installed."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple

from orrery.cluster.config import KUBERNETES_VERSION, ClusterConfig
from orrery.kernel import Host

DPKG_FOLDER = "/var/lib/dpkg/"
SOURCES = "/etc/apt/sources.list.d/kubernetes.list"
REVISION = "-1.1"  # of every package
_STATUS = f"{DPKG_FOLDER}status"  # exists from the first change on
_VERSION = re.compile(r"v?1\.([0-9]{1,3})\.([0-9]{1,3})([-+][\w.+-]+)?")
_STANZA = re.compile(r"Package: (\S+)\nStatus: (hold|install) ok installed\nVersion: (\S+)\n")
_FIRST_MINOR = 24  # of pkgs.k8s.io
_LAST_PATCHES = (2, 6, 9)  # of the newest minor version, the one before, and all older ones


class KubernetesVersion(NamedTuple):
    """v1.MINOR.PATCH"""

    minor: int
    patch: int

    def __str__(self) -> str:
        return f"v{self.bare}"

    @property
    def bare(self) -> str:
        return f"1.{self.minor}.{self.patch}"

    @property
    def of_package(self) -> str:
        return self.bare + REVISION


class InstalledPackage(NamedTuple):
    version: KubernetesVersion
    is_held: bool


def version_in(text: str) -> KubernetesVersion | None:
    """That of v1.37.0 or 1.37.0-1.1; None for other texts."""
    found = _VERSION.fullmatch(text)
    return KubernetesVersion(int(found[1]), int(found[2])) if found else None


def first_version(config: ClusterConfig) -> KubernetesVersion:
    """The version with which the cluster was created."""
    found = version_in(config.kubernetes_version) or version_in(KUBERNETES_VERSION)
    assert found is not None
    return found


def releases(config: ClusterConfig, minor: int) -> list[KubernetesVersion]:
    """Those of a minor version, the newest first. The cluster's own always exists."""
    own, newest = first_version(config), version_in(KUBERNETES_VERSION)
    assert newest is not None
    is_known = min(_FIRST_MINOR, own.minor) <= minor <= newest.minor
    last = _LAST_PATCHES[min(newest.minor - minor, len(_LAST_PATCHES) - 1)] if is_known else -1
    last = max(last, own.patch) if minor == own.minor else last
    return [KubernetesVersion(minor, patch) for patch in range(last, -1, -1)]


def repository(minor: int) -> str:
    """Each minor version has its own."""
    return f"https://pkgs.k8s.io/core:/stable:/v1.{minor}/deb"


def add_repository(config: ClusterConfig, host: Host) -> None:
    """Tells apt of a new host where the packages of the cluster's minor version are."""
    key, url = "/etc/apt/keyrings/kubernetes-apt-keyring.gpg", repository(first_version(config).minor)
    host.disk.install(SOURCES, f"deb [signed-by={key}] {url}/ /\n".encode())


def installed(config: ClusterConfig, host: Host) -> dict[str, InstalledPackage]:
    """By name. At first they are on hold, as Kubernetes' guide for the installation leaves them."""
    names = ("kubeadm", "kubectl", *(("kubelet",) if "kubelet" in host.processes else ()))
    first = dict.fromkeys(names, InstalledPackage(first_version(config), is_held=True))
    if host.name == config.client.name and (newest := version_in(KUBERNETES_VERSION)):
        first["kubectl"] = InstalledPackage(newest, is_held=True)
    recorded = _recorded(host)
    return {name: recorded.get(name, package) for name, package in first.items()}


def record(host: Host, packages: Mapping[str, InstalledPackage]) -> None:
    """Raises DiskFull."""
    host.disk.install(_STATUS, "".join(
        f"Package: {name}\nStatus: {'hold' if package.is_held else 'install'} ok installed\n"
        f"Version: {package.version.of_package}\n\n" for name, package in packages.items()
    ).encode())


def _recorded(host: Host) -> dict[str, InstalledPackage]:
    stanzas = _STANZA.findall((host.disk.read(_STATUS) or b"").decode(errors="replace"))
    return {
        name: InstalledPackage(version, state == "hold")
        for name, state, text in stanzas if (version := version_in(text))
    }
