"""The version that an imitated program reports, derived from its image's tag.

A full version (``1.27.3-alpine``) is reported as it is. A partial one (``1.27``) selects the first listed release that
starts with it, and is otherwise padded with zeros. A name (``stable``, ``bookworm``) selects the release with that
name. Any other tag selects the first release in the list.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

NUMBERED_TAG = re.compile(r"v?([0-9]{1,4}(?:\.[0-9]{1,4}){0,3})(?![0-9])")


class VersionCommand(NamedTuple):
    """With one of the ``arguments``, each of the ``names`` prints ``text`` and exits."""

    names: str
    arguments: str
    text: str


class Software(NamedTuple):
    """``releases``: each is ``VERSION`` or ``VERSION=NAME``. ``variable``: where its image exports the version."""

    releases: str
    variable: str = ""
    commands: tuple[VersionCommand, ...] = ()

    @property
    def versions(self) -> dict[str, str]:
        """The listed versions, each with its name or ""."""
        return dict(each.partition("=")[::2] for each in self.releases.split())


# Distributions, and the tools that hosts have too. The catalogue adds the software of its images.
SYSTEM_SOFTWARE: Mapping[str, Software] = {
    "alpine": Software("3.22.2 3.21.5 3.20.8 3.19.9 3.18.12"),
    "bash": Software("5.2.15 5.1.16 4.4.23 3.2.57", commands=(
        VersionCommand("bash", "--version", "GNU bash, version {version}(1)-release (x86_64-pc-linux-gnu)"),
    )),
    "curl": Software("8.5.0 7.88.1"),
    "debian": Software("13=trixie 12=bookworm 11=bullseye 10=buster 9=stretch 8=jessie"),
    "fedora": Software("43"),
    "python": Software("3.14.0 3.13.9 3.12.12 3.11.14 3.10.19 3.9.25 3.8.20 2.7.18", "PYTHON_VERSION", (
        VersionCommand("python python3", "-V --version", "Python {version}"),
    )),
    "ubuntu": Software("24.04=noble 22.04=jammy 20.04=focal 18.04=bionic 16.04=xenial 14.04=trusty"),
}


@lru_cache(maxsize=256)
def version_for(software: Software, tag: str) -> str:
    """The version of the software in an image with this tag."""
    releases = software.versions
    latest = next(iter(releases))
    if (numbered := NUMBERED_TAG.match(tag)) is None:
        return next((version for version, name in releases.items() if name and name in tag.split("-")), latest)
    padded = numbered[1] + ".0" * (latest.count(".") - numbered[1].count("."))
    return next((version for version in releases if f"{version}.".startswith(f"{numbered[1]}.")), padded)
