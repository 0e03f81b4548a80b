"""The kinds that one API server serves: the built-in ones, and those of its custom resources.

An instance never changes: when a CustomResourceDefinition does, the server gets a new one. So several clusters in one
process can have different kinds.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property

from orrery.machinery.resource import Resource
from orrery.machinery.resources import SERVED


class ServedKinds:
    """Kinds in the order in which discovery lists them, and lookups. ``optional`` are those of --runtime-config,
    ``custom`` those of custom resources, ``remote`` those of other servers; ``silent`` are the groups and versions of
    other servers that do not answer. ``order`` has groups and versions by the priorities of their APIServices."""

    def __init__(
        self, custom: Iterable[Resource] = (), remote: Iterable[Resource] = (), silent: Iterable[tuple[str, str]] = (),
        optional: Iterable[Resource] = (), order: Iterable[tuple[str, str]] = (),
    ) -> None:
        self.custom, self.remote, self.silent = tuple(custom), tuple(remote), tuple(silent)
        self.optional, self.order = tuple(optional), tuple(order)
        self.own = (*self.optional, *self.custom)  # besides those of every server
        self.all = (*SERVED, *self.own, *self.remote)
        self._by_plural = {(kind.group, kind.version, kind.plural): kind for kind in self.all}
        self._by_kind = {(kind.api_version, kind.kind): kind for kind in self.all}

    def replaced(
        self, *, custom: Iterable[Resource] | None = None, remote: Iterable[Resource] | None = None,
        silent: Iterable[tuple[str, str]] | None = None, order: Iterable[tuple[str, str]] | None = None,
    ) -> ServedKinds:
        """A copy in which the given groups of kinds are replaced."""
        return ServedKinds(
            self.custom if custom is None else custom, self.remote if remote is None else remote,
            self.silent if silent is None else silent, self.optional, self.order if order is None else order,
        )

    def lookup(self, group: str, version: str, plural: str) -> Resource | None:
        """The kind in a request's path; None if it is not served."""
        return self._by_plural.get((group, version, plural))

    def by_kind(self, api_version: str, kind: str) -> Resource | None:
        """The kind of an object's ``apiVersion`` and ``kind``, or None."""
        return self._by_kind.get((api_version, kind))

    def equivalents(self, resource: Resource) -> list[Resource]:
        """The other versions and groups in which the objects of a kind are served."""
        same = self._by_storage.get((resource.storage_prefix, resource.kind), ())
        return [kind for kind in same if kind.api_version != resource.api_version]

    @cached_property
    def _by_storage(self) -> dict[tuple[str, str], list[Resource]]:
        found: dict[tuple[str, str], list[Resource]] = {}
        for kind in (*SERVED, *self.own):
            found.setdefault((kind.storage_prefix, kind.kind), []).append(kind)
        return found

    @cached_property
    def versions(self) -> dict[tuple[str, str], tuple[Resource, ...]]:
        """Every (group, version) with its kinds; the core group is ``""``."""
        found: dict[tuple[str, str], list[Resource]] = {}
        for kind in self.all:
            found.setdefault((kind.group, kind.version), []).append(kind)
        for silent in self.silent:
            found.setdefault(silent, [])
        return {key: tuple(kinds) for key, kinds in found.items()}

    @cached_property
    def described(self) -> dict[tuple[str, str], tuple[Resource, ...]]:
        """The versions whose schemas this server knows."""
        return {key: kinds for key, kinds in self.versions.items() if kinds and kinds[0].served_by is None}

    @cached_property
    def groups(self) -> dict[str, tuple[str, ...]]:
        """Every named group with its versions, the preferred one first."""
        found: dict[str, list[str]] = {}
        for group, version in dict.fromkeys((*(key for key in self.order if key in self.versions), *self.versions)):
            if group:
                found.setdefault(group, []).append(version)
        return {group: tuple(versions) for group, versions in found.items()}


BUILT_IN = ServedKinds()
"""What every server has."""
