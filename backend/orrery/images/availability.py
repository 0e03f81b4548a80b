"""Decides which images exist in the registry.

- Well-known images have their real names and versions (``published``): ``nginx:1.27-alpine`` exists;
  ``nginx:latestt``, ``nginx:1.161``, ``httpd:2.9`` and ``alpine:4`` do not.
- A name that is almost a well-known one is treated as misspelt: ``ngnix``, ``libary/nginx``, ``grafana/grafanna``,
  ``regsitry.k8s.io/pause``. So are some names that people expect on Docker Hub: ``postgresql``, ``mongodb``.
- Names and tags that say so do not exist: ``nginx:does-not-exist``.
- All other images are the user's own and exist, such as ``myapp:v2``, unless the cluster's YAML says
  ``images: {unknown: refuse}``.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping

from orrery.images.published import NAMES, NOT_OFFICIAL, has_version
from orrery.userland.image import Reference

NAMED_AS_MISSING = re.compile(
    r"does-?not-?exist|no-?such|non-?exist(?:ent|ing)|not-?found|missing|invalid|broken|wrong|typo"
)
_REGISTRIES = (
    "docker.io", "registry.k8s.io", "k8s.gcr.io", "gcr.io", "ghcr.io", "quay.io", "public.ecr.aws", "mcr.microsoft.com",
    "registry.gitlab.com", "docker.elastic.co", "nvcr.io", "lscr.io", "us.gcr.io", "eu.gcr.io", "asia.gcr.io",
)
_OFFICIAL = "docker.io/library"
_REPUBLISHERS = ("docker.io/bitnami", "docker.io/bitnamilegacy")  # they have most official images under the same name
_SHORTEST = 5  # shorter names are similar to too many others

_WINDOWS = re.compile(r"windows|nanoserver|servercore|microsoft/iis|ltsc20\d\d")
_FOR_BOTH = ("pause", "agnhost", "caddy", "golang", "hello-world", "mongo", "nats", "openjdk", "python")
_DISTRIBUTION = re.compile(r"alpine|slim|trixie|bookworm|bullseye|buster|noble|jammy|focal|linux")
_VERSION = re.compile(r"(v?\d{1,4}(?:\.\d{1,4}){0,3})(?:-?(?:rc|beta|alpha|b|a)\.?\d*)?")
_WORD = re.compile(r"([a-z]+)[\d._]*(?:rc|beta|alpha|b|a)?\d*|[0-9a-f]{6,40}")
_WORDS = frozenset("""
latest stable mainline edge rolling devel alpine slim trixie bookworm bullseye buster stretch jessie wheezy sid testing
unstable oldstable experimental backports questing plucky oracular noble mantic lunar kinetic jammy impish focal bionic
xenial trusty perl otel musl glibc uclibc management fpm apache cli php current lts iron jod krypton hydrogen gallium
fermium erbium dubnium carbon windowsservercore nanoserver ltsc linux jre jdk openjdk temurin corretto rc beta alpha
debian ubi ubuntu r rootless oraclelinux oracle enterprise community cluster builder tools onbuild threaded amd arm
s390x ppc64le bare core dev master main nightly
""".split())  # noqa: SIM905


def why_missing(reference: Reference, tags: Mapping[str, str], *, known: bool, unknown: bool) -> str:
    """The registry's error message; "" if it has the image. ``tags``: the versions of well-known images. ``known``:
    the catalogue describes it; ``unknown``: others exist too."""
    if _is_near(reference.registry, _REGISTRIES):
        url = f"https://{reference.registry}/v2/{reference.repository}/manifests/{reference.tag}"
        return f'failed to do request: Head "{url}": dial tcp: lookup {reference.registry}: no such host'
    is_nobodys = not known and (not unknown or _is_misspelt(reference, {*NAMES, *tags}))
    if is_nobodys or NAMED_AS_MISSING.search(reference.repository.lower()):
        if reference.registry != "docker.io":
            return f"{reference}: not found"
        return (
            "pull access denied, repository does not exist or may require authorization: server message: "
            "insufficient_scope: authorization failed"
        )
    there = bool(reference.digest) or _has_tag(reference, tags.get(reference.name, ""))
    return "" if there else f"{reference}: not found"


def runs_on(reference: Reference, versioned: Collection[str], system: str) -> bool:
    """Whether an image exists for linux or windows. Well-known ones are for Linux unless their name or tag says
    otherwise; the user's own are for both."""
    if _WINDOWS.search(f"{reference.repository}:{reference.tag}".lower()):
        return system == "windows"
    if system != "windows" or (reference.name not in NAMES and reference.name not in versioned):
        return True
    return reference.repository.rpartition("/")[2] in _FOR_BOTH and not _DISTRIBUTION.search(reference.tag)


def _is_misspelt(reference: Reference, names: Collection[str]) -> bool:
    """Whether the name is almost a well-known one: in its last part, or in the namespace before it."""
    if reference.name in names:
        return False
    space, _, name = reference.name.rpartition("/")
    if space == _OFFICIAL and name in NOT_OFFICIAL:
        return True
    known = [each.rpartition("/") for each in sorted(names)]
    spaces = (space, _OFFICIAL) if space in _REPUBLISHERS else (space,)
    if _is_near(name, [other for place, _, other in known if place in spaces]):
        return True
    registry, slash, namespace = space.partition("/")
    places = (place.partition("/") for place, _, other in known if other == name)
    return bool(slash) and _is_near(namespace, [other for place, _, other in places if place == registry])


def _has_tag(reference: Reference, versions: str) -> bool:
    tag = reference.tag.lower()
    if NAMED_AS_MISSING.search(tag) or _is_near(tag, ("latest",)):
        return False
    if not versions:
        return True
    first, *others = tag.split("-")
    version = _VERSION.fullmatch(first)
    begins = _is_word(first) if version is None else has_version(versions, version[1])
    return begins and all(_is_word(part) or _VERSION.fullmatch(part) for part in others)


def _is_word(part: str) -> bool:
    found = _WORD.fullmatch(part)
    return found is not None and (found[1] is None or found[1] in _WORDS)


def _is_near(name: str, known: Iterable[str]) -> bool:
    """Whether an unknown name is almost a known one: one typing error away, or two for a long name."""
    names = [*known]
    return name not in names and any(
        len(each) >= _SHORTEST and _slips(name, each) <= (2 if len(each) > 8 else 1) for each in names
    )


def _slips(one: str, other: str) -> int:
    """The number of added, missing, wrong or swapped letters (Damerau's distance), at most 3."""
    if abs(len(one) - len(other)) > 2:
        return 3
    before: list[int] = [0] * (len(other) + 1)
    last: list[int] = [*range(len(other) + 1)]
    for i, letter in enumerate(one, start=1):
        row: list[int] = [i]
        for j, wanted in enumerate(other, start=1):
            cost = min(last[j] + 1, row[-1] + 1, last[j - 1] + (letter != wanted))
            if i > 1 and j > 1 and letter == other[j - 2] and one[i - 2] == wanted:
                cost = min(cost, before[j - 2] + 1)
            row.append(cost)
        before, last = last, row
    return int(min(3, last[-1]))
