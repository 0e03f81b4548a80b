"""The parts of an image's name: registry, repository, tag and digest."""

from __future__ import annotations

import re
from typing import NamedTuple

_REPOSITORY = re.compile(r"[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*")
_TAG = re.compile(r"[A-Za-z0-9_][A-Za-z0-9._-]{0,127}")
_LABEL = r"[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?"
_REGISTRY = re.compile(rf"(?:{_LABEL}(?:\.{_LABEL})*|\[[0-9a-fA-F:]+\])(?::[0-9]+)?")
_DIGEST = re.compile(r"[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}")
_DIGITS = {"sha256": 64, "sha384": 96, "sha512": 128}
_IDENTIFIER = re.compile(r"[0-9a-f]{64}")
_LONGEST = 255  # of a repository's name


class Reference(NamedTuple):
    """An image reference in full: ``docker.io/library/nginx:1.27``."""

    registry: str
    repository: str
    tag: str
    digest: str

    @property
    def name(self) -> str:
        """Registry and repository."""
        return f"{self.registry}/{self.repository}"

    def __str__(self) -> str:
        return f"{self.name}@{self.digest}" if self.digest else f"{self.name}:{self.tag}"


def parse_reference(image: str) -> Reference:
    """The reference that a container's ``image`` stands for; ValueError, in the words of Docker's reference parser."""
    if _IDENTIFIER.fullmatch(image):
        raise ValueError(f"invalid repository name ({image}), cannot specify 64-byte hexadecimal strings")
    first, slash, rest = image.partition("/")
    if not slash or not (set(first) & {".", ":"} or first == "localhost" or first != first.lower()):
        first, rest = "docker.io", image
    registry = "docker.io" if first == "index.docker.io" else first
    if registry == "docker.io" and "/" not in rest:
        rest = f"library/{rest}"
    named, at, digest = rest.partition("@")
    repository, colon, tag = named.partition(":")
    if (remote := rest.partition(":")[0]) != remote.lower():
        raise ValueError(f"invalid reference format: repository name ({remote}) must be lowercase")
    is_valid = _REPOSITORY.fullmatch(repository) and (not colon or _TAG.fullmatch(tag))
    if not is_valid or (at and not _DIGEST.fullmatch(digest)):
        raise ValueError("invalid reference format")
    if not _REGISTRY.fullmatch(registry) and not _REPOSITORY.fullmatch(registry):  # it may pass as part of the path
        has_capitals = _REPOSITORY.fullmatch(registry.lower())
        raise ValueError("repository name must be lowercase" if has_capitals else "invalid reference format")
    if len(repository) > _LONGEST:
        raise ValueError(f"repository name must not be more than {_LONGEST} characters")
    if at:
        _check_digest(digest)
    return Reference(registry, repository, tag or "latest", digest)


def split_tag(image: str) -> tuple[str, str]:
    """The repository as it was written, and the tag if there is one. The reference need not be valid."""
    folder, slash, last = image.partition("@")[0].rpartition("/")
    name, _, tag = last.partition(":")
    return f"{folder}{slash}{name}", tag


def _check_digest(digest: str) -> None:
    algorithm, _, digits = digest.partition(":")
    if algorithm not in _DIGITS and algorithm == algorithm.lower():
        raise ValueError("unsupported digest algorithm")
    if len(digits) != _DIGITS.get(algorithm, len(digits)):
        raise ValueError("invalid checksum digest length")
    if digest != digest.lower():
        raise ValueError("invalid checksum digest format")
